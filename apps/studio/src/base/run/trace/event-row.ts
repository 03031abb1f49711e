/**
 * One event as a row of the events table: its sentence with shape, figures, key and version. Pure.
 */
import {
  type Conflict,
  type EventKind,
  type EventRecord,
  type NodeStatus,
  type RecordOf,
  savedBy,
  type VersionVector,
} from '@stormglass/contract';
import { writerOfWrite } from '../marks/access-versions.ts';
import { eventSentence, sentenceText, staleSentence } from '../../text/event-sentence.ts';
import { bytesText, countText, durationText } from '../../text/format-amount.ts';
import { levelWords } from '../../text/levels.ts';
import { leavesSiblings, mergeText } from '../../text/merge-text.ts';
import { shortValue } from '../../text/short-value.ts';
import type { MarkKind } from '../marks/mark-shapes.ts';
import { accessValueText, markOfRead, markOfWrite, outcomeWord } from '../marks/read-outcome.ts';

export interface EventRow {
  readonly sentence: string;
  /** The figures that the sentence leaves out. */
  readonly detail?: string | undefined;
  readonly mark?: MarkKind | undefined;
  readonly state?: NodeStatus | 'suspended' | undefined;
  readonly node?: string | undefined;
  readonly key?: string | undefined;
  readonly value?: string | undefined;
  readonly version?: VersionVector | undefined;
  readonly writer?: string | undefined;
}

/** `isUncommitted`: a write of a call or run that did not succeed, which is not kept. */
export function eventRowOf(
  record: EventRecord,
  isUncommitted = false,
  conflict?: Conflict['kind'],
): EventRow {
  const isStale = conflict === 'stale' && record.kind === 'cache.read';
  const sentence = sentenceText(
    isStale ? staleSentence(record) : eventSentence(record, !('of' in record)),
  );
  const fate = isUncommitted ? ', not committed' : conflict === 'lost' ? ', which is lost' : '';
  return {
    sentence: sentence + fate,
    mark: (isUncommitted ? undefined : conflict) ?? markOfEvent(record, isUncommitted),
    node: 'node' in record ? record.node : undefined,
    key: 'key' in record ? record.key : undefined,
    value: valueTextOf(record),
    version: 'version' in record && !isOfCounter(record) ? record.version : undefined,
    writer: record.kind === 'cache.write' ? writerOfWrite(record) : undefined,
    ...particularsOf(record),
  };
}

const isOfCounter = (record: EventRecord): boolean =>
  'lattice' in record && record.lattice === 'counter';

function valueTextOf(record: EventRecord): string | undefined {
  if (record.kind === 'cache.read' || record.kind === 'cache.write') return accessValueText(record);
  if (record.kind === 'storage.gossip') return record.preview && shortValue(record.preview);
  if (record.kind !== 'storage.merged') return undefined;
  const { siblings = 1, preview } = record;
  return siblings > 1 ? `${siblings} values` : preview && shortValue(preview);
}

const marks: Partial<Record<EventKind, MarkKind>> = {
  'cache.update': 'update',
  'cache.evicted': 'left',
  'cache.pinned': 'pinned',
  'cache.released': 'left',
  'storage.gossip': 'update',
};

export function markOfEvent(record: EventRecord, isUncommitted = false): MarkKind | undefined {
  if (record.kind === 'cache.read') return record.siblings > 1 ? 'siblings' : markOfRead(record);
  if (record.kind === 'cache.write') return markOfWrite(record, isUncommitted);
  if (record.kind === 'storage.merged') return leavesSiblings(record) ? 'siblings' : 'merge';
  return marks[record.kind];
}

