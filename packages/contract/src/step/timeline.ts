/**
 * A run as Step shows it: its events in the order of time, linked to their causes and grouped into steps.
 */
import { isNestedPath, levelTraits, topNodeOf } from '@stormglass/core';
import { droppedWritesOf } from '../events/dropped-writes.ts';
import type { EventRecord } from '../events/runtime-event.ts';
import type { HeldBefore } from '../http/invocations.ts';
import { causesOf } from './causes.ts';
import { type FoldedWait, foldedWaitsOf } from './folded-waits.ts';
import { type Loss, lossesOf } from './lost-writes.ts';
import { Multimap } from './multimap.ts';
import { stalenessOf } from './read-origin.ts';
import { replicasIn, savedBy } from './replicas.ts';
import { BEFORE_THE_RUN, groupIntoSteps, type Moment, type Step } from './steps.ts';

/** One node in one attempt on one worker, with its retries and nested calls. A list may have several. */
export interface Call {
  readonly node: string;
  readonly worker: string;
  readonly attempt: number;
  readonly moments: Step;
  /** The call's own end, or the crash, next attempt or end of the run that cut it short. */
  readonly end: Moment | undefined;
}

export interface Timeline {
  /** Sorted by step, with every cause before its effects. */
  readonly moments: readonly Moment[];
  readonly steps: readonly Step[];
  /** For a `RunCursor`: the run's own records. */
  readonly ownRecords: readonly EventRecord[];
  readonly losses: ReadonlyMap<Moment, Loss>;
  readonly calls: readonly Call[];
  readonly bySeq: ReadonlyMap<number, Moment>;
  readonly byKey: ReadonlyMap<string, readonly Moment[]>;
  /** The merges and pushes of each key. */
  readonly transfers: ReadonlyMap<string, readonly Moment[]>;
  /** The storage nodes of each key that has replicas, the owner first. */
  readonly replicas: ReadonlyMap<string, readonly string[]>;
  /** Starts of attempts, crashes, checkpoints, resumes, and the end. */
  readonly breaks: readonly Moment[];
  readonly waits: readonly FoldedWait[];
  readonly before: ReadonlyMap<string, readonly HeldBefore[]>;
  readonly initial: ReadonlyMap<string, readonly HeldBefore[]>;
}

interface Trace {
  readonly invocation: string;
  /** In the order of the log. */
  readonly events: readonly EventRecord[];
  /** The versions that places held when the run started. */
  readonly before?: readonly HeldBefore[] | undefined;
  /** The versions before the first of `events`, which may be long before the run. */
  readonly initial?: readonly HeldBefore[] | undefined;
}

export function timelineOf(trace: Trace): Timeline {
  const inTime = momentsOf(trace).toSorted((a, b) => a.atUs - b.atUs);
  const steps = groupIntoSteps(inTime);
  const moments = inTime
    .filter(({ step }) => step < steps.length)
    .toSorted((a, b) => a.step - b.step);
  const ownRecords: EventRecord[] = [];
  const transfers = new Multimap<Moment>();
  const byKey = new Multimap<Moment>();
  for (const [index, moment] of moments.entries()) {
    moment.index = index;
    const { key, record } = moment;
    if (moment.isOwn) ownRecords.push(record);
    if (key !== undefined) byKey.add(key, moment);
    if (record.kind === 'storage.merged' || record.kind === 'cache.update')
      transfers.add(record.key, moment);
  }
  const replicas = replicasIn(trace.events);
  const isSerial = hasEndedSerially(ownRecords);
  for (const moment of moments)
    moment.isStale =
      !(isSerial && moment.isOwn) &&
      stalenessOf({ transfers: transfers.byName, replicas }, moment) !== undefined;
  const before = Map.groupBy(trace.before ?? [], ({ key }) => key);
  const breaks = moments.filter(
    ({ record: { kind } }) => kind === 'cluster.changed' || kind.startsWith('invocation.'),
  );
  return {
    moments,
    steps,
    breaks,
    ownRecords,
    waits: foldedWaitsOf(ownRecords),
    replicas,
    losses: lossesOf(moments),
    calls: callsOf(moments, breaks),
    transfers: transfers.byName,
    bySeq: new Map(moments.map((moment) => [moment.record.seq, moment])),
    byKey: byKey.byName,
    before,
    initial: Map.groupBy(trace.initial ?? [], ({ key }) => key),
  };
}

