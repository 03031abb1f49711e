/** Finds the step at which the Lab's replay of a run first departs from the recording, and says how. */
import {
  type ComparedRow,
  compareRuns,
  coversVersion,
  type EventRecord,
  factsOfTrace,
  type RecordOf,
  type RunFacts,
  type Timeline,
  type VersionVector,
} from '@stormglass/contract';
import type { PlayResult } from '@stormglass/contract/lab';
import { replacePlaceholders } from '@stormglass/core';
import type { Comparison, Divergence } from '../replay-report.ts';
import { isSameVersion } from './key-past.ts';

/** Key → the versions whose values are not known. */
type Unknown = ReadonlyMap<string, readonly VersionVector[]>;

const CHANCE = 'It may depend on the time, on chance or on earlier calls.';

function factsOfAttempt(records: readonly EventRecord[], attempt: number): RunFacts {
  const run = factsOfTrace(records.filter((one) => 'attempt' in one && one.attempt === attempt));
  // A placeholder has another tag in the Lab.
  const facts = run.facts.map((fact) => ({
    ...fact,
    name: fact.name && replacePlaceholders(fact.name, (_, name) => name),
  }));
  return { ...run, facts };
}

/** Names the events that are no part of a comparison, but at which the Lab can open. */
function nameOutsideCalls(record: EventRecord): string | undefined {
  if (record.kind === 'cache.update')
    return JSON.stringify([record.key, record.worker, record.version]);
  if (record.kind === 'storage.merged') return JSON.stringify([record.key, record.after]);
  return record.kind === 'invocation.finished' ? record.kind : undefined;
}

function readReason(
  then: RecordOf<'cache.read'>,
  row: ComparedRow,
  now: RecordOf<'cache.read'>,
  unknown: Unknown,
) {
  const { node, key, version, values = [] } = then;
  const isSame =
    row.fields.length === 0 && then.bytes === now.bytes && then.siblings === now.siblings;
  const isStandIn = unknown
    .get(key)
    ?.some((standIn) =>
      isSame
        ? [then, ...values].some((part) => isSameVersion(part.version, standIn))
        : coversVersion(version, standIn),
    );
  if (isStandIn === true)
    return `the server no longer has the value of ${key} that ${node} read. Today’s value stands in.`;
  if (!isSameVersion(version, now.version)) return `${node} read a different version of ${key}.`;
  return isSame ? undefined : `${node} read a different value of ${key}.`;
}

/** Code and inputs are left out, since they differ only after something else has. */
function reasonOf(
  { node, kind, a, b, fields }: ComparedRow,
  now: EventRecord | undefined,
): string | undefined {
  const { name, operation } = a ?? b ?? {};
  const ofKind = (reasons: Partial<Record<typeof kind, string | undefined>>) => reasons[kind];
  if (a === undefined || b === undefined)
    return ofKind({
      read: `${node} ${a ? 'did not read' : 'also read'} ${name}.`,
      write: `${node} ${a ? 'did not write' : 'also wrote'} ${name}.`,
      response: `${node} ${a ? 'did not get the response to' : 'also sent'} ${operation} ${name}.`,
      result: a && `${node} did not end.`,
    });
  if (fields.length === 0) return undefined;
  if (kind === 'result' && a.operation !== b.operation)
    return now?.kind === 'function.finished' && now.error
      ? `${node} failed: ${now.error.message}`
      : `${node} did not fail.`;
  // A server with `PREVIEWS=off` has no results, and the Lab's own errors have other messages.
  if (kind === 'result' && (a.preview === undefined || operation === 'failed')) return undefined;
  return ofKind({
    result: `${node} returned a different result. ${CHANCE}`,
    write: `${node} wrote a different value to ${name}. ${CHANCE}`,
    query: `${node} found different keys. The history does not keep all keys of that time.`,
    response: fields.some(({ path }) => path === '$status')
      ? `the server no longer has the response that ${node} got to ${operation} ${name}.`
      : undefined,
  });
}

export function compareReplay(
  timeline: Timeline,
  played: PlayResult,
  unknown: Unknown,
): Comparison {
  const { ownRecords, moments, bySeq } = timeline;
  const replayed = new Map(played.records.map((record) => [record.seq, record]));
  const stepOf = (seq: number): number =>
    played.steps.findLastIndex(({ recordsFrom }) => recordsFrom < seq) + 1;
  const [attempts = 0, playedAttempts = 0] = [ownRecords, played.records].map(
    (records) => records.filter(({ kind }) => kind === 'invocation.started').length,
  );
  const found: Divergence[] = [];
  const steps = new Map<number, number>();
  let [sameReads, reached] = [0, 0];
  const nextStep = (): number => Math.min(reached + 1, played.steps.length);
  for (let attempt = 1; attempt <= Math.min(attempts, playedAttempts); attempt += 1) {
    const [a, b] = [factsOfAttempt(ownRecords, attempt), factsOfAttempt(played.records, attempt)];
    for (const row of compareRuns(a, b, false).rows) {
      const [then, now] = [bySeq.get(row.a?.seq ?? -1)?.record, replayed.get(row.b?.seq ?? -1)];
      const areReads = then?.kind === 'cache.read' && now?.kind === 'cache.read';
      const reason = areReads ? readReason(then, row, now, unknown) : reasonOf(row, now);
      const step = now === undefined ? nextStep() : stepOf(now.seq);
      const key = now && 'key' in now ? now.key : undefined;
      if (reason !== undefined)
        found.push({ step, reason, key, ...(!now && then && { missing: then }) });
      if (then === undefined || now === undefined) continue;
      steps.set(then.seq, step);
      reached = Math.max(reached, step);
      if (areReads && isSameVersion(then.version, now.version)) sameReads += 1;
    }
  }
  if (attempts !== playedAttempts) {
    const reason = `the run ${attempts > playedAttempts ? 'did not start' : 'started'} again.`;
    found.push({ step: nextStep(), reason });
  }
  const outside = new Map(played.records.toReversed().map((one) => [nameOutsideCalls(one), one]));
  outside.delete(undefined);
  for (const { record: then, isOwn } of moments) {
    const now = outside.get(nameOutsideCalls(then));
    if (now === undefined || (then.kind === 'invocation.finished' && !isOwn)) continue;
    steps.set(then.seq, stepOf(now.seq));
    if (
      then.kind === 'invocation.finished' &&
      now.kind === then.kind &&
      then.status !== now.status
    ) {
      const reason = `the run ${now.status}. ${(now.error ?? then.error)?.detail ?? ''}`;
      found.push({ step: stepOf(now.seq), reason });
    }
  }
  const reads = ownRecords.filter(({ kind }) => kind === 'cache.read').length;
  return { reads, sameReads, steps, divergence: found.toSorted((x, y) => x.step - y.step)[0] };
}