function particularsOf(record: EventRecord): Omit<EventRow, 'sentence'> {
  switch (record.kind) {
    case 'invocation.started':
      return {
        state: 'running',
        detail: record.attempt === 1 ? levelWords(record.consistency) : `attempt ${record.attempt}`,
      };
    case 'invocation.suspended':
      return { state: 'suspended' };
    case 'invocation.finished':
      return { state: record.status };
    case 'function.started':
      return {
        state: 'running',
        detail: `${record.function}, ${record.executor ?? record.worker}`,
      };
    case 'function.finished':
      return {
        state: record.status,
        detail: record.error?.name ?? durationText(record.durationUs),
      };
    case 'function.skipped':
      return { state: 'skipped' };
    case 'function.retried':
      return { state: 'waiting' };
    case 'commit.refused':
      return { state: 'failed' };
    case 'function.triggered':
      return { node: record.from, detail: `${bytesText(record.bytes)}${payloadText(record)}` };
    case 'cache.read':
      return { detail: `${outcomeWord(record)}, ${durationText(record.durationUs)}` };
    case 'fetch.finished':
      return {
        detail: [
          ...(record.status === undefined ? [] : [bytesText(record.bytes)]),
          durationText(record.durationUs),
        ].join(', '),
      };
    case 'keys.listed':
      return { detail: durationText(record.durationUs) };
    case 'cache.update':
      return { detail: `from ${record.from}` };
    case 'storage.gossip':
      return { version: savedBy(record)?.version };
    case 'storage.merged':
      return {
        version: isOfCounter(record) ? undefined : record.after,
        detail:
          record.lattice === undefined ? `${record.storage}: ${mergeText(record)}` : record.storage,
      };
    default:
      return 'bytes' in record ? { detail: bytesText(record.bytes) } : {};
  }
}

function payloadText(record: RecordOf<'function.triggered'>): string {
  const reads = Object.keys(record.readSet).length;
  const dependencies = Object.keys(record.dependencies).length;
  const parts = [
    ...(reads > 0 ? [countText(reads, 'read')] : []),
    ...(dependencies > 0 ? [countText(dependencies, 'dependency', 'dependencies')] : []),
  ];
  return parts.length === 0 ? '' : `, session carries ${parts.join(' and ')}`;
}

/** Cache-internal events, hidden by default. */
const housekeeping: ReadonlySet<EventKind> = new Set<EventKind>([
  'cache.pinned',
  'cache.released',
  'cache.evicted',
]);

export const isHousekeeping = (record: EventRecord): boolean =>
  record.kind === 'cache.update' ? record.via !== undefined : housekeeping.has(record.kind);

/** Describes the hidden cache-internal events, as in `12 pins and releases`. Empty if there are none. */
export function housekeepingWords(records: readonly EventRecord[]): string {
  const left = records.filter(isHousekeeping);
  if (left.length === 0) return '';
  const areAllPins = left.every(({ kind }) => kind === 'cache.pinned' || kind === 'cache.released');
  return areAllPins
    ? countText(left.length, 'pin or release', 'pins and releases')
    : countText(left.length, 'cache event');
}

/** The event kinds that each filter selects. */
export const eventGroups = {
  reads: ['cache.read', 'keys.listed'],
  writes: ['cache.write', 'storage.merged'],
  functions: [
    'function.started',
    'function.finished',
    'function.skipped',
    'function.retried',
    'function.triggered',
  ],
  caches: [
    'cache.update',
    'cache.evicted',
    'cache.pinned',
    'cache.released',
    'storage.gossip',
    'storage.replicated',
  ],
  logs: ['log', 'message.sent', 'message.received'],
  requests: ['fetch.finished'],
  run: [
    'invocation.started',
    'commit.refused',
    'invocation.suspended',
    'invocation.resumed',
    'invocation.finished',
    'events.omitted',
    'cluster.changed',
    'plan.made',
  ],
} as const satisfies Readonly<Record<string, readonly EventKind[]>>;

export type EventGroup = keyof typeof eventGroups;

export const isInGroup = (record: EventRecord, group: EventGroup): boolean => {
  const kinds: readonly EventKind[] = eventGroups[group];
  return kinds.includes(record.kind);
};
