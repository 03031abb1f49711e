/**
 * The context of a run's trace: other runs' writes to its keys and the resulting pushes and gossip, from the
 * oldest version it read until its end, and the versions that each place held at its start.
 */
import {
  coversVersion,
  type EventRecord,
  type HeldBefore,
  joinVersions,
  savedBy,
  type VersionVector,
} from '@stormglass/contract';
import type { Key, WorkerId } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import {
  eventsOfKey,
  searchDeadline,
  writesBehind,
  type StoredEvent,
} from '../store/stored-events.ts';

const EVENTS_MAX = 5_000;
const EVENTS_PER_KEY_MAX = 500;
/** A push that comes this long after the end of a run still explains its stale read. */
const LATE_PUSH_MS = 2_000;
/** Reads before the run that are looked at to learn what caches held. */
const EARLIER_READS_MAX = 20;

export interface Others {
  readonly events: readonly StoredEvent[];
  readonly before: readonly HeldBefore[];
  readonly isTruncated: boolean;
}

export interface Span {
  readonly first: StoredEvent;
  /** Microseconds since 1970; infinite until the run ends. */
  readonly endUs: number;
  /** When each worker last lost its cache before the run. */
  readonly cacheLostUs: ReadonlyMap<WorkerId, number>;
}

/** The versions that the run read, by key. Each sibling is listed separately. */
function versionsRead(own: readonly StoredEvent[]): ReadonlyMap<Key, readonly VersionVector[]> {
  const versions = new Map<Key, VersionVector[]>();
  for (const event of own) {
    const record = event.record();
    if (record.kind !== 'cache.read' && record.kind !== 'cache.write') continue;
    const ofKey = versions.get(record.key) ?? [];
    versions.set(record.key, ofKey);
    if (record.kind !== 'cache.read' || record.etag === undefined) continue;
    ofKey.push(...(record.values ?? [record]).map(({ version }) => version));
  }
  return versions;
}

/** Newest first, back to the merge of the oldest version read, and at least to one before the run. */
function changesOf(
  store: BlockStore,
  key: Key,
  read: readonly VersionVector[],
  { first, endUs }: Span,
): readonly StoredEvent[] {
  const changes: StoredEvent[] = [];
  const late: StoredEvent[] = [];
  const last = store.openAt(endUs / 1_000 + LATE_PUSH_MS);
  for (const event of eventsOfKey(store, 'change', key, { last })) {
    const isOfThisStart = event.epochMs === first.epochMs;
    if (event.timeUs > endUs) {
      if (isOfThisStart && (event.kind === 'cache.update' || event.kind === 'storage.gossip'))
        late.push(event);
      continue;
    }
    if (event.kind === 'cache.write' && event.invocation === first.invocation) continue;
    changes.push(event);
    if (changes.length >= EVENTS_PER_KEY_MAX) break;
    const record = event.record();
    if (record.kind !== 'storage.merged' || event.timeUs >= first.timeUs) continue;
    if (!isOfThisStart || !read.some((version) => coversVersion(record.before ?? {}, version)))
      break;
  }
  return [...pushesOf(changes, late.slice(-EVENTS_PER_KEY_MAX)), ...changes];
}

/** Selects the pushes and the gossip after the run that deliver a version stored before the run ended. */
function pushesOf(
  changes: readonly StoredEvent[],
  late: readonly StoredEvent[],
): readonly StoredEvent[] {
  const merges = changes.filter(({ kind }) => kind === 'storage.merged');
  // With replicas, the last merge need not include the earlier ones.
  const stored = merges
    .filter(({ epochMs }) => epochMs === merges[0]?.epochMs)
    .map((event) => event.record())
    .flatMap((record) => (record.kind === 'storage.merged' ? [record.after] : []))
    .reduce(joinVersions, {});

  const caughtUp = new Set<string>();
  const delivering: StoredEvent[] = [];
  for (const event of [...late, ...changes].toReversed()) {
    if (event.epochMs !== merges[0]?.epochMs) continue;
    const record = event.record();
    const isNeeded =
      record.kind === 'cache.update'
        ? coversVersion(stored, record.version)
        : record.kind === 'storage.gossip' && !caughtUp.has(record.to);
    if (isNeeded && late.includes(event)) delivering.push(event);
    const saved = savedBy(record);
    if (saved !== undefined && coversVersion(saved.version, stored)) caughtUp.add(saved.place);
  }
  return delivering.toReversed();
}

