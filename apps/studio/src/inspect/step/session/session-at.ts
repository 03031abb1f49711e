/** The session and the read rule at one event of a recorded or simulated run. Pure. */
import {
  causalPastOf,
  compareVersions,
  type EventRecord,
  type Moment,
  type RecordOf,
  type Timeline,
  type VersionVector,
} from '@stormglass/contract';
import { type ConsistencyLevel, levelTraits, topNodeOf } from '@stormglass/core';
import type { KeyVersions } from '../../../base/step-picture/RuleCard.tsx';
import { entriesCarried, type SessionEntry } from '../../../base/step-picture/session-entries.ts';
import {
  bindingEntries,
  type SessionAccess,
  sessionOf,
  withNeed,
} from '../../../base/step-picture/session.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { shortValue } from '../../../base/text/short-value.ts';

export type RuledRecord = RecordOf<'cache.read' | 'cache.refused'>;
export type Trigger = RecordOf<'function.triggered'>;

export const isRuled = (record: EventRecord): record is RuledRecord =>
  record.kind === 'cache.read' || record.kind === 'cache.refused';

const levelOf = ({ ownRecords }: Timeline): ConsistencyLevel =>
  ownRecords.find((record) => record.kind === 'invocation.started')?.consistency ?? 'lww';

/** Whether a line of the rule has decided the event. */
export const hasDecidingLine = (timeline: Timeline, { record }: Moment): boolean =>
  isRuled(record) ||
  (record.kind === 'commit.refused' && levelTraits[levelOf(timeline)].validatesAll);

export const readsWithNeed = ({ moments }: Timeline): readonly Moment[] =>
  moments.filter(({ isOwn, record }) => isOwn && isRuled(record) && record.required !== undefined);

/** Whether the session has made a cache pass over a copy that it had. */
export const hasRefusedCopy = ({ ownRecords }: Timeline): boolean =>
  ownRecords
    .filter(isRuled)
    .some(({ held }) =>
      held.some(({ verdict }) => ['too-old', 'too-new', 'different'].includes(verdict)),
    );

type OfAttempt = Pick<Trigger, 'attempt' | 'segment'>;

const isOfAttempt = (record: EventRecord, { attempt, segment }: OfAttempt): boolean =>
  'attempt' in record && record.attempt === attempt && record.segment === segment;

/** The worker on which the trigger's node runs. */
export function targetOf({ ownRecords }: Timeline, trigger: Trigger): string | undefined {
  const start = ownRecords
    .filter((record) => record.kind === 'invocation.started')
    .find((record) => isOfAttempt(record, trigger));
  const to = topNodeOf(trigger.to);
  return start && Object.hasOwn(start.schedule, to) ? start.schedule[to]?.worker : undefined;
}

/** Whether the trigger takes a session that is not empty to another worker. */
export const crosses = (timeline: Timeline, trigger: Trigger): boolean =>
  entriesCarried(trigger).length > 0 &&
  trigger.to === topNodeOf(trigger.to) &&
  (targetOf(timeline, trigger) ?? trigger.worker) !== trigger.worker;

export const triggersIn = (moments: readonly Moment[] = []): Trigger[] =>
  moments.flatMap(({ isOwn, record }) =>
    isOwn && record.kind === 'function.triggered' ? record : [],
  );

/** The events of the same attempt that came before this one, in their order. */
function pastOf(head: Moment): Moment[] {
  const { record } = head;
  if (!('attempt' in record) || !head.isOwn) return [];
  return [...causalPastOf(head)]
    .filter((one) => one !== head && one.isOwn && isOfAttempt(one.record, record))
    .toSorted((a, b) => a.index - b.index);
}

const raises = ({ record }: Moment, key: string): boolean =>
  record.kind === 'cache.read' && Object.hasOwn(record.raised ?? {}, key);

const reads = ({ record }: Moment, key: string): boolean =>
  record.kind === 'cache.read' && record.key === key && record.rule !== 'session/own-write';

/** The event that has put the entry into the session, if the trace shows it. */
export function sourceOf(past: readonly Moment[], { part, key }: SessionEntry): Moment | undefined {
  if (part === 'Dependencies') return past.findLast((one) => raises(one, key));
  if (part === 'Read set') return past.findLast((one) => reads(one, key));
  return past.findLast(({ record }) => record.kind === 'cache.write' && record.key === key);
}

export interface SessionView {
  readonly level: ConsistencyLevel;
  readonly title: string;
  readonly detail: string;
  readonly entries: readonly SessionEntry[];
  readonly binding: readonly SessionEntry[];
  readonly past: readonly Moment[];
  /** The edges whose sessions the card shows. */
  readonly triggers: readonly Trigger[];
}

