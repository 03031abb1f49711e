/**
 * Finds the runs that go with some runs: their families and handlers, and the runs that they have started.
 */
import type { InvocationId } from '@stormglass/core';
import type { RunLinks } from '@stormglass/history';

interface Closure {
  /** With the ids that have no record, whose events may still exist. */
  readonly erased: readonly InvocationId[];
  /** Each keeps its family. */
  readonly unfinished: readonly InvocationId[];
}

function addTo(map: Map<InvocationId, InvocationId[]>, from: InvocationId, to: InvocationId): void {
  const known = map.get(from);
  if (known === undefined) map.set(from, [to]);
  else known.push(to);
}

export function closureOf(
  first: Iterable<InvocationId>,
  links: ReadonlyMap<InvocationId, RunLinks>,
): Closure {
  const relatives = new Map<InvocationId, InvocationId[]>();
  const children = new Map<InvocationId, InvocationId[]>();
  for (const { id, family, parent } of links.values()) {
    for (const other of family) {
      addTo(relatives, id, other);
      addTo(relatives, other, id);
    }
    if (parent !== undefined) addTo(children, parent, id);
  }
  const reach = (start: Iterable<InvocationId>, ways: readonly (typeof relatives)[]) => {
    const reached = new Set(start);
    // A set's iteration takes what is added meanwhile.
    for (const id of reached)
      for (const way of ways) for (const next of way.get(id) ?? []) reached.add(next);
    return reached;
  };
  const all = reach(first, [relatives, children]);
  const unfinished = [...all].filter((id) => links.get(id)?.hasEnded === false);
  return { erased: [...all.difference(reach(unfinished, [relatives]))], unfinished };
}
