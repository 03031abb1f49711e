/** Finds the blocks *Resume a run* that do not fit the DAG that they resume. Pure. */
import type { DagDetail } from '@stormglass/contract';
import { type DagName, type DagNode, ownMemberOf } from '@stormglass/core';
import { isChip, shapeOf } from '../../base/document/form-values.ts';
import { type FormOf, type StoredForm, storedFormOf } from '../../base/document/forms.ts';
import type { CardFinding } from '../drawing/finding.ts';
import type { Sketch } from '../drawing/sketch.ts';

type Resume = FormOf<'resume'>;
type Dag = Pick<DagDetail, 'name' | 'nodes' | 'runName'>;

/** With those inside a *For each*. */
export const resumesAmong = (nodes: readonly DagNode[]): Resume[] =>
  nodes
    .flatMap((node) => storedFormOf(node) ?? [])
    .flatMap((form): readonly StoredForm[] => (form.block === 'row' ? form.row : [form]))
    .filter((form) => form.block === 'resume');

/** The reason why no run of `dag` would take the answer. */
function incompatibilityOf({ wait: id, answer }: Resume, dag: Dag): string | undefined {
  if (dag.runName === undefined)
    return `The runs of ${dag.name} have no names. You can name them in the panel of its start.`;
  const wait = dag.nodes.find((node) => node.id === id)?.wait;
  // A path leads to a wait of a sub-DAG, which is not among the nodes.
  if (!/^[\w-]+$/u.test(id)) return undefined;
  if (wait === undefined) return `${dag.name} has no wait \`${id}\`.`;
  if (wait.answer === undefined || shapeOf(answer).kind !== 'rows') return undefined;
  if (wait.answer === 'yes-no')
    return ownMemberOf(answer, 'ok') === undefined ? `\`${id}\` takes Yes or No.` : undefined;
  const choice = ownMemberOf(answer, 'choice');
  const fits = isChip(choice) || wait.answer.some((offered) => offered === choice);
  return fits ? undefined : `\`${id}\` takes only the choices ${wait.answer.join(', ')}.`;
}

export const resumeWarnings = (sketch: Sketch, dags: readonly Dag[]): CardFinding[] =>
  [...sketch.drawing.cardById.values()].flatMap(({ id, form }): CardFinding | [] => {
    if (form?.block !== 'resume') return [];
    const dag = dags.find(({ name }) => name === form.dag);
    const incompatibility = dag && incompatibilityOf(form, dag);
    if (incompatibility === undefined) return [];
    const headline = ['No new run would be resumed.', incompatibility] as const;
    return { severity: 'warning', kind: 'unfit-resume', card: id, headline };
  });

export interface Resumer {
  readonly name: DagName;
  /** Why one of its blocks, which fits the published DAG, will no longer fit. */
  readonly incompatibility: string | undefined;
}

/**
 * The DAGs that resume the runs of a DAG that changes from `before` to `after`.
 * @param names its name, and the former names that blocks still use
 */
export function resumersOf(
  dags: readonly Dag[],
  names: readonly DagName[],
  before: Dag,
  after: Dag,
): Resumer[] {
  return dags.flatMap((dag): Resumer | [] => {
    const { name, nodes } = dag.name === after.name ? after : dag;
    const resumes = resumesAmong(nodes).filter((form) => names.includes(form.dag));
    const incompatibility = resumes
      .filter((form) => incompatibilityOf(form, before) === undefined)
      .map((form) => incompatibilityOf(form, after))
      .find(Boolean);
    return resumes.length === 0 ? [] : { name, incompatibility };
  });
}
