/**
 * Labels: names for what a machine has, and for what a function needs (docs/operating/cluster.md#labels).
 */
export type Labels = readonly string[];

export const LABEL_PATTERN = /^[A-Za-z0-9][\w./:=-]{0,62}$/u;

const NO_LABELS: Labels = [];

export const hasAllLabels = (labels: Labels, needs: Labels): boolean =>
  needs.every((label) => labels.includes(label));

/** Every machine that can run Python has this label. The API never shows it, and users cannot set it. */
export const PYTHON_LABEL = '$python';

/** A machine's labels as placement sees them. */
export const offeredLabels = (machine: {
  readonly labels?: Labels | undefined;
  readonly python?: string | undefined;
}): Labels => [...(machine.labels ?? []), ...(machine.python === undefined ? [] : [PYTHON_LABEL])];

/** The labels that a machine must have to run the function. */
export const neededLabels = (definition: {
  readonly language: string;
  readonly needs?: Labels | undefined;
}): Labels => {
  const { language, needs = NO_LABELS } = definition;
  return language === 'python' ? [...needs, PYTHON_LABEL] : needs;
};
