/**
 * Finds the first occurrence of each anomaly that the offered rules forbid (docs/studio/lab.md#rules).
 */
import { compareVersions, coversVersion, type VersionVector } from '@stormglass/contract';
import { MAIN_RUN, type Witness } from '@stormglass/contract/lab';
import {
  causalHistory,
  covers,
  hasListed,
  type Operation,
  OUTSIDE,
  reads,
  readsFrom,
  shareSegment,
  statedCauses,
} from './causal-history.ts';
import type { PlayedInterleaving } from './played-interleaving.ts';
import { same } from './same.ts';
import { readSkewOf, writeSkewOf } from './skews.ts';

interface Anomaly {
  readonly key: string;
  readonly step: number;
  readonly witnesses: readonly Witness[];
}

export const nodeLabel = (run: string, node: string): string =>
  run === MAIN_RUN || run === node ? node : run === OUTSIDE ? run : `${run}.${node}`;

const answerIn = ({ value, query }: Operation): unknown =>
  query?.isCount === true ? query.count : value;

function witnessOf(witnessed: Operation): Witness {
  const { run, node, step, operation, key, siblings, query } = witnessed;
  const verb =
    operation === 'list'
      ? query === undefined
        ? 'listed'
        : query.isCount === true
          ? 'counted'
          : 'queried'
      : reads(witnessed)
        ? 'read'
        : 'wrote';
  const label = `${nodeLabel(run, node)} ${verb}`;
  const access = { run, node, step, operation, ...(query && { query }) };
  return { label, key, value: siblings.length > 1 ? siblings : answerIn(witnessed), access };
}

/** @param contradicted returns the earlier operations that a read contradicts, if there are any */
function firstRead(
  interleaving: PlayedInterleaving,
  contradicted: (
    read: Operation,
    earlier: readonly Operation[],
  ) => readonly (Operation | undefined)[],
): Anomaly | undefined {
  const history = causalHistory(interleaving);
  for (const [index, read] of history.entries()) {
    const others = reads(read)
      ? contradicted(read, history.slice(0, index)).filter((one) => one !== undefined)
      : [];
    if (others.length > 0)
      return { key: read.key, step: read.step, witnesses: [...others, read].map(witnessOf) };
  }
  return undefined;
}

const wasDeleted = (read: Operation, earlier: readonly Operation[]): boolean =>
  earlier.some(({ key, operation }) => key === read.key && operation === 'delete');

function isOlder(
  read: Operation,
  version: VersionVector | undefined,
  earlier: readonly Operation[],
): boolean {
  if (read.operation === 'list' || version === undefined) return false;
  if (compareVersions(read.version, version) !== 'before') return false;
  // A deleted key may have lost its version.
  return read.siblings.length > 0 || !wasDeleted(read, earlier);
}

const findsNothing = ({ operation, siblings }: Operation): boolean =>
  operation !== 'list' && siblings.length === 0;

const olderRead = (interleaving: PlayedInterleaving) =>
  firstRead(interleaving, (read, earlier) => [
    read.session
      .values()
      .find((earlierAccess) =>
        hasListed(earlierAccess, read.key)
          ? findsNothing(read) && !wasDeleted(read, earlier)
          : earlierAccess.key === read.key && isOlder(read, earlierAccess.version, earlier),
      ),
  ]);

const missedCause = (interleaving: PlayedInterleaving) =>
  firstRead(interleaving, (read, earlier) => {
    const effects = earlier.filter(
      (one) => read.session.has(one) && reads(one) && one.key !== read.key,
    );
    const cause = read.past
      .values()
      .find(
        (earlierAccess) =>
          earlierAccess.key === read.key &&
          isOlder(read, earlierAccess.version, earlier) &&
          effects.some(({ past }) => past.has(earlierAccess)),
      );
    if (cause !== undefined) return [cause, effects.find(({ past }) => past.has(cause))];
    return [
      effects.find((effect) =>
        statedCauses(interleaving.experiment, effect).some((causes) =>
          isOlder(read, causes[read.key], earlier),
        ),
      ),
    ];
  });

const followsOwnWrite = (read: Operation): boolean =>
  read.past.values().some((one) => one.run === read.run && covers(read, one.key) && !reads(one));

