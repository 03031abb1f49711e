/**
 * The versions of a key over time, each with its writer and its reads.
 */
import {
  coversVersion,
  isStaleRead,
  type KeyHistory,
  type KeyRead,
  type ReportedState,
  type KeyVersion,
  type KeyWrite,
  type SiblingPreview,
} from '@stormglass/contract';
import type { Program } from '@stormglass/control';
import { type InvocationId, type Key, LWW_WRITER } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { readKeyWrites } from './key-writes.ts';
import {
  eventsOfKey,
  searchDeadline,
  STALE_MS_MAX,
  writesBehind,
  type RecordOf,
  type StoredEvent,
} from '../store/stored-events.ts';

const READS_PER_VERSION_MAX = 1_000;
const READS_MAX = 5_000;

export interface KeyVersionsQuery {
  readonly key: Key;
  readonly limit: number;
  /** Only versions stored before this time, in microseconds since 1970. */
  readonly beforeUs: number;
}

export interface KeyVersions {
  /** Newest first. */
  readonly versions: readonly KeyVersion[];
  /** The writes in the period of these versions, newest first. */
  readonly writes: readonly KeyWrite[];
  readonly updates?: KeyHistory['updates'];
  /** The programs of the recorded runs that wrote or read these versions. */
  readonly programs: ReadonlyMap<InvocationId, Program>;
  /** When the page's last version was stored. Set only for a full page. */
  readonly lastUs?: number | undefined;
  /** `beforeUs` of the next page. */
  readonly nextUs?: number | undefined;
}

interface Entry {
  /** The merge that created the version, or the first read of an unrecorded version. */
  event: StoredEvent;
  readonly version: KeyVersion;
}

/** A version that storage is known to have had at the time of an event. */
interface StoredVersion extends ReportedState {
  readonly event: StoredEvent;
}

const timeText = ({ timeUs }: StoredEvent): string => new Date(timeUs / 1_000).toISOString();
const etagField = /"etag":"(?<etag>\w+)"/u;

function entryOf(event: StoredEvent, record: RecordOf<'storage.merged' | 'cache.read'>): Entry {
  const { etag = '', siblings = 0, preview, values } = record;
  const state = { etag, at: timeText(event), siblings, preview, values, reads: [] };
  if (record.kind === 'cache.read')
    return {
      event,
      version: { ...state, version: record.version, replaces: [], unrecorded: true },
    };
  const { after, invocation, replaces, expiresAt, expired } = record;
  return {
    event,
    version: {
      ...state,
      version: after,
      invocation,
      replaces: replaces === undefined ? [] : [replaces],
      expiresAt,
      expired,
    },
  };
}

function runsOf({ versions, writes }: Pick<KeyVersions, 'versions' | 'writes'>): Set<InvocationId> {
  const moments = [...versions, ...versions.flatMap(({ reads }) => reads), ...writes];
  return new Set(moments.flatMap(({ invocation }) => invocation ?? []));
}

class KeyScan {
  readonly #store: BlockStore;
  readonly #query: KeyVersionsQuery;
  readonly #lastBlock: number;
  /** Newest first. Holds one entry beyond the page if more exist. */
  readonly #merges: Entry[] = [];
  readonly #unrecorded = new Map<string, Entry>();
  /** Newest first. Includes pushes, which also reveal untraced writes. */
  readonly #stored: StoredVersion[] = [];
  /** The write events of the versions completed so far, oldest first. */
  readonly #writes: StoredEvent[] = [];
  /** Run → `seq` of its first write of the key. */
  readonly #firstWrites = new Map<InvocationId | undefined, number>();
  /** The event time at which each scan hit its limit. Earlier events were not examined. */
  #changesTruncatedUs: number | undefined;
  #readsTruncatedUs: number | undefined;

  constructor(store: BlockStore, query: KeyVersionsQuery) {
    this.#store = store;
    this.#query = query;
    this.#lastBlock = store.openAt(query.beforeUs / 1_000 + STALE_MS_MAX);
  }