function onEdge(timeline: Timeline, trigger: Trigger): SessionView {
  const moment = timeline.bySeq.get(trigger.seq);
  const to = targetOf(timeline, trigger);
  return {
    level: levelOf(timeline),
    title: 'Session',
    detail: `from ${trigger.from} on ${trigger.worker} to ${trigger.to}${to === undefined ? '' : ` on ${to}`}, with the result`,
    entries: entriesCarried(trigger),
    binding: [],
    past: moment ? pastOf(moment) : [],
    triggers: [trigger],
  };
}

function accessOf({ record, isDropped }: Moment): SessionAccess | [] {
  if (record.kind === 'cache.read')
    return { key: record.key, version: record.version, read: record };
  return record.kind === 'cache.write' && !isDropped
    ? { key: record.key, version: record.version }
    : [];
}

/** The session of the event's function: as a read finds it, and otherwise as the event leaves it. */
export function sessionBefore(timeline: Timeline, head: Moment): SessionView {
  const level = levelOf(timeline);
  const { record } = head;
  const past = [...pastOf(head), ...(head.isOwn && !isRuled(record) ? [head] : [])];
  const nodeOf = (moment: Moment) =>
    'node' in moment.record ? topNodeOf(moment.record.node ?? '') : undefined;
  const node = nodeOf(head);
  // A step outside the functions, such as the commit, has all that they have gathered.
  const triggers = triggersIn(past).filter(({ to }) => node === undefined || to === node);
  const accesses = past
    .filter((one) => node === undefined || nodeOf(one) === node)
    .flatMap(accessOf);
  const known = sessionOf(level, triggers, accesses);
  const entries = isRuled(record) ? withNeed(known, level, record.key, record) : known;
  const came = sessionOf(level, triggers, []).length;
  const added = known.length > came ? `${node} has added ${known.length - came}` : '';
  const senders = namesText([...new Set(triggers.map(({ from }) => from))]);
  const brought = came > 0 ? `${countText(came, 'entry', 'entries')} came from ${senders}` : '';
  return {
    level,
    title: node === undefined || !head.isOwn ? 'Session' : `Session of ${node}`,
    detail: node === undefined ? '' : [brought, added].filter(Boolean).join(', and '),
    entries,
    binding:
      isRuled(record) && record.required !== undefined
        ? bindingEntries(entries, level, record.key)
        : [],
    past,
    triggers: node === undefined ? [] : triggers,
  };
}

/** @param edge the trigger whose mark was pressed */
export function sessionAt(timeline: Timeline, head: Moment, edge?: Trigger): SessionView {
  const leaving = triggersIn(timeline.steps[head.step]);
  const trigger = edge ?? leaving.find((one) => crosses(timeline, one)) ?? leaving[0];
  if (trigger !== undefined) return onEdge(timeline, trigger);
  const own = head.isOwn
    ? head
    : timeline.moments.findLast(
        (moment) => moment.isOwn && moment.index < head.index && 'node' in moment.record,
      );
  return sessionBefore(timeline, own ?? head);
}

/** Whether the read's need comes from what made an earlier attempt start again. */
export function followsRefusal(
  { ownRecords }: Timeline,
  read: RuledRecord,
  { binding, past }: SessionView,
): boolean {
  const wasRefused = ownRecords.some(
    (record) =>
      (record.kind === 'commit.refused' || record.kind === 'cache.refused') &&
      record.segment === read.segment &&
      record.attempt < read.attempt,
  );
  return wasRefused && read.required !== undefined && binding.every((one) => !sourceOf(past, one));
}

/** The value of exactly this version, if a read or a write in the trace shows it. */
function valueIn({ byKey }: Timeline, key: string, version: VersionVector): string | undefined {
  const shown = (byKey.get(key) ?? []).flatMap(({ record }) => {
    const isWhole =
      (record.kind === 'cache.read' && record.siblings === 1) ||
      (record.kind === 'cache.write' && record.operation === 'put');
    return isWhole && compareVersions(record.version, version) === 'same'
      ? (record.preview ?? [])
      : [];
  });
  return shown[0] && shortValue(shown[0]);
}

export const versionsAt = (timeline: Timeline, key: string): KeyVersions => ({
  valueOf: (version) => valueIn(timeline, key, version),
});

/** The read of a parallel branch whose copy the cache has kept, and serves to this read too. */
export const keptReadOf = ({ byKey }: Timeline, read: RuledRecord): Moment | undefined =>
  byKey
    .get(read.key)
    ?.find(
      ({ isOwn, record }) =>
        isOwn &&
        record.kind === 'cache.read' &&
        isOfAttempt(record, read) &&
        record.worker === read.worker &&
        record.seq < read.seq,
    );
