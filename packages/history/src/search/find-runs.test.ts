// Every way through the history finds the same runs, and takes the cheaper one.
import type { RunFilter } from '@stormglass/control';
import { REGISTRATION_PACE } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { fillHistory, type PlannedRun } from '../testkit/test-history.ts';
import type { BlockStore } from '../store/block-store.ts';
import { countRuns, findRuns } from './find-runs.ts';
import { latestRuns } from './latest-runs.ts';

type Filter = Partial<RunFilter>;

function allPages(store: BlockStore, filter: Filter, limit = 50): number[] {
  const ordinals: number[] = [];
  for (let before: number | undefined; before !== 0;) {
    const { runs, reached } = findRuns(store, { targets: [], ...filter, before }, limit);
    ordinals.push(...runs.map(({ ordinal }) => ordinal));
    before = reached;
  }
  return ordinals;
}

const ofDag = (id: string): Filter => ({ targets: [{ kind: 'dag', ids: [id] }] });
const pairsOf = <T>(all: readonly T[]) =>
  all.flatMap((a, at) => all.slice(at + 1).map((b) => [a, b] as const));

/** Runs that overlap, whose events come late, and a key that is common only for a while. */
const mixed = Array.from({ length: 300 }, (_, at): PlannedRun => ({
  dag: at % 97 === 5 ? 'rare' : `d${at % 2}`,
  name: `n ${at % 40}`,
  arguments: { group: `g${at % 3}` },
  reads: ['cfg', ...(at % 50 === 5 || (at > 150 && at < 220) ? ['burst'] : [])],
  writes: at % 5 === 0 ? ['out'] : [],
  isStale: at % 7 === 5,
  hasSiblings: at % 4 === 1,
  attempts: at % 11 === 5 ? 2 : 1,
  endsAfter: at % 13 === 5 ? at % 40 : 0,
  readsAfter: at % 17 === 5 ? 3 : 0,
}));

test('each pair of filters finds the runs that meet both, in order, and counts them', () => {
  const store = fillHistory(mixed, 3)();
  const conditions: [Filter, (run: PlannedRun, at: number) => unknown][] = [
    [{ pinned: false }, () => true],
    [{ read: 'burst' }, ({ reads }) => reads.includes('burst')],
    [{ wrote: 'out' }, ({ writes }) => writes?.includes('out')],
    [{ stale: true }, ({ isStale }) => isStale],
    [{ siblings: true }, ({ hasSiblings }) => hasSiblings],
    [{ restarted: true }, ({ attempts }) => attempts === 2],
    [{ argument: 'g2' }, (_, at) => at % 3 === 2],
    [{ name: 'n 5' }, ({ name }) => name === 'n 5'],
    [ofDag('rare'), ({ dag }) => dag === 'rare'],
  ];
  for (const [[a, isA], [b, isB]] of pairsOf(conditions)) {
    const filter = { targets: [], ...a, ...b };
    const expected = mixed.flatMap((run, at) => (isA(run, at) && isB(run, at) ? [at + 1] : []));
    expect(allPages(store, filter, 7), JSON.stringify(filter)).toEqual(expected.toReversed());
    expect(countRuns(store, filter, []).runs).toBe(expected.length);
  }
});

test('a read is stale even if its cache missed the write for a whole lease', () => {
  // A block lasts 100 ms, and has one run.
  const idle = Array.from({ length: 400 }, () => ({ dag: 'd', arguments: {}, reads: [] }));
  const staleFor = REGISTRATION_PACE.leaseMs / 100;
  const late = { dag: 'd', arguments: {}, reads: ['k'], isStale: true, staleFor };
  expect(allPages(fillHistory([...idle, late], 1)(), { stale: true })).toEqual([401]);
});

test('the newest run of a DAG is the one that began last, whenever it ended', () => {
  const plain = { dag: 'other', arguments: {}, reads: [] };
  const runs = [{ ...plain, dag: 'd', endsAfter: 150 }, { ...plain, dag: 'd' }, plain, plain];
  const latest = latestRuns(fillHistory(runs, 1)(), ['d', 'other', 'never']);
  expect(new Map([...latest].map(([dag, { ordinal }]) => [dag, ordinal]))).toEqual(
    new Map([
      ['d', 2],
      ['other', 4],
    ]),
  );
});

/** All runs read `cfg` and write `log`. One run in the middle has everything that is rare. */
const uniform = (length: number) =>
  Array.from({ length }, (_, at): PlannedRun => {
    const common = {
      name: `${at}`,
      dag: 'common',
      arguments: { n: at },
      reads: ['cfg'],
      writes: ['log'],
    };
    const rare = { dag: 'rare', arguments: { n: 'odd' }, reads: ['cfg', 'once'], attempts: 2 };
    const marks = { isStale: true, hasSiblings: true, status: 'failed' };
    return at === length / 2 ? { ...common, ...rare, ...marks } : common;
  });

const [small, large] = [fillHistory(uniform(200), 20), fillHistory(uniform(2_000), 20)];

function workOf(open: typeof small, filter: Filter): number {
  const store = open();
  allPages(store, filter);
  countRuns(store, { targets: [], ...filter }, []);
  return store.work;
}

test.each<Filter>([{ read: 'cfg' }, { read: 'cfg', argument: 'absent' }, { stale: true }])(
  'ten times the runs are about ten times the work for all pages of %j',
  (filter) => {
    expect(workOf(large, filter) / workOf(small, filter)).toBeLessThan(13);
  },
);

test('ten times the runs are no more work for a name', () => {
  expect(allPages(large(), { name: '50' })).toEqual([51]);
  expect(workOf(large, { name: '50' })).toBe(workOf(small, { name: '50' }));
});

test('two filters are at most a few times the work of the cheaper one', () => {
  const filters: Filter[] = [
    { read: 'cfg' },
    { read: 'once' },
    { wrote: 'log' },
    { stale: true },
    { siblings: true },
    { restarted: true },
    { argument: 'odd' },
    { status: ['failed'] },
    ofDag('rare'),
  ];
  const alone = filters.map((filter) => ({ filter, work: workOf(large, filter) }));
  for (const [a, b] of pairsOf(alone)) {
    if (a.filter.read !== undefined && b.filter.read !== undefined) continue;
    const filter = { ...a.filter, ...b.filter };
    const ratio = workOf(large, filter) / Math.min(a.work, b.work);
    // To judge even one read as stale takes the changes of a second, here ten blocks.
    expect.soft(ratio, JSON.stringify(filter)).toBeLessThan(filter.stale ? 8 : 5);
  }
});

test('a run whose id holds no time is found, and keeps the bounds of its block narrow', () => {
  const idOf = (at: number): string => `s${String((at * 7) % 20).padStart(18, '0')}`;
  const runs = Array.from({ length: 40 }, (_, at): PlannedRun => ({
    ...{ dag: 'd', arguments: {}, reads: [] },
    ...(at % 2 === 1 && { id: idOf((at - 1) / 2) }),
  }));
  const store = fillHistory(runs, 4)();
  expect([store.find(idOf(3))?.block, store.find('r000000038')?.block]).toEqual([2, 10]);
  const ids = [idOf(19), 'r000000002'];
  expect(store.known([...ids, `s${'z'.repeat(18)}`])).toEqual(ids);
  expect(store.database.value('SELECT max(max_id) FROM blocks')).toBe('r000000038');
});