  page(): KeyVersions {
    this.#scanChanges();
    this.#scanReads();
    const { key, limit, beforeUs } = this.#query;
    const entries = [...this.#merges, ...this.#unrecorded.values()]
      .filter(
        ({ event }) => event.timeUs < beforeUs && event.timeUs >= (this.#changesTruncatedUs ?? 0),
      )
      .toSorted((a, b) => b.event.timeUs - a.event.timeUs);
    const versions = entries
      .slice(0, limit)
      .toReversed()
      .map((entry) => this.#completed(entry))
      .toReversed();
    const lastUs = entries[limit - 1]?.event.timeUs;
    const nextUs = entries.length > limit ? lastUs : this.#changesTruncatedUs;
    const { writes, updates } = readKeyWrites(this.#store, key, { fromUs: nextUs ?? 0, beforeUs });
    const programs = new Map<InvocationId, Program>();
    for (const id of runsOf({ versions, writes })) {
      const program = this.#store.find(id)?.run.program;
      if (program !== undefined) programs.set(id, program);
    }
    return { versions, writes, updates, programs, lastUs, nextUs };
  }

  #scanChanges(): void {
    const { key, limit, beforeUs } = this.#query;
    const isLate = searchDeadline();
    let successor: StoredEvent | undefined;
    for (const event of eventsOfKey(this.#store, 'change', key, { last: this.#lastBlock })) {
      if (event.kind === 'cache.write') this.#firstWrites.set(event.invocation, event.seq);
      else if (event.timeUs < beforeUs) this.#addChange(event);
      else if (event.kind === 'storage.merged') successor = event;
      if (this.#merges.length > limit) break;
      if (event.timeUs >= beforeUs || !isLate()) continue;
      this.#changesTruncatedUs = event.timeUs;
      break;
    }
    const record = successor?.record();
    if (successor !== undefined && record?.kind === 'storage.merged')
      this.#stored.push({ ...record, event: successor, version: record.after });
    this.#stored.sort((a, b) => b.event.timeUs - a.event.timeUs);
  }

  #addChange(event: StoredEvent): void {
    const record = event.record();
    if (record.kind === 'cache.update') this.#stored.push({ event, version: record.version });
    if (record.kind !== 'storage.merged') return;
    this.#stored.push({ ...record, event, version: record.after });
    if (record.etag !== record.replaces) this.#merges.push(entryOf(event, record));
  }

  #scanReads(): void {
    const { key, limit } = this.#query;
    const byEtag = Map.groupBy(this.#merges, ({ version }) => version.etag);
    const isLate = searchDeadline();
    const blocks = { first: this.#merges[limit]?.event.block, last: this.#lastBlock };
    let count = 0;
    for (const event of eventsOfKey(this.#store, 'read', key, blocks)) {
      if (count >= READS_MAX || isLate()) {
        this.#readsTruncatedUs = event.timeUs;
        return;
      }
      const etag = etagField.exec(event.text)?.groups?.['etag'];
      if (etag === undefined) continue;
      // A key that was deleted may come back to an earlier state after a restart.
      const same = byEtag.get(etag) ?? [];
      const entry =
        same.find((one) => one.event.epochMs <= event.epochMs) ??
        this.#entryWithoutMerge(event, etag);
      if (entry !== undefined && this.#addRead(entry.version, event)) count += 1;
    }
  }

  #entryWithoutMerge(event: StoredEvent, etag: string): Entry | undefined {
    // The run read its own uncommitted write, so the read belongs to the version that its commit created.
    if ((this.#firstWrites.get(event.invocation) ?? Infinity) < event.seq) {
      return this.#merges.findLast(
        (merge) => merge.event.invocation === event.invocation && merge.event.seq > event.seq,
      );
    }
    const known = this.#unrecorded.get(etag);
    if (known !== undefined) {
      known.event = event;
      return known;
    }
    if (event.timeUs >= this.#query.beforeUs) return undefined;
    const record = event.record();
    if (record.kind !== 'cache.read' || record.commitsAfter !== undefined) return undefined;
    const older = this.#merges[this.#query.limit];
    if (
      older?.event.epochMs === event.epochMs &&
      coversVersion(older.version.version, record.version)
    )
      return undefined;
    const entry = entryOf(event, record);
    this.#unrecorded.set(etag, entry);
    return entry;
  }

  #addRead(version: KeyVersion, event: StoredEvent): boolean {
    if (version.reads.length >= READS_PER_VERSION_MAX) {
      version.readsOmitted = true;
      return false;
    }
    const record = event.record();
    if (record.kind !== 'cache.read') return false;
    const { invocation, node, seq, worker, outcome } = record;
    const read: KeyRead = {
      invocation,
      node,
      seq,
      at: timeText(event),
      worker,
      outcome,
      stale:
        this.#isStale(event, record) &&
        this.#store.find(invocation)?.run.consistency !== 'serializable',
    };
    version.reads.push(read);
    return true;
  }

  /** Stored versions only grow, so it is enough to check the last merge before the read and later pushes. */
  #isStale(read: StoredEvent, served: RecordOf<'cache.read'>): boolean {
    for (const stored of this.#stored) {
      const { event } = stored;
      if (event.timeUs > read.timeUs) continue;
      if (event.epochMs !== read.epochMs) return false;
      if (isStaleRead(served, stored)) return true;
      if (event.kind === 'storage.merged' || read.timeUs - event.timeUs > STALE_MS_MAX * 1_000)
        return false;
    }
    return false;
  }

  /** The first write that has the sibling's dot: later ones have it as their context. */
  #writerOf({
    writer,
    version,
  }: SiblingPreview): Pick<KeyVersion, 'invocation' | 'node' | 'seq'> | undefined {
    const name = writer in version ? writer : LWW_WRITER;
    for (const { record } of this.#writes) {
      const write = record();
      if (write.kind !== 'cache.write' || write.version[name] !== version[name]) continue;
      return { invocation: write.invocation, node: write.node, seq: write.seq };
    }
    return undefined;
  }

  #completed({ event, version }: Entry): KeyVersion {
    const writes =
      event.kind === 'storage.merged' ? writesBehind(this.#store, event, this.#query.key) : [];
    this.#writes.push(...writes);
    const write = writes.at(-1)?.record();
    const isTruncated =
      this.#readsTruncatedUs !== undefined &&
      (event.timeUs <= this.#readsTruncatedUs || version.unrecorded === true);
    return {
      ...version,
      values: version.values?.map((sibling) => ({ ...sibling, ...this.#writerOf(sibling) })),
      at: timeText(event),
      ...(write?.kind === 'cache.write' ? { node: write.node, seq: write.seq } : {}),
      ...(isTruncated ? { readsOmitted: true } : {}),
    };
  }
}

export const readKeyVersions = (store: BlockStore, query: KeyVersionsQuery): KeyVersions =>
  new KeyScan(store, query).page();

/**
 * Whether the blocks from `first` on leave a page as it is: its runs had ended, and none is about the key.
 */
export function outlastsBlocks(
  store: BlockStore,
  key: Key,
  page: KeyVersions,
  first: number,
): boolean {
  const terms = (['read', 'change'] as const).map((access) => keyTerm(access, JSON.stringify(key)));
  return (
    runsOf(page)
      .values()
      .every((id) => page.programs.has(id)) &&
    terms.every((term) => store.withTerm(term, first).next().done === true)
  );
}
