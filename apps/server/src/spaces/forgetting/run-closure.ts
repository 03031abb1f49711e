/**
 * Decides which runs go with a person's runs, and which stay although they are linked to hers
 * (docs/operating/forgetting.md#other-peoples-runs).
 */
import type { InvocationId } from '@stormglass/core';
import { reach, type RunLinks, type Way, waysOf } from '@stormglass/history';

export type WhyGone = 'named' | 'touched' | 'family' | 'started' | 'shared-starter';
export type WhyKept = 'unfinished' | 'to-do' | 'shared-starter' | 'starter' | 'resumer';

interface ClosureFacts {
  readonly touchers: readonly InvocationId[];
  readonly named: readonly InvocationId[];
  readonly links: ReadonlyMap<InvocationId, RunLinks>;
  /** Pairs of a run and one that has resumed it. */
  readonly resumes: readonly (readonly [InvocationId, InvocationId])[];
  /** The runs in *To do*. */
  readonly toDo: ReadonlySet<InvocationId>;
  /** The runs that only share a starter stay. */
  readonly isOwnOnly: boolean;
}

export interface Closure {
  /** With the ids that have no record, whose events may still exist. */
  readonly erased: ReadonlyMap<InvocationId, WhyGone>;
  /** Each keeps its family, which is not listed. */
  readonly kept: ReadonlyMap<InvocationId, WhyKept>;
  /** Those that would go if they had ended. */
  readonly unfinished: readonly InvocationId[];
}

export function closureOf(facts: ClosureFacts): Closure {
  const { links, toDo, isOwnOnly } = facts;
  const { relatives, children, starters, resumers } = waysOf([...links.values()], facts.resumes);
  const [named, touchers] = [new Set(facts.named), new Set(facts.touchers)];
  const direct = reach(named.union(touchers), relatives);
  const leadingToHers = reach(direct, relatives, starters);
  // A run that starts one run for her, or the same DAG or function several times, works for others too.
  const unsharedChildren: Way = (id) => {
    const all = children(id);
    const targets = new Set(all.map((one) => JSON.stringify(links.get(one)?.target)));
    const isShared = all.some((one) => leadingToHers.has(one)) || targets.size < all.length;
    return isShared ? [] : all;
  };
  const hers = reach(direct, relatives, unsharedChildren);
  const linked = reach(hers, relatives, children);
  const chosen = isOwnOnly ? hers : linked;
  const unfinished = [...chosen].filter((id) => links.get(id)?.hasEnded === false);
  const unsettled = [...linked.difference(hers)].filter(
    (id) => toDo.has(id) && links.get(id)?.hasEnded === true,
  );
  const gone = chosen.difference(reach([...unfinished, ...unsettled], relatives));
  const whyGone = (id: InvocationId): WhyGone => {
    if (named.has(id)) return 'named';
    if (touchers.has(id)) return 'touched';
    if (direct.has(id)) return 'family';
    return hers.has(id) ? 'started' : 'shared-starter';
  };
  const before = reach(hers, relatives, starters, resumers);
  const starting = reach(hers, relatives, starters);
  // A later reason replaces an earlier one.
  const reasons: readonly (readonly [WhyKept, Iterable<InvocationId>])[] = [
    ['shared-starter', isOwnOnly ? linked.difference(hers) : unfinished],
    ['resumer', before.difference(hers)],
    ['starter', starting.difference(hers)],
    ['to-do', unsettled],
    ['unfinished', unfinished.filter((id) => hers.has(id))],
  ];
  const kept = reasons.flatMap(([why, ids]) => Array.from(ids, (id) => [id, why] as const));
  return {
    erased: new Map(Array.from(gone, (id) => [id, whyGone(id)])),
    kept: new Map(kept.filter(([id]) => !gone.has(id))),
    unfinished,
  };
}
