/**
 * Converts between the outcomes of calls and the entries of a checkpoint.
 */
import { type DagEdge, type NodeId, type NodeOutcome, takenEdges } from '@stormglass/core';
import type { Given, GivenOutcomes } from '../../protocol/values/given.ts';
import type { CallOutcome } from './call-end.ts';

export const pending = (inside: Iterable<readonly [string, Given]>): CallOutcome => ({
  status: 'pending',
  inside: new Map(inside),
});

export const returned = (value: string | undefined): Given => ({ status: 'returned', value });

const markOf = ({ isTimedOut }: { readonly isTimedOut?: true | undefined }) =>
  isTimedOut && { isTimedOut };

/** Converts a given outcome, which replaces running the call. Returns `undefined` for a skipped node. */
export function outcomeOfGiven(path: string, given: Given | undefined): CallOutcome | undefined {
  switch (given?.status) {
    case 'returned':
      return { status: 'returned', value: given.value, ...markOf(given) };
    case 'failed':
      return { status: 'failed', failure: given.failure, isCatchable: true };
    case 'waiting':
      return pending([[path, given]]);
    default:
      return undefined;
  }
}

export const isNew = (given: Given | undefined): boolean =>
  given !== undefined && 'isNew' in given && given.isNew === true;

/** The outcome that an earlier segment recorded for a call. No event is emitted for it again. */
export function recalled(all: GivenOutcomes | undefined, path: string): CallOutcome | undefined {
  const given = all?.get(path);
  return isNew(given) ? undefined : outcomeOfGiven(path, given);
}

/** @param isNeeded whether an edge or the result may still need the value */
export function givenOf(outcome: NodeOutcome, isNeeded: boolean): Given {
  if (outcome.status === 'returned')
    return { status: 'returned', value: isNeeded ? outcome.value : undefined, ...markOf(outcome) };
  return outcome.status === 'failed' ? { status: 'failed', failure: outcome.failure } : outcome;
}

/**
 * Like `takenEdges`, for a node whose outcome may be given. A checkpoint drops a result once the nodes behind
 * it have ended, so the conditions of the edges to those nodes must not fail for the missing value.
 */
export function edgesTakenBy<Edge extends DagEdge>(
  node: NodeId,
  edges: readonly Edge[],
  outcome: NodeOutcome,
  isGiven: (node: NodeId) => boolean,
): ReturnType<typeof takenEdges<Edge>> {
  const taken = takenEdges(edges, outcome);
  if (taken.ok || outcome.status !== 'returned' || outcome.value !== undefined || !isGiven(node))
    return taken;
  const undecided = edges.filter(({ to }) => !isGiven(to));
  return takenEdges(undecided, outcome);
}