const questionOf = ({ operation, key, after, limit, query }: Operation) => {
  if (query === undefined) return operation === 'list' ? [key, after ?? '', limit] : key;
  const { index = '', where, order = 'asc', cursor = '', isCount = false } = query;
  return [key, index, where, order, cursor, isCount, limit];
};

const answerOf = (read: Operation) => (read.operation === 'list' ? answerIn(read) : read.siblings);

const unequalReads = (interleaving: PlayedInterleaving, nodes: 'one' | 'two') =>
  firstRead(interleaving, (read, earlier) => [
    earlier
      .filter((one) => reads(one) && shareSegment(one, read) && one.key === read.key)
      .filter((one) => same(questionOf(one), questionOf(read)))
      .filter((one) => (one.node === read.node) === (nodes === 'one'))
      .find(
        (other) =>
          // Finding a newer value is the purpose of an update.
          read.isValidated !== true &&
          !same(answerOf(other), answerOf(read)) &&
          !followsOwnWrite(other) &&
          !followsOwnWrite(read),
      ),
  ]);

/**
 * A write may replace a put that its session read, or made and did not read back. If the session never read
 * the key, it may replace any put that it knew of or that was already committed.
 */
function mayReplace(later: Operation, put: Operation): boolean {
  const keyReads = [...later.session].filter(
    (one) => reads(one) && one.operation !== 'list' && one.key === put.key,
  );
  if (keyReads.length === 0) return later.past.has(put) || put.committedStep < later.step;
  if (keyReads.some((read) => read.past.has(put) && readsFrom(read, put))) return true;
  return later.session.has(put) && !keyReads.some((read) => read.session.has(put));
}

/** The first concurrent write to be committed that wins over the put. */
function replacerOf(put: Operation, writes: readonly Operation[]): Operation | undefined {
  const rivals = writes
    .filter((write) => write !== put && !put.past.has(write))
    .toSorted((a, b) => a.committedStep - b.committedStep);
  return rivals.find(({ version }) => coversVersion(version, put.version)) ?? rivals.at(-1);
}

function lostWrite(interleaving: PlayedInterleaving): Anomaly | undefined {
  const committed = causalHistory(interleaving).filter(
    (one) => !reads(one) && one.committedStep < Infinity,
  );
  const lost: Anomaly[] = [];
  for (const [key, writes] of Map.groupBy(committed, (one) => one.key)) {
    const stored = interleaving.end.keys.find((candidate) => candidate.key === key);
    // Each put needs a value of its own, since two increments may both have written 1.
    const unclaimed = [...(stored?.siblings ?? [])];
    for (const put of writes.toReversed()) {
      if (put.operation !== 'put' || writes.some((later) => mayReplace(later, put))) continue;
      const index = unclaimed.findIndex((value) => same(value, put.value));
      if (index !== -1) {
        unclaimed.splice(index, 1);
        continue;
      }
      const rival = replacerOf(put, writes);
      const involved = rival === undefined ? [put] : [put, rival];
      const step = Math.max(...involved.map(({ committedStep }) => committedStep));
      const value = interleaving.states[step]?.keys.find(
        (candidate) => candidate.key === key,
      )?.value;
      lost.push({
        key,
        step,
        witnesses: [...involved.map(witnessOf), { label: 'the store', key, value }],
      });
    }
  }
  return lost.toSorted((a, b) => a.step - b.step)[0];
}

/** A skew is there once its reads are made and its writes committed. */
function skewOf(operations: readonly Operation[] | undefined): Anomaly | undefined {
  const last = operations?.at(-1);
  if (operations === undefined || last === undefined) return undefined;
  const step = Math.max(
    ...operations.map((operation) => (reads(operation) ? operation.step : operation.committedStep)),
  );
  return { key: last.key, step, witnesses: operations.map(witnessOf) };
}

export const anomalies = {
  lostWrite,
  olderRead,
  missedCause,
  unequalRead: (interleaving: PlayedInterleaving) => unequalReads(interleaving, 'two'),
  unequalReread: (interleaving: PlayedInterleaving) => unequalReads(interleaving, 'one'),
  writeSkew: (interleaving: PlayedInterleaving) => skewOf(writeSkewOf(causalHistory(interleaving))),
  readSkew: (interleaving: PlayedInterleaving) => skewOf(readSkewOf(causalHistory(interleaving))),
};
