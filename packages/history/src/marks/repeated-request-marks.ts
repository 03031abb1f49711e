/**
 * The runs that are marked for a repeated request. The scheduler's warning in a run's log is the mark.
 */
import { copyOfText, type InvocationId } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { eventsWith } from '../store/stored-events.ts';

/** JSON has no unescaped quotes inside a string, so no text that a function logs can contain this. */
export const REPEATED_FIELD = '"repeatedRequest":{';

/** The time for reading blocks that no earlier count has read. A later count continues from there. */
const COUNTING_MS = 100;

const rememberedByStore = new WeakMap<object, LRUCache<number, readonly InvocationId[]>>();

function rememberedOf(store: BlockStore): LRUCache<number, readonly InvocationId[]> {
  const remembered =
    rememberedByStore.get(store.edition) ??
    new LRUCache({ maxSize: 100_000, sizeCalculation: ({ length }) => length + 1 });
  rememberedByStore.set(store.edition, remembered);
  return remembered;
}

export function repeatersIn(store: BlockStore, block: number): readonly InvocationId[] {
  const known = rememberedOf(store).get(block);
  if (known !== undefined) return known;
  const runs = eventsWith(store, block, REPEATED_FIELD).flatMap(({ kind, invocation }) =>
    kind === 'log' && invocation !== undefined ? [copyOfText(invocation)] : [],
  );
  rememberedOf(store).set(block, runs);
  return runs;
}

/** The marked runs that have ended since then. If time is short, the oldest are missing. */
export function repeatersSince(store: BlockStore, fromMs: number): readonly EndedRun[] {
  const untilMs = performance.now() + COUNTING_MS;
  const first = Math.max(store.oldest, store.openAt(fromMs - 1));
  const marked = new Set<InvocationId>();
  for (let block = store.newest; block >= first; block -= 1) {
    if (!rememberedOf(store).has(block) && performance.now() > untilMs) continue;
    for (const id of repeatersIn(store, block)) marked.add(id);
  }
  return store.findAll([...marked]).filter(({ block }) => block >= first);
}
