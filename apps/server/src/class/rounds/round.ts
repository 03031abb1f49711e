/**
 * How much of a round each person sees, and what the committed writes say about its taps.
 */
import {
  type CommittedWrite,
  type EventRecord,
  hasRole,
  isUpdate,
  judgeUpdates,
  type PersonDetail,
  type RoundState,
  type Tap,
} from '@stormglass/contract';
import type { Round, TapRecord } from '@stormglass/control';

/** Every phone gets these with each change, and a tap has two vectors. */
const OTHERS_MAX = 2;

const anonymous = ({ person: _person, failures: _failures, ...tap }: TapRecord): Tap => tap;

function summaryOf(record: Round): RoundState {
  const { round, status, dag, key, consistency, repair, stockBefore, stock } = record;
  const counts = { waiting: 0, counted: 0, lost: 0, unjudged: 0, failed: 0 };
  for (const tap of record.taps) counts[tap.status] += 1;
  return { round, status, dag, key, consistency, repair, stockBefore, stock, counts };
}

/** Only Present gets names, for the wall. */
export function roundFor(
  viewer: PersonDetail,
  round: Round,
  nameOf: (person: string) => string | undefined,
): RoundState {
  const mine = round.taps.find(({ person }) => person === viewer.person);
  const others = (mine?.read === undefined ? [] : round.taps)
    .filter((tap) => tap !== mine && tap.read === mine?.read)
    .toSorted(
      (a, b) =>
        Number(b.status === 'counted') - Number(a.status === 'counted') ||
        // Two caches show a race better than one.
        Number(a.worker === mine?.worker) - Number(b.worker === mine?.worker),
    );
  return {
    ...summaryOf(round),
    mine: mine && anonymous(mine),
    code: hasRole(viewer, 'present') ? round.code : undefined,
    otherCount: others.length,
    others: others.slice(0, OTHERS_MAX).map(anonymous),
    taps: hasRole(viewer, 'present')
      ? round.taps.map((tap) => ({ ...anonymous(tap), name: nameOf(tap.person) }))
      : undefined,
  };
}

export const exportRound = (round: Round) => ({
  ...summaryOf(round),
  taps: round.taps.map((tap) => ({ person: tap.person, ...anonymous(tap) })),
});

/** The last read and the last write of the stock in a run's trace. */
export function stockAccessesIn(events: readonly EventRecord[], key: string) {
  return {
    read: events
      .filter((event) => event.kind === 'cache.read')
      .findLast((event) => event.key === key),
    write: events
      .filter((event) => event.kind === 'cache.write')
      .findLast((event) => event.key === key),
  };
}

/** The way that a run took to the stock. */
export function wayOf(events: readonly EventRecord[], key: string): Partial<TapRecord> {
  const { read, write } = stockAccessesIn(events, key);
  const { length } = events.filter(({ kind }) => kind === 'commit.refused');
  return { worker: write?.worker, isHit: read && read.outcome === 'hit', conflicts: length };
}

/** `undefined` for any other JSON text, such as that of an object. */
export function numberIn(text: string | undefined): number | undefined {
  const value = Number(text ?? Number.NaN);
  return Number.isFinite(value) ? value : undefined;
}

/**
 * Gives each tap that has an update among the writes its verdict, by the rule that also marks runs.
 * @param writes those of the stock, in the order of their merges
 */
export function judgeTaps(taps: readonly TapRecord[], writes: readonly CommittedWrite[]): void {
  const { lost } = judgeUpdates(writes);
  const byRun = new Map(writes.filter(isUpdate).map((write) => [write.invocation, write]));
  for (const tap of taps) {
    const write = byRun.get(tap.invocation);
    if (write === undefined) continue;
    tap.status = lost.has(write) ? 'lost' : 'counted';
    tap.read = numberIn(write.read?.preview);
    tap.wrote = numberIn(write.preview);
    tap.readVersion = write.read?.version;
    tap.version = write.version;
  }
}
