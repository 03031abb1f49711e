/**
 * Follows a version to the runs that read it, to what they wrote, and so on. It passes through the blocks
 * oldest first, and opens only those that have a term of a key whose reached version may still be read.
 */
import { coversVersion, type ReachRow, type VersionVector } from '@stormglass/contract';
import type { InvocationId, Key } from '@stormglass/core';
import { isSafeRequest } from '@stormglass/runtime';
import { type Merge, mergesIn } from '../../keys/key-merges.ts';
import type { BlockStore } from '../../store/block-store.ts';
import { keyTerm } from '../../store/block.ts';
import { familyTerm, namesOf, parentTerm } from '../../store/run-names.ts';
import {
  eventsOfKeyIn,
  eventsWith,
  type RecordOf,
  STALE_MS_MAX,
  type StoredEvent,
} from '../../store/stored-events.ts';
import {
  groupOfKey,
  isoOf,
  type ReachedRun,
  type ReachedRuns,
  type ReachSearch,
  requestRows,
  runRow,
} from './reached-runs.ts';

/** With more versions of a key, its reads in a block are parsed once instead of searched for each. */
const SEARCHED_ETAGS_MAX = 8;

/** A state of a key that is a reached version, or contains one. */
interface State {
  readonly key: Key;
  readonly etag: string;
  readonly timeUs: number;
  readonly epochMs: number | undefined;
  readonly isLattice: boolean;
  /** The versions of the reached writes that it has. */
  readonly writes: VersionVector[];
  /** The later states that still contain those writes. */
  readonly later: Set<State>;
  /** By reader, the tag that it got. */
  readonly readers: Map<InvocationId, string>;
  replacedUs: number | undefined;
}

interface ReachedKey {
  readonly byEtag: Map<string, State>;
  /** The states that no merge has replaced yet. */
  readonly open: Set<State>;
  /** The states that a read may contain without having their tag: lattices, and writes with siblings. */
  readonly joined: State[];
  lastReplacedUs: number;
}

interface RunNode {
  readonly reached: ReachedRun;
  readonly writes: readonly (readonly [State, Merge])[];
  readonly children: Set<InvocationId>;
}

const isSameVersion = (a: VersionVector, b: VersionVector): boolean =>
  coversVersion(a, b) && coversVersion(b, a);

