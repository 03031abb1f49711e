/**
 * Labels: names for what a machine has, and for what a function needs (docs/cluster.md#labels).
 */
export type Labels = readonly string[];

export const LABEL_PATTERN = /^[A-Za-z0-9][\w./:=-]{0,62}$/u;

export const hasAllLabels = (labels: Labels, needs: Labels): boolean =>
  needs.every((label) => labels.includes(label));
