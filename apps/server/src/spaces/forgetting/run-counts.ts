/**
 * Counts the runs of a forgetting by their reason and their DAG or function, for its answer.
 */
import type { Forgotten } from '@stormglass/contract';
import { compareTexts, type InvocationId } from '@stormglass/core';
import type { RunLinks } from '@stormglass/history';
import type { Closure, WhyGone, WhyKept } from './run-closure.ts';

/** Each completes "Runs that …". */
const GONE: Readonly<Record<WhyGone, string>> = {
  named: 'the request names',
  touched: 'touched the keys',
  family: 'are their retries or handlers',
  started: 'they started',
  'shared-starter': 'were only started by the same run as the forgotten runs',
};

const KEPT: Readonly<Record<WhyKept, { readonly because: string; readonly remedy: string }>> = {
  unfinished: {
    because: 'have not ended',
    remedy: 'Cancel them or let them end, and then forget them by their ids.',
  },
  'to-do': {
    because: 'are in To do, and were only started by the same run as the forgotten runs',
    remedy: "They may be somebody else's work. If not, forget them by their ids.",
  },
  'shared-starter': {
    because: GONE['shared-starter'],
    remedy:
      "They may be somebody else's work. If not, forget them by their ids once they have ended.",
  },
  starter: {
    because: 'started the forgotten runs',
    remedy: "Their arguments may have the person's data. If so, forget them by their ids.",
  },
  resumer: {
    because: 'resumed the forgotten runs',
    remedy: "Their arguments may have the person's data. If so, forget them by their ids.",
  },
};

/** Leaves out the runs without a record. */
function groupsOf<Reason extends string>(
  runs: ReadonlyMap<InvocationId, Reason>,
  links: ReadonlyMap<InvocationId, RunLinks>,
  order: readonly string[],
) {
  const known = [...runs].flatMap(([id, reason]) => {
    const { target } = links.get(id) ?? {};
    return target === undefined ? [] : { id, reason, ...target };
  });
  return [...Map.groupBy(known, ({ reason, kind, name }) => `${reason} ${kind} ${name}`).values()]
    .flatMap((group) => group.slice(0, 1).map((first) => ({ ...first, group })))
    .map(({ reason, kind, name, group }) => ({
      reason,
      kind,
      name,
      ids: group.map(({ id }) => id),
    }))
    .toSorted(
      (a, b) => order.indexOf(a.reason) - order.indexOf(b.reason) || compareTexts(a.name, b.name),
    );
}

export function countsOf(
  { erased, kept }: Closure,
  links: ReadonlyMap<InvocationId, RunLinks>,
): Pick<Forgotten, 'gone' | 'kept'> {
  const gone = groupsOf(erased, links, Object.keys(GONE)).map(({ ids, reason, kind, name }) => ({
    reason,
    because: GONE[reason],
    kind,
    name,
    count: ids.length,
  }));
  const staying = groupsOf(kept, links, Object.keys(KEPT)).map(({ ids, reason, kind, name }) => ({
    reason,
    because: KEPT[reason].because,
    kind,
    name,
    count: ids.length,
    invocations: ids,
    remedy: KEPT[reason].remedy,
  }));
  return { ...(gone.length > 0 && { gone }), ...(staying.length > 0 && { kept: staying }) };
}
