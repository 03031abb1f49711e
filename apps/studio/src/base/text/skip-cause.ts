/** The conditions that kept a skipped node from running. Pure. */
import type { RecordOf } from '@stormglass/contract';
import type { DagEdge, DagNode, NodeId } from '@stormglass/core';
import { outputKindOf, shortExpression } from './conditions.ts';
import { namesText } from './phrases.ts';
import { waitOutcomeOf } from './wait-outcomes.ts';

/**
 * @param mayTimeOut the sender has an edge for its timeout, which then takes no other
 * @param answer the one that the edge stands for, if its sender is a wait or a block
 */
function causeOf(
  edge: DagEdge,
  senderStatus: string | undefined,
  mayTimeOut: boolean,
  answer: string | undefined,
): string | undefined {
  const { from, when = '' } = edge;
  const kind = outputKindOf(edge);
  if (senderStatus === 'skipped') return `${from} was skipped`;
  if (senderStatus === 'failed' && kind !== 'error') return `${from} failed`;
  if (senderStatus === 'succeeded' && kind === 'error') return `${from} had no error`;
  if (senderStatus === undefined) return undefined;
  if (kind === 'timeout') return `${from} was answered in time`;
  if (answer !== undefined) return `${from} did not say ${answer}`;
  if (mayTimeOut)
    return `${from} ${kind === 'always' ? 'timed out' : 'got another answer or none'}`;
  if (kind === 'always') return undefined;
  if (kind === 'else') return `another condition of ${from} was true`;
  return `${shortExpression(when)} was false`;
}

/** The label of the outcome of a block from which an edge leaves, such as `Yes`. */
export type OutcomeLabel = (sender: DagNode | undefined, edge: DagEdge) => string | undefined;

/**
 * `total > 500 was false` or `pay had no error`; `undefined` if an edge has no known cause.
 *
 * @param edges those of the DAG as it ran
 */
export function skipCause(
  {
    node,
    because,
    parameter,
    from,
  }: Pick<RecordOf<'function.skipped'>, 'node' | 'because' | 'parameter' | 'from'>,
  edges: readonly DagEdge[],
  statusOf: (node: NodeId) => string | undefined,
  nodes: readonly DagNode[] = [],
  labelOf?: OutcomeLabel,
): string | undefined {
  if (because === 'not-rerun') return undefined;
  const isLacking = (edge: DagEdge): boolean =>
    from === undefined
      ? edge.required !== true && (because === 'no-edge-taken' || edge.parameter === parameter)
      : edge.required === true && edge.from === from;
  const lacking = edges.filter((edge) => edge.to === node && isLacking(edge));
  // The event does not tell which of several required edges from one node was not taken.
  if (from !== undefined && lacking.length > 1 && statusOf(from) === 'succeeded') return undefined;
  const causes = lacking.map((edge) => {
    const whens = edges.flatMap((sibling) => (sibling.from === edge.from && sibling.when) || []);
    const sender = nodes.find(({ id }) => id === edge.from);
    const outcome = waitOutcomeOf(sender, edge.when, whens);
    const mayTimeOut = whens.some((when) => outputKindOf({ when }) === 'timeout');
    return causeOf(
      edge,
      statusOf(edge.from),
      mayTimeOut,
      outcome?.kind === 'no' ? 'No' : (outcome?.label ?? labelOf?.(sender, edge)),
    );
  });
  const known = causes.filter((cause) => cause !== undefined);
  if (known.length === 0 || known.length < causes.length) return undefined;
  return namesText([...new Set(known)]);
}
