/** Finds the steps at which two plays of one schedule differ. Pure. */
import type { EventRecord } from '@stormglass/contract';
import {
  isKeptAttempt,
  type LabAccess,
  type LabKey,
  type LabStep,
  type PlayResult,
} from '@stormglass/contract/lab';
import { canonicalJson } from '@stormglass/core';
import { isRead } from '../play/cells.ts';

export type Both<T> = readonly [left: T, right: T];

export const mapBoth = <T, U>([left, right]: Both<T>, map: (one: T, side: 0 | 1) => U): Both<U> => [
  map(left, 0),
  map(right, 1),
];

/** One step of one play. */
export interface StepFacts extends LabStep {
  readonly accesses: readonly LabAccess[];
  readonly records: readonly EventRecord[];
  /** The keys that reach their final state in storage at this step. */
  readonly stored: readonly LabKey[];
  /** Set if a node of a run's last attempt returns at this step. */
  readonly returned: { readonly value: unknown } | undefined;
}

/** Compare opens at the first difference of the lowest rank. */
const ranks = {
  value: 0,
  restart: 0,
  failure: 0,
  siblings: 1,
  stored: 1,
  access: 1,
  outcome: 2,
  result: 2,
  absence: 3,
};

export interface Difference {
  /** Counted from 1. */
  readonly step: number;
  readonly kind: keyof typeof ranks;
  readonly key?: string | undefined;
  readonly accesses?: Both<LabAccess | undefined>;
}

function returnedIn(
  records: readonly EventRecord[],
  runs: PlayResult['runs'],
): StepFacts['returned'] {
  const end = records.findLast((record) => record.kind === 'function.finished');
  const run = runs.find(
    (candidate) => candidate.name === end?.invocation && isKeptAttempt(candidate, end),
  );
  return run === undefined || end?.status !== 'succeeded'
    ? undefined
    : { value: run.results[end.node ?? ''] };
}

export function factsOf({ steps, accesses, records, keys, runs }: PlayResult): StepFacts[] {
  const byStep = Map.groupBy(accesses, ({ step }) => step);
  const lastMerges = new Map(
    records
      .filter((record) => record.kind === 'storage.merged')
      .map((record) => [record.key, record.seq]),
  );
  const storedBySeq = new Map(keys.map((key) => [lastMerges.get(key.key), key]));
  return steps.map((step, at) => {
    const own = records.slice(step.recordsFrom, step.recordsTo);
    const stored = own.flatMap(({ seq }) => storedBySeq.get(seq) ?? []);
    return {
      ...step,
      accesses: byStep.get(at + 1) ?? [],
      records: own,
      stored,
      returned: returnedIn(own, runs),
    };
  });
}

export const restartOf = ({ records }: StepFacts) =>
  records
    .filter((record) => record.kind === 'invocation.started')
    .findLast(({ attempt }) => attempt > 1);

export const failureOf = ({ records }: StepFacts) =>
  records
    .filter((record) => record.kind === 'invocation.finished')
    .find(({ error }) => error !== undefined)?.error;

export function readRecordOf({ records }: StepFacts, access: LabAccess | undefined) {
  const record = records[(access?.seq ?? 0) - (records[0]?.seq ?? 1)];
  return record?.kind === 'cache.read' ? record : undefined;
}

const differ = <T>(both: Both<T>, aspect: (one: T, side: 0 | 1) => unknown): boolean =>
  canonicalJson(aspect(both[0], 0)) !== canonicalJson(aspect(both[1], 1));

function accessDifference(
  facts: Both<StepFacts>,
  [left, right]: Both<LabAccess | undefined>,
): Difference['kind'] | undefined {
  if (left === undefined || right === undefined) return 'access';
  const both = [left, right] as const;
  if (differ(both, ({ key, operation }) => [key, operation])) return 'access';
  if (differ(both, (one) => (one.operation === 'all' ? one.siblings : one.value)))
    return isRead(left) ? 'value' : 'access';
  if (differ(both, ({ siblings }) => siblings)) return 'siblings';
  return differ(both, (one, side) => readRecordOf(facts[side], one)?.outcome)
    ? 'outcome'
    : undefined;
}

function* differencesAt(step: number, facts: Both<StepFacts>): Generator<Difference> {
  const [left, right] = facts;
  if (differ(facts, (one) => restartOf(one) === undefined)) yield { step, kind: 'restart' };
  if (differ(facts, ({ status }) => status === 'skipped')) {
    yield { step, kind: 'absence' };
    return;
  }
  for (let at = 0; at < Math.max(left.accesses.length, right.accesses.length); at += 1) {
    const accesses = mapBoth(facts, (one) => one.accesses[at]);
    const kind = accessDifference(facts, accesses);
    if (kind !== undefined) yield { step, kind, accesses, key: (accesses[1] ?? accesses[0])?.key };
  }
  if (differ(facts, (one) => failureOf(one)?.type)) yield { step, kind: 'failure' };
  if (
    facts.every(({ returned }) => returned !== undefined) &&
    differ(facts, ({ returned }) => returned)
  )
    yield { step, kind: 'result' };
  for (const stored of left.stored) {
    const other = right.stored.find(({ key }) => key === stored.key);
    if (other !== undefined && differ([stored, other], ({ siblings }) => siblings))
      yield { step, kind: 'stored', key: stored.key };
  }
}

export const mainDifference = (differences: readonly Difference[]): Difference | undefined =>
  differences.toSorted((a, b) => ranks[a.kind] - ranks[b.kind])[0];

/** Whether the levels disagree on data or on the fate of a run. A result only follows from those. */
export const isSubstantial = ({ kind }: Difference): boolean => ranks[kind] < ranks.outcome;

/** The key behind a restart. Its event names the key only in a sentence, so the longest match wins. */
function restartKey(facts: Both<StepFacts>, steps: readonly StepFacts[]): string | undefined {
  const cause = facts.map((fact) => restartOf(fact)?.cause).join('');
  return steps
    .flatMap(({ accesses }) => accesses.map(({ key }) => key))
    .filter((key) => cause.includes(` ${key} `))
    .toSorted((a, b) => b.length - a.length)[0];
}

/** The main difference of each step that has one. */
export const differencesOf = ([left, right]: Both<readonly StepFacts[]>): Difference[] =>
  left.flatMap((leftFacts, at) => {
    const facts = [leftFacts, right[at] ?? leftFacts] as const;
    const difference = mainDifference([...differencesAt(at + 1, facts)]);
    return difference?.kind === 'restart'
      ? { ...difference, key: restartKey(facts, left) }
      : (difference ?? []);
  });
