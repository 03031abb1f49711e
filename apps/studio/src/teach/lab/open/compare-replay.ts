/** Pairs the events of a replay with those of its recording, and finds the first difference. */
import {
  coversVersion,
  type EventRecord,
  type Timeline,
  type VersionVector,
} from '@stormglass/contract';
import { isCallEvent, type PlayResult } from '@stormglass/contract/lab';
import { replacePlaceholders } from '@stormglass/core';
import type { Comparison, Divergence } from '../replay-report.ts';
import { isSameVersion } from './key-past.ts';

/** Key → the versions whose values are not known. */
type Unknown = ReadonlyMap<string, readonly VersionVector[]>;

const CHANCE = 'It may depend on the time, on chance or on earlier calls.';

function nameOf(record: EventRecord): string {
  // Concurrent requests end in any order. A placeholder has another tag in the Lab.
  if (record.kind === 'fetch.finished')
    return `${record.attempt} ${record.node} ${replacePlaceholders(record.url, (_, name) => name)}`;
  if (isCallEvent(record))
    return `${record.attempt} ${record.node} ${'key' in record ? record.key : ''}`;
  if (record.kind === 'cache.update')
    return JSON.stringify([record.key, record.worker, record.version]);
  return record.kind === 'storage.merged' ? JSON.stringify([record.key, record.after]) : '';
}

function byIdentity(records: readonly EventRecord[]): Map<string, EventRecord> {
  const named = records.filter(
    (record) =>
      nameOf(record) !== '' ||
      record.kind.startsWith('invocation.') ||
      (record.kind === 'cluster.changed' && record.change === 'worker-crashed'),
  );
  const counts = new Map<string, number>();
  return new Map(
    named.map((record) => {
      const name = `${record.kind} ${nameOf(record)}`;
      counts.set(name, (counts.get(name) ?? 0) + 1);
      return [`${counts.get(name)} ${name}`, record];
    }),
  );
}

type Of<Kind extends EventRecord['kind']> = Extract<EventRecord, { kind: Kind }>;

/** A server with `PREVIEWS=off` records only the size. */
const isSameValue = (then: Of<'cache.read' | 'cache.write'>, now: typeof then): boolean =>
  then.bytes === now.bytes && (then.preview ?? now.preview) === now.preview;

function readDifference(
  then: Of<'cache.read'>,
  now: Of<'cache.read'>,
  unknown: Unknown,
): string | undefined {
  const { node, key, version, values = [] } = then;
  const standIns = unknown.get(key) ?? [];
  const isSame = isSameValue(then, now) && then.siblings === now.siblings;
  const isStandIn = standIns.some((standIn) =>
    isSame
      ? [then, ...values].some((part) => isSameVersion(part.version, standIn))
      : coversVersion(version, standIn),
  );
  if (isStandIn)
    return `the server no longer has the value of ${key} that ${node} read. Today’s value stands in.`;
  if (!isSameVersion(version, now.version)) return `${node} read a different version of ${key}.`;
  return isSame ? undefined : `${node} read a different value of ${key}.`;
}

function endDifference(
  then: Of<'function.finished'>,
  now: Of<'function.finished'>,
): string | undefined {
  if (then.status !== now.status)
    return now.error === undefined
      ? `${now.node} did not fail.`
      : `${now.node} failed: ${now.error.message}`;
  return (then.result ?? now.result) === now.result
    ? undefined
    : `${now.node} returned a different result. ${CHANCE}`;
}

function differenceOf(then: EventRecord, now: EventRecord, unknown: Unknown): string | undefined {
  if (then.kind === 'cache.read' && now.kind === then.kind)
    return readDifference(then, now, unknown);
  if (then.kind === 'function.finished' && now.kind === then.kind) return endDifference(then, now);
  if (then.kind === 'cache.write' && now.kind === then.kind && then.operation !== now.operation)
    return `${now.node} made a ${now.operation} of ${now.key} instead of a ${then.operation}. ${CHANCE}`;
  // The event of a merge also shows the worker's earlier merges, which the replay does not have.
  if (then.kind === 'cache.write' && now.kind === then.kind && then.operation === 'put')
    return isSameValue(then, now)
      ? undefined
      : `${now.node} wrote a different value to ${now.key}. ${CHANCE}`;
  if (then.kind === 'keys.listed' && now.kind === then.kind)
    return then.count === now.count && then.keys.every((key, at) => key === now.keys[at])
      ? undefined
      : `${now.node} listed different keys. The history does not keep all keys of that time.`;
  if (then.kind === 'keys.queried' && now.kind === then.kind)
    return then.count === now.count && then.keys.every((key, at) => key === now.keys[at])
      ? undefined
      : `${now.node} ${now.isCount === true ? 'counted' : 'found'} different keys. The ` +
          'history does not keep all keys of that time.';
  if (then.kind === 'fetch.finished' && now.kind === then.kind && then.status !== now.status)
    return `the server no longer has the response that ${now.node} got to ${then.method} ${then.url}.`;
  if (then.kind === 'invocation.finished' && now.kind === then.kind && then.status !== now.status)
    return `the run ${now.status}. ${(now.error ?? then.error)?.detail ?? ''}`;
  return undefined;
}

function unpairedReason(record: EventRecord, isMissing: boolean): string | undefined {
  switch (record.kind) {
    case 'cache.read':
      return `${record.node} ${isMissing ? 'did not read' : 'also read'} ${record.key}.`;
    case 'cache.write':
      return `${record.node} ${isMissing ? 'did not write' : 'also wrote'} ${record.key}.`;
    case 'fetch.finished':
      return isMissing
        ? `${record.node} did not get the response to ${record.method} ${record.url}.`
        : `${record.node} also sent ${record.method} ${record.url}.`;
    case 'function.finished':
      return isMissing ? `${record.node} did not end.` : undefined;
    case 'invocation.started':
      return `the run ${isMissing ? 'did not start' : 'started'} again.`;
    default:
      return undefined;
  }
}

export function compareReplay(
  { moments }: Timeline,
  played: PlayResult,
  unknown: Unknown,
): Comparison {
  const recorded = byIdentity(
    moments
      .filter(({ isOwn, record }) => isOwn || !isCallEvent(record))
      .map(({ record }) => record),
  );
  const replayed = byIdentity(played.records);
  const stepOf = ({ seq }: EventRecord): number =>
    played.steps.findLastIndex(({ recordsFrom }) => recordsFrom < seq) + 1;
  const found: Divergence[] = [];
  const steps = new Map<number, number>();
  let sameReads = 0;
  for (const [identity, now] of replayed) {
    const then = recorded.get(identity);
    const reason =
      then === undefined ? unpairedReason(now, false) : differenceOf(then, now, unknown);
    if (reason !== undefined)
      found.push({ step: stepOf(now), reason, key: 'key' in now ? now.key : undefined });
    if (then !== undefined) steps.set(then.seq, stepOf(now));
    if (
      then?.kind === 'cache.read' &&
      now.kind === then.kind &&
      isSameVersion(then.version, now.version)
    )
      sameReads += 1;
  }
  let reached = 0;
  for (const missing of recorded.values()) {
    const step = steps.get(missing.seq);
    if (isCallEvent(missing)) reached = Math.max(reached, step ?? 0);
    const reason = step === undefined ? unpairedReason(missing, true) : undefined;
    if (reason !== undefined)
      found.push({ step: Math.min(reached + 1, played.steps.length), reason, missing });
  }
  const reads = [...recorded.values()].filter(({ kind }) => kind === 'cache.read').length;
  return { reads, sameReads, steps, divergence: found.toSorted((a, b) => a.step - b.step)[0] };
}