/** The version in a cache after the event: empty after an eviction, `undefined` if the event does not say. */
function cachedAfter(
  event: StoredEvent,
): { readonly worker: WorkerId; readonly version: VersionVector } | undefined {
  const record = event.record();
  if (record.kind === 'cache.update') return record;
  if (record.kind === 'cache.evicted') return { worker: record.worker, version: {} };
  if (record.kind !== 'cache.read' || record.commitsAfter !== undefined) return undefined;
  const version = record.outcome === 'miss' ? record.version : record.found;
  return version && { worker: record.worker, version };
}

function noteReplicas(held: Map<string, HeldBefore>, key: Key, record: EventRecord): void {
  const saved = record.kind === 'storage.gossip' ? savedBy(record) : undefined;
  if (saved !== undefined) held.set(saved.place, saved);
  if (record.kind !== 'storage.replicated') return;
  const {
    replicas: [owner = '', ...others],
    version = {},
  } = record;
  const ofOwner = held.get(owner);
  const preview = coversVersion(ofOwner?.version ?? {}, version) ? ofOwner?.preview : undefined;
  for (const place of others) held.set(place, { key, place, version, preview });
}

function heldBefore(
  store: BlockStore,
  key: Key,
  changes: readonly StoredEvent[],
  { first, cacheLostUs }: Span,
): readonly HeldBefore[] {
  const isEarlier = ({ timeUs }: StoredEvent): boolean => timeUs < first.timeUs;
  const reads = eventsOfKey(store, 'read', key, { last: first.block })
    .filter(isEarlier)
    .take(EARLIER_READS_MAX);
  const held = new Map<string, HeldBefore>();
  for (const event of [...changes.filter(isEarlier), ...reads].toSorted(
    (a, b) => a.timeUs - b.timeUs,
  )) {
    const record = event.record();
    if (record.kind === 'storage.merged') {
      const { storage: place, after, preview, invocation } = record;
      held.set(place, { key, place, version: after, preview, invocation });
    }
    if (event.epochMs === first.epochMs) noteReplicas(held, key, record);
    const cached = event.epochMs === first.epochMs ? cachedAfter(event) : undefined;
    if (cached === undefined || event.timeUs < (cacheLostUs.get(cached.worker) ?? 0)) continue;
    held.set(cached.worker, { key, place: cached.worker, version: cached.version });
  }
  return [...held.values()].filter(({ version }) => Object.keys(version).length > 0);
}

/** A restart compacts version vectors, so a merge from before it gets the vector that the run observed. */
function inThisStart(event: StoredEvent, own: readonly StoredEvent[]): StoredEvent {
  const merged = event.record();
  if (merged.kind !== 'storage.merged') return event;
  for (const ownEvent of own) {
    const record = ownEvent.record();
    if (!('key' in record) || record.key !== merged.key) continue;
    let after: VersionVector | undefined;
    if (record.kind === 'cache.read' && record.etag === merged.etag) after = record.version;
    if (record.kind === 'storage.merged' && record.replaces === merged.etag) after = record.before;
    if (after !== undefined) return { ...event, record: () => ({ ...merged, after }) };
  }
  return event;
}

export function othersOf(store: BlockStore, own: readonly StoredEvent[], span: Span): Others {
  const { epochMs, invocation } = span.first;
  const events = new Map<number, StoredEvent>();
  const before: HeldBefore[] = [];
  const isLate = searchDeadline();
  let isTruncated = false;
  for (const [key, read] of versionsRead(own)) {
    if (events.size >= EVENTS_MAX || isLate())
      return { events: [...events.values()], before, isTruncated: true };
    const changes = changesOf(store, key, read, span).map((event) =>
      event.epochMs === epochMs ? event : inThisStart(event, own),
    );
    isTruncated ||= changes.length >= EVENTS_PER_KEY_MAX;
    before.push(...heldBefore(store, key, changes, span));
    const foreign = changes.filter(
      (event) =>
        event.epochMs === epochMs &&
        event.invocation !== invocation &&
        event.kind !== 'cache.evicted' &&
        event.kind !== 'storage.replicated',
    );
    const writers = new Set(
      foreign.filter(({ kind }) => kind === 'cache.write').map((event) => event.invocation),
    );
    const writes = foreign
      .filter((event) => event.kind === 'storage.merged' && !writers.has(event.invocation))
      .flatMap((merged) => writesBehind(store, merged, key));
    for (const event of [...foreign, ...writes]) events.set(event.seq, event);
  }
  return { events: [...events.values()], before, isTruncated };
}
