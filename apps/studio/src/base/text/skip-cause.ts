/** The conditions that kept a skipped node from running. Pure. */
import type { RecordOf } from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import { outputKindOf, shortExpression } from './conditions.ts';
import { namesText } from './phrases.ts';

/** @param mayTimeOut the sender has an edge for its time-out, which then takes no other */
function causeOf(
  edge: DagEdge,
  senderStatus: string | undefined,
  mayTimeOut: boolean,
): string | undefined {
  const { from, when = '' } = edge;
  const kind = outputKindOf(edge);
  if (senderStatus === 'skipped') return `${from} was skipped`;
  if (senderStatus === 'failed' && kind !== 'error') return `${from} failed`;
  if (senderStatus === 'succeeded' && kind === 'error') return `${from} had no error`;
  if (senderStatus === undefined) return undefined;
  if (kind === 'timeout') return `${from} was answered in time`;
  if (mayTimeOut)
    return `${from} ${kind === 'always' ? 'timed out' : 'got another answer or none'}`;
  if (kind === 'always') return undefined;
  if (kind === 'else') return `another condition of ${from} was true`;
  return `${shortExpression(when)} was false`;
}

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
): string | undefined {
  if (because === 'not-rerun') return undefined;
  const isLacking = (edge: DagEdge): boolean =>
    from === undefined
      ? edge.required !== true && (because === 'no-edge-taken' || edge.parameter === parameter)
      : edge.required === true && edge.from === from;
  const lacking = edges.filter((edge) => edge.to === node && isLacking(edge));
  // The event does not tell which of several required edges from one node was not taken.
  if (from !== undefined && lacking.length > 1 && statusOf(from) === 'succeeded') return undefined;
  const causes = lacking.map((edge) =>
    causeOf(
      edge,
      statusOf(edge.from),
      edges.some((one) => one.from === edge.from && outputKindOf(one) === 'timeout'),
    ),
  );
  const known = causes.filter((cause) => cause !== undefined);
  if (known.length === 0 || known.length < causes.length) return undefined;
  return namesText([...new Set(known)]);
}
