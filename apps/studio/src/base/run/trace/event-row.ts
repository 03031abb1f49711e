/**
 * One event as a row of the events table: its sentence with shape, figures, key and version. Pure.
 */
import {
  type Conflict,
  type EventKind,
  type EventRecord,
  type NodeStatus,
  savedBy,
  type VersionVector,
} from '@stormglass/contract';
import { writerOfWrite } from '../marks/access-versions.ts';
import { eventSentence, sentenceText, staleSentence } from '../../text/event-sentence.ts';
import { wordsOf } from '../../text/event-words.ts';
import { bytesText, countText } from '../../text/format-amount.ts';
import { leavesSiblings } from '../../text/merge-text.ts';
import { shortValue } from '../../text/short-value.ts';
import type { MarkKind } from '../../ui/mark-shapes.ts';
import { accessValueText, markOfRead, markOfWrite } from '../marks/read-outcome.ts';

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
  const words = wordsOf(record);
  const isStale = conflict === 'stale' && record.kind === 'cache.read';
  const sentence = sentenceText(
    isStale ? staleSentence(record) : eventSentence(record, !('of' in record)),
  );
  const outcomeText = isUncommitted
    ? ', not committed'
    : conflict === 'lost'
      ? ', which is lost'
      : '';
  return {
    sentence: sentence + outcomeText,
    mark: (isUncommitted ? undefined : conflict) ?? markOfEvent(record, isUncommitted),
    node: nodeOf(record),
    key: 'key' in record ? record.key : undefined,
    value: valueTextOf(record),
    version: isOfCounter(record) ? undefined : versionOf(record),
    writer: record.kind === 'cache.write' ? writerOfWrite(record) : undefined,
    state: words.state?.(record),
    detail: words.detail?.(record) ?? sizeOf(record),
  };
}

const sizeOf = (record: EventRecord): string | undefined =>
  'bytes' in record ? bytesText(record.bytes) : undefined;

function nodeOf(record: EventRecord): string | undefined {
  if (record.kind === 'function.triggered') return record.from;
  return 'node' in record ? record.node : undefined;
}

function versionOf(record: EventRecord): VersionVector | undefined {
  if (record.kind === 'storage.gossip') return savedBy(record)?.version;
  if (record.kind === 'storage.merged') return record.after;
  return 'version' in record ? record.version : undefined;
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
  'cache.refused': 'refused',
  'cache.pinned': 'pinned',
  'cache.released': 'left',
  'storage.gossip': 'update',
  'keys.listed': 'miss',
  'keys.queried': 'miss',
};

export function markOfEvent(record: EventRecord, isUncommitted = false): MarkKind | undefined {
  if (record.kind === 'cache.read') return record.siblings > 1 ? 'siblings' : markOfRead(record);
  if (record.kind === 'cache.write') return markOfWrite(record, isUncommitted);
  if (record.kind === 'storage.merged') return leavesSiblings(record) ? 'siblings' : 'merge';
  return marks[record.kind];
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
