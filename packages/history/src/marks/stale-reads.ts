/**
 * Judges many recorded reads in one pass. Each block with a change of their keys is searched once, however
 * many reads it concerns.
 */
import {
  type EventRecord,
  isStaleRead,
  joinVersions,
  type ReportedState,
} from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { eventsWith, keyTextOf, STALE_MS_MAX, type StoredEvent } from '../store/stored-events.ts';

/** The state of one key in storage, as far as the events so far tell it. */
class StoredState {
  #merged: ReportedState | undefined;
  /** The join of the pushes since that merge. They also reveal untraced writes. */
  #pushed: ReportedState = { version: {} };

  add(record: EventRecord): void {
    if (record.kind === 'cache.update')
      this.#pushed = { version: joinVersions(this.#pushed.version, record.version) };
    if (record.kind !== 'storage.merged') return;
    this.#merged = { ...record, version: record.after };
    this.#pushed = { version: {} };
  }

  isMissedBy(record: EventRecord): boolean {
    if (record.kind !== 'cache.read') return false;
    const states = this.#merged === undefined ? [this.#pushed] : [this.#merged, this.#pushed];
    return states.some((state) => isStaleRead(record, state));
  }
}

/** @param events a trace with the events of other runs */
export function staleKeysOfTrace(events: readonly EventRecord[]): readonly Key[] {
  const states = new Map<Key, StoredState>();
  const stale = new Set<Key>();
  for (const record of events.toSorted((a, b) => a.at - b.at)) {
    if (!('key' in record) || record.key === undefined) continue;
    const state = states.get(record.key) ?? new StoredState();
    states.set(record.key, state);
    state.add(record);
    if (state.isMissedBy(record)) stale.add(record.key);
  }
  return [...stale];
}

export interface RecordedRead {
  readonly event: StoredEvent;
  /** When the reader began, in milliseconds since 1970. It may hold on to a version from then on. */
  readonly sinceMs: number;
}

/** The log is in causal order, so a change may be logged this long after a read that came later. */
export const LOGGED_LATE_MS = 1_000;

/** Whether all that happened before the event has had the time to reach a written block. */
export const isSettled = ({ timeUs }: Pick<StoredEvent, 'timeUs'>): boolean =>
  Date.now() - timeUs / 1_000 > 2 * LOGGED_LATE_MS;

/** A read, with the blocks that can have the changes that it missed. */
interface OpenRead {
  readonly event: StoredEvent;
  readonly first: number;
  readonly last: number;
}

/** Goes back through the changes of one key, until each read has the merge before it or can have none. */
class KeyLookBack {
  readonly keyText: string;
  readonly #reads: readonly StoredEvent[];
  /** The reads that still lack their merge, in the order of their last blocks. */
  #open: OpenRead[];
  readonly #changes: StoredEvent[] = [];
  /** Blocks from this one upwards have nothing more for the open reads. */
  #searched = Infinity;

  constructor(keyText: string, reads: readonly OpenRead[]) {
    this.keyText = keyText;
    this.#open = reads.toSorted((a, b) => a.last - b.last);
    this.#reads = reads.map(({ event }) => event);
  }

  /** `undefined` when no block is left that matters. */
  nextBlock(store: BlockStore): number | undefined {
    const term = keyTerm('change', this.keyText);
    for (let read = this.#open.at(-1); read !== undefined; read = this.#open.at(-1)) {
      const { first } = read;
      const last = Math.min(read.last, this.#searched - 1);
      const block = first > last ? undefined : store.withTerm(term, first, last).next().value;
      this.#searched = Math.min(this.#searched, block ?? first);
      if (block !== undefined) return block;
      this.#open.pop();
    }
    return undefined;
  }

  /** @param changes those of one block, its merges in the order of the log */
  add(changes: readonly StoredEvent[]): void {
    for (const change of changes) this.#changes.push(change);
    const merge = changes.find(({ kind }) => kind === 'storage.merged');
    if (merge !== undefined)
      this.#open = this.#open.filter(({ event }) => event.timeUs < merge.timeUs);
  }

  staleReads(): readonly StoredEvent[] {
    if (this.#changes.length === 0) return [];
    const stale: StoredEvent[] = [];
    /** The last merge and the pushes since, as far as no read has needed them. Parsing is the main cost. */
    let unparsed: StoredEvent[] = [];
    let state = new StoredState();
    let epochMs: number | undefined;
    for (const event of [...this.#changes, ...this.#reads].toSorted(
      (a, b) => a.timeUs - b.timeUs,
    )) {
      // Versions compare only within one start of the server.
      if (event.epochMs !== epochMs) [state, unparsed] = [new StoredState(), []];
      ({ epochMs } = event);
      if (event.kind === 'storage.merged') unparsed = [event];
      else if (event.kind === 'cache.update') unparsed.push(event);
      else {
        for (const change of unparsed.splice(0)) state.add(change.record());
        if (state.isMissedBy(event.record())) stale.push(event);
      }
    }
    return stale;
  }
}

const changesIn = (store: BlockStore, block: number) =>
  Map.groupBy(
    [
      ...eventsWith(store, block, ' storage.merged '),
      ...eventsWith(store, block, ' cache.update '),
    ].filter(({ kind }) => kind === 'storage.merged' || kind === 'cache.update'),
    keyTextOf,
  );

/** The reads that were stale. */
export function staleAmong(
  store: BlockStore,
  reads: readonly RecordedRead[],
): readonly StoredEvent[] {
  const known = new Map<number, number>();
  /** To a tenth of a second, so that reads share their look-ups. */
  const blockAt = (timeMs: number): number => {
    const roundedMs = Math.round(timeMs / 100) * 100;
    const block = known.get(roundedMs) ?? store.openAt(roundedMs);
    known.set(roundedMs, block);
    return block;
  };
  const open = reads.map(({ event, sinceMs }) => ({
    event,
    first: Math.min(event.block, blockAt(sinceMs - STALE_MS_MAX)),
    last: Math.max(event.block, blockAt(event.timeUs / 1_000 + LOGGED_LATE_MS)),
  }));
  const keys = Array.from(
    Map.groupBy(open, ({ event }) => keyTextOf(event)),
    ([keyText, ofKey]) => new KeyLookBack(keyText, ofKey),
  );
  const waiting = new Map<number, KeyLookBack[]>();
  const advance = (key: KeyLookBack): void => {
    const block = key.nextBlock(store);
    if (block === undefined) return;
    if (!waiting.has(block)) waiting.set(block, []);
    waiting.get(block)?.push(key);
  };
  for (const key of keys) advance(key);
  while (waiting.size > 0) {
    const block = Math.max(...waiting.keys());
    const changes = changesIn(store, block);
    for (const key of waiting.get(block) ?? []) {
      key.add(changes.get(key.keyText) ?? []);
      advance(key);
    }
    waiting.delete(block);
  }
  return keys.flatMap((key) => key.staleReads());
}