export class ForwardSearch {
  readonly #store: BlockStore;
  readonly #search: ReachSearch;
  readonly #runs: ReachedRuns;
  readonly #keys = new Map<Key, ReachedKey>();
  readonly #nodes = new Map<InvocationId, RunNode>();
  /** The runs whose children have not been looked for. */
  readonly #childless: RunNode[] = [];
  /** The keys to look for, by block. */
  readonly #pending = new Map<number, Set<Key>>();
  readonly #origin: State;
  /** The reads of the present block, by key. A chain of updates comes back to them for each link. */
  #parsed = {
    block: 0,
    reads: new Map<Key, readonly StoredEvent[]>(),
    merges: new Map<Key, readonly Merge[]>(),
  };

  /** @param made the merge of the version, if the history has it */
  constructor(store: BlockStore, search: ReachSearch, runs: ReachedRuns, made: Merge | undefined) {
    this.#store = store;
    this.#search = search;
    this.#runs = runs;
    this.#origin = this.#stateOf(search.key, search.etag, made);
    const writer =
      made?.record.invocation === undefined ? undefined : runs.get(made.record.invocation);
    this.#lookFrom(
      search.key,
      writer?.writeBlocks.get(search.key) ?? made?.event.block ?? store.oldest,
    );
  }

  get size(): number {
    return this.#nodes.size;
  }

  get replacedUs(): number | undefined {
    return this.#origin.replacedUs;
  }

  /** The last time at which a run could read a reached version, in microseconds since 1970. */
  get lastUs(): number {
    return this.#keys.values().reduce((last, known) => Math.max(last, readableUntilUs(known)), 0);
  }

  /** Does one block's work. Returns false if nothing is left. */
  advance(): boolean {
    const block = this.#pending.keys().reduce((least, one) => Math.min(least, one), Infinity);
    // Looking for children costs a pass over the index, so it is done for many runs together.
    if (block === Infinity) return this.#addChildren();
    const keys = this.#pending.get(block) ?? [];
    this.#pending.delete(block);
    if (this.#parsed.block !== block) this.#parsed = { block, reads: new Map(), merges: new Map() };
    for (const key of keys) this.#visit(block, key);
    return true;
  }

  #stateOf(key: Key, etag: string, made: Merge | undefined): State {
    const known: ReachedKey = this.#keys.get(key) ?? {
      byEtag: new Map(),
      open: new Set(),
      joined: [],
      lastReplacedUs: 0,
    };
    this.#keys.set(key, known);
    const found = known.byEtag.get(etag);
    if (found !== undefined) return found;
    const { event, record } = made ?? {};
    const isLattice = record?.lattice !== undefined && record.siblings !== 0;
    const state: State = {
      ...{ key, etag, timeUs: event?.timeUs ?? 0, epochMs: event?.epochMs, isLattice },
      writes: record === undefined ? [] : [record.incoming],
      ...{ later: new Set(), readers: new Map(), replacedUs: undefined },
    };
    known.byEtag.set(etag, state);
    known.open.add(state);
    if (isLattice || record?.values !== undefined) known.joined.push(state);
    return state;
  }

  #lookFrom(key: Key, first: number): void {
    const known = this.#keys.get(key);
    const keyText = JSON.stringify(key);
    const block = this.#store.nextWith(
      [keyTerm('read', keyText), keyTerm('change', keyText)],
      first,
    );
    if (known === undefined || block === undefined) return;
    const untilUs = readableUntilUs(known);
    if (untilUs < Infinity && block > this.#store.openAt(untilUs / 1_000)) return;
    this.#pending.set(block, (this.#pending.get(block) ?? new Set()).add(key));
  }

  #visit(block: number, key: Key): void {
    const known = this.#keys.get(key);
    if (known === undefined) return;
    const merges = this.#parsed.merges.get(key) ?? mergesIn(this.#store, block, key);
    this.#parsed.merges.set(key, merges);
    for (const merge of merges) this.#replace(known, merge);
    for (const event of this.#readsIn(block, key, known)) {
      const read = event.record();
      if (read.kind !== 'cache.read' || read.key !== key || read.etag === undefined) continue;
      const state =
        known.byEtag.get(read.etag) ?? known.joined.findLast((one) => contains(read, event, one));
      if (state === undefined || state.readers.has(read.invocation)) continue;
      const reader = this.#runs.get(read.invocation);
      const isOwn = this.#nodes.get(read.invocation)?.writes.some(([written]) => written === state);
      const isOwnOrigin =
        state === this.#origin &&
        reader?.merges.some(({ record }) => record.key === key && record.etag === state.etag);
      if (isOwn || isOwnOrigin || !reader?.reads.some((one) => one.event.seq === event.seq))
        continue;
      state.readers.set(read.invocation, read.etag);
      this.#add(reader);
    }
    this.#lookFrom(key, block + 1);
  }

  #readsIn(block: number, key: Key, { byEtag, joined }: ReachedKey): readonly StoredEvent[] {
    const isRead = ({ kind }: StoredEvent): boolean => kind === 'cache.read';
    if (joined.length === 0 && byEtag.size <= SEARCHED_ETAGS_MAX)
      return [...byEtag.keys()].flatMap((etag) =>
        eventsWith(this.#store, block, etag).filter(isRead),
      );
    const reads = this.#parsed.reads.get(key) ?? eventsOfKeyIn(this.#store, block, 'read', key);
    this.#parsed.reads.set(key, reads);
    return reads;
  }

  /** Closes the states that the merge replaces, and carries their writes over if it keeps them. */
  #replace(known: ReachedKey, merge: Merge): void {
    const { event, record } = merge;
    const { etag = '', key, values = [] } = record;
    for (const state of [...known.open]) {
      const isLater =
        record.replaces === state.etag || (state.timeUs > 0 && event.timeUs > state.timeUs);
      if (!isLater || etag === state.etag) continue;
      known.open.delete(state);
      state.replacedUs = event.timeUs;
      known.lastReplacedUs = Math.max(known.lastReplacedUs, event.timeUs);
      const kept = state.writes.filter((write) =>
        values.some(({ version }) => isSameVersion(version, write)),
      );
      if (kept.length === 0 && (record.lattice === undefined || record.siblings === 0)) continue;
      const isNew = !known.byEtag.has(etag);
      const next = this.#stateOf(key, etag, merge);
      if (isNew && !next.isLattice) next.writes.length = 0;
      next.writes.push(...kept);
      state.later.add(next);
    }
  }

  #add(reached: ReachedRun): void {
    if (this.#nodes.has(reached.run.id)) return;
    const merges = reached.merges.filter(({ record }) => !this.#runs.skipsKey(record.key));
    const writes = merges.map((merge) => {
      const { key, etag = '', incomingEtag, replaces, incoming } = merge.record;
      const state = this.#stateOf(key, etag === replaces ? (incomingEtag ?? etag) : etag, merge);
      if (!state.writes.includes(incoming)) state.writes.push(incoming);
      if (incomingEtag !== undefined) this.#keys.get(key)?.byEtag.set(incomingEtag, state);
      this.#lookFrom(key, Math.min(reached.writeBlocks.get(key) ?? Infinity, merge.event.block));
      return [state, merge] as const;
    });
    const node = { reached, writes, children: new Set<InvocationId>() };
    this.#nodes.set(reached.run.id, node);
    this.#childless.push(node);
  }

  /** Adds the runs that reached runs have started or resumed, and their retries and handlers. */
  #addChildren(): boolean {
    const store = this.#store;
    const parents = new Map(this.#childless.splice(0).map((node) => [node.reached.run.id, node]));
    const last = store.newest;
    const blocks = store.withAnyTerm(
      [...parents].flatMap(([id, { reached }]) =>
        [parentTerm(id), familyTerm(id)].map((term) => ({
          term,
          first: reached.run.firstBlock,
          last,
        })),
      ),
    );
    const link = (parent: InvocationId | undefined, id: InvocationId): void => {
      const node = parents.get(parent ?? '');
      const child = node && this.#runs.get(id);
      if (node === undefined || child === undefined) return;
      node.children.add(id);
      this.#add(child);
    };
    const runs = [
      ...[...blocks].flatMap((block) => store.runsOf(block)),
      ...(this.#search.unrecorded ?? []),
    ];
    for (const run of runs) {
      const { parent, changedKey } = namesOf(run);
      if (changedKey === undefined || !this.#runs.skipsKey(changedKey)) link(parent, run.id);
      link(run.related?.retryOf, run.id);
      link(run.related?.handles, run.id);
    }
    for (const event of [...blocks].flatMap((block) =>
      eventsWith(store, block, ' invocation.resumed '),
    )) {
      const record = event.record();
      if (record.kind === 'invocation.resumed') link(record.caller, record.invocation);
    }
    // A run that was started or retried, and has not ended, is in no block.
    this.#runs.hasUnknown ||= parents
      .values()
      .some(({ reached }) => reached.hasStarted || reached.run.status === 'failed');
    return this.#childless.length + this.#pending.size > 0;
  }

  /** Each run appears at the lowest step at which something leads to it. */
  rows(): readonly ReachRow[] {
    const rows: ReachRow[] = [];
    const ordered: (readonly [ReachedRun, number])[] = [];
    const [met, passed] = [new Set<InvocationId>(), new Set<State>()];
    let states = new Set([this.#origin]);
    let parents: readonly RunNode[] = [];
    for (let step = 1; states.size + parents.length > 0; step += 1) {
      const nodes: RunNode[] = [];
      const meet = (id: InvocationId, via: Parameters<typeof runRow>[2]): void => {
        const node = met.has(id) ? undefined : this.#nodes.get(id);
        if (node === undefined) return;
        met.add(id);
        nodes.push(node);
        rows.push(runRow(node.reached.run, step, via));
        ordered.push([node.reached, step]);
      };
      for (const state of states) {
        if (passed.has(state)) continue;
        passed.add(state);
        for (const later of state.later) states.add(later);
        for (const [id, etag] of state.readers) meet(id, { key: state.key, etag });
      }
      for (const { reached, children } of parents)
        for (const id of children) meet(id, { invocation: reached.run.id });
      const writes = nodes
        .flatMap((node) => node.writes)
        .filter(([state]) => state !== this.#origin);
      for (const [{ key, etag }, merge] of writes)
        rows.push({ step, kind: 'key', group: groupOfKey(key), key, etag, ...writeOf(merge) });
      [states, parents] = [new Set(writes.map(([state]) => state)), nodes];
    }
    return [...rows, ...requestRows(ordered, (request) => !isSafeRequest(request))];
  }
}

/** Who wrote what, and when. Of siblings, the preview is that of the write itself. */
export function writeOf({ event, record }: Merge) {
  const own = record.values?.find(({ version }) => isSameVersion(version, record.incoming));
  const preview = record.etag === record.replaces ? undefined : (own ?? record).preview;
  return { invocation: record.invocation, preview, at: isoOf(event.timeUs) };
}

const readableUntilUs = ({ open, lastReplacedUs }: ReachedKey): number =>
  open.size > 0 ? Infinity : lastReplacedUs + STALE_MS_MAX * 1_000;

/** Whether a read with an unknown tag has got the state's writes, as after a run's own merge. */
function contains(read: RecordOf<'cache.read'>, { epochMs }: StoredEvent, state: State): boolean {
  if (epochMs !== state.epochMs) return false;
  return state.writes.some((write) =>
    state.isLattice
      ? read.siblings > 0 && coversVersion(read.version, write)
      : read.values?.some(({ version }) => isSameVersion(version, write)),
  );
}
