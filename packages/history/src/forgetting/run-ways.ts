/**
 * Follows the links between runs.
 */
import type { InvocationId } from '@stormglass/core';
import type { RunLinks } from './key-choice.ts';

export type Way = (id: InvocationId) => readonly InvocationId[];
type Pair = readonly [InvocationId, InvocationId];

function wayOver(pairs: Iterable<Pair>): Way {
  const byFirst = Map.groupBy(pairs, ([from]) => from);
  return (id) => byFirst.get(id)?.map(([, to]) => to) ?? [];
}

export function reach(start: Iterable<InvocationId>, ...ways: readonly Way[]): Set<InvocationId> {
  const reached = new Set(start);
  // A set's iteration takes what is added meanwhile.
  for (const id of reached) for (const way of ways) for (const next of way(id)) reached.add(next);
  return reached;
}

/** @param resumes pairs of a run and one that has resumed it */
export function waysOf(links: readonly RunLinks[], resumes: readonly Pair[]) {
  const family = links.flatMap(({ id, family: others }) =>
    others.map((other) => [id, other] as const),
  );
  const started = links.flatMap(({ id, parent }) => (parent ? [[parent, id] as const] : []));
  return {
    relatives: wayOver([...family, ...family.map(([id, other]) => [other, id] as const)]),
    children: wayOver(started),
    starters: wayOver(started.map(([parent, id]) => [id, parent])),
    resumers: wayOver(resumes),
  };
}