/** Each read of such a run has either passed validation, or made its attempt start again. */
const hasEndedSerially = (records: readonly EventRecord[]): boolean =>
  records.some(
    (record) =>
      record.kind === 'invocation.started' && levelTraits[record.consistency].validatesAll,
  ) &&
  records.some((record) => record.kind === 'invocation.finished' && record.status === 'succeeded');

function momentsOf({ invocation, events }: Trace): readonly Moment[] {
  const isOwn = (record: EventRecord) => 'invocation' in record && record.invocation === invocation;
  const startUs = events.find(isOwn)?.at ?? 0;
  const links = causesOf(events);
  const dropped = droppedWritesOf(events);
  const moments: Moment[] = [];
  for (const [index, record] of events.entries()) {
    const causes = (links[index] ?? [])
      .map((cause) => moments[cause])
      .filter((cause) => cause !== undefined);
    const stampedUs = record.at - startUs;
    const atUs = causes.reduce((latest, cause) => Math.max(latest, cause.atUs), stampedUs);
    const { key, version } = accessOf(record);
    moments.push({
      record,
      causes,
      atUs,
      movedUs: atUs - stampedUs,
      isOwn: isOwn(record),
      key,
      version,
      isDropped: dropped.has(record),
      isStale: false,
      index,
      step: BEFORE_THE_RUN,
    });
  }
  return moments;
}

function accessOf(record: EventRecord): Pick<Moment, 'key' | 'version'> {
  switch (record.kind) {
    case 'cache.read':
    case 'cache.write':
    case 'cache.update':
      return record;
    case 'cache.refused':
      return { key: record.key, version: undefined };
    default:
      return savedBy(record) ?? { key: undefined, version: undefined };
  }
}

/** Names the {@link Call} that an event belongs to. */
export function placeOf(record: EventRecord): string | undefined {
  if (record.kind !== 'function.triggered' && !('node' in record && 'worker' in record))
    return undefined;
  const path = record.kind === 'function.triggered' ? record.from : (record.node ?? '');
  return `${record.invocation} ${record.segment ?? 1} ${record.attempt} ${topNodeOf(path)} ${record.worker}`;
}

/** The end after which no call among these moments is in progress or waits for its retry. */
function lastEndOf(moments: Step): Moment | undefined {
  const open = new Set<string | undefined>();
  let last: Moment | undefined;
  for (const moment of moments) {
    const { record } = moment;
    if (record.kind === 'function.started' || record.kind === 'function.retried')
      open.add(record.node);
    if (record.kind !== 'function.finished' && record.kind !== 'function.skipped') continue;
    if (isNestedPath(record.node ?? '')) open.delete(record.node);
    else open.clear();
    last = moment;
  }
  return open.size === 0 ? last : undefined;
}

function callsOf(moments: readonly Moment[], breaks: readonly Moment[]): readonly Call[] {
  const ofCalls = moments.filter(
    ({ isOwn, record }) => isOwn && 'node' in record && 'attempt' in record,
  );
  return [...Map.groupBy(ofCalls, ({ record }) => placeOf(record)).values()].flatMap(
    ([first, ...rest]): Call[] => {
      if (first === undefined || !('node' in first.record && 'attempt' in first.record)) return [];
      const { node = '', worker, attempt } = first.record;
      const all: Step = [first, ...rest];
      const end =
        lastEndOf(all) ??
        breaks.find(
          ({ index, record }) =>
            index > first.index && (record.kind !== 'cluster.changed' || record.id === worker),
        );
      return [{ node: topNodeOf(node), worker, attempt, moments: all, end }];
    },
  );
}

/** The event that stands for a step: the one about the followed key, where there is one. */
export const headOf = (step: Step, followed: string | undefined): Moment =>
  step.find(({ key }) => key === followed) ?? step[0];
