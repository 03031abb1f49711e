import type { DagTraffic, TrafficKey, TrafficVersion } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { type Counted, rateText, shareText } from './figures.ts';
import { basisText, contentionText, headlineOf, silenceText, totalsOf } from './headline.ts';
import { groupsOf, prefixOf, storeText } from './key-versions.ts';
import { callsAlong, nodeFiguresOf } from './node-figures.ts';
import { newestLossOf, noneLostText } from './none-lost.ts';
import { columnOf, costText } from './repair/repair-texts.ts';
import { gapsOf, hitShareOf, linesOf, runsScaleOf } from './series-lines.ts';
import { type Pace, paceAfter } from './steady-verdict.ts';
import { type Watched, watchWhileVisible } from './traffic-watch.ts';

const AT = '2026-11-23T10:00:00.000Z';
const second = (runs: number, more = {}) => ({ at: AT, runs, failed: 0, ...more });
const reserve = {
  id: 'reserve',
  calls: 100,
  callsPerSecond: 11.2,
  errors: 0,
  p95Ms: 14,
  hits: 100,
};
const key = (name: string, more: Partial<TrafficKey> = {}): TrafficKey => ({
  key: name,
  reads: 100,
  readsPerSecond: 18,
  updates: 99,
  lostUpdates: 0,
  caches: [],
  ...more,
});
const trafficWith = (more: Partial<Counted> = {}): Counted => ({
  dag: 'shop',
  seconds: 60,
  runs: 100,
  failed: 0,
  judged: 100,
  untraced: 0,
  series: [second(100)],
  nodes: [reserve],
  edges: [],
  keys: [],
  ...more,
});
const filtersOf = (href = '') => Object.fromEntries(new URLSearchParams(href.split('?')[1]));

function sentenceOf(more: Partial<Counted>): string {
  const { figure, subject, ending } = headlineOf(trafficWith(more));
  return [figure.text, subject?.preposition, subject?.name, ending].filter(Boolean).join(' ');
}

test('the headline names lost updates, else failures, else stale reads, else hits', () => {
  const nodes = [{ ...reserve, errors: 22, stale: 25 }];
  const keys = [key('a'), key('stock', { lostUpdates: 66 })];
  expect(sentenceOf({ keys, failed: 22, nodes })).toBe('66 of 99 updates of stock were lost.');
  expect(sentenceOf({ repeatedRequests: 3, failed: 22 })).toBe(
    '3 of 100 runs had an unaccounted request.',
  );
  expect(sentenceOf({ failed: 22, nodes })).toBe('22 of 100 runs failed at reserve .');
  expect(sentenceOf({ nodes })).toBe('25 reads were stale.');
  expect(sentenceOf({ nodes, judged: 10 })).toBe('About 25 reads were stale.');
  expect(sentenceOf({})).toBe('100 % of the reads hit a cache.');
  expect(sentenceOf({ runs: 0, judged: 0 })).toBe('No runs in the last minute.');
});

test('lost updates are in the headline even if their key is not listed, and a sample says so', () => {
  const node = { ...reserve, lostUpdates: [{ key: 'stock', updates: 4 }] };
  expect(sentenceOf({ nodes: [node, node], keys: [key('a')] })).toBe(
    '8 updates of stock were lost.',
  );
  const sampled = { judged: 10, nodes: [node], keys: [key('stock', { lostUpdates: 4 })] };
  expect(sentenceOf(sampled)).toBe('About 4 of 99 updates of stock were lost.');
  expect(nodeFiguresOf(trafficWith(sampled), 'reserve')).toMatchObject({
    lost: { text: '≈4 lost' },
  });
});

test('no update is said to be lost only if there were updates and every run was judged', () => {
  const keys = [key('stock')];
  expect(noneLostText(trafficWith({ keys }))).toBe('No update was lost.');
  const doubts: Partial<DagTraffic>[] = [
    { judged: 10 },
    { untraced: 1 },
    { keys: [key('stock', { updates: 0 })] },
    { keys: [key('stock', { incomplete: true })] },
    { keys: [key('stock', { lostUpdates: 1 })] },
    { nodes: [{ ...reserve, lostUpdates: [{ key: 'unlisted', updates: 1 }] }] },
  ];
  for (const doubt of doubts) expect(noneLostText(trafficWith({ keys, ...doubt }))).toBeUndefined();
});

test('failures that are all retried or dismissed raise no alarm', () => {
  const headline = (settled: number) => headlineOf(trafficWith({ failed: 21, settled }));
  expect(headline(20)).toMatchObject({ tone: 'danger', note: expect.stringContaining('20 of') });
  expect(headline(21)).toMatchObject({ tone: 'calm', note: expect.stringContaining('all of') });
});

test('the settled runs after the newest loss are counted, and a newer loss starts the count again', () => {
  const lostBy = (run: string) => [key('stock', { lostUpdates: 3, lostUpdateRun: run })];
  const loss = newestLossOf(trafficWith({ keys: lostBy('i7') }), 'stock', undefined);
  const series = [
    second(50),
    second(30, { at: '2026-11-23T10:00:01.000Z' }),
    second(20, { at: '2026-11-23T10:00:02.000Z', provisional: true }),
  ];
  const textAfter = (run: string) => {
    const traffic = trafficWith({ keys: lostBy(run), series });
    return noneLostText(traffic, newestLossOf(traffic, 'stock', loss));
  };
  expect(textAfter('i7')).toBe('Since then, 30 runs lost none.');
  expect(textAfter('i8')).toBeUndefined();
});

test('a store that does not answer is not said to lack the key', () => {
  expect(storeText(key('a', { silentStore: true }))).toBe('no answer');
  expect(storeText(key('b'))).toBe('no value');
});

test('the headline names each level of the runs that it counts', () => {
  const keys = [key('stock', { lostUpdates: 4 })];
  const levels = (['serializable', 'lww'] as const).map((consistency) => ({
    consistency,
    runs: 50,
  }));
  expect(sentenceOf({ keys, levels })).toBe(
    '4 of 99 updates of stock were lost at Serializable and Last writer wins.',
  );
  expect(totalsOf(trafficWith({ levels: levels.slice(0, 1) }))[0]?.text).toBe(
    '100 runs at Serializable',
  );
});

test('restarts and lock waits are counted, and the contended key is named', () => {
  const contention = { key: 'stock', lockWaits: 30 };
  const textsOf = (more: Partial<Counted>) => totalsOf(trafficWith(more)).map(({ text }) => text);
  expect(textsOf({ restarted: 0 })).toEqual(['100 runs', 'none failed']);
  expect(textsOf({ restarted: 8, contention }).slice(2)).toEqual(['8 restarted', '30 lock waits']);
  expect(contentionText(trafficWith())).toBeUndefined();
  expect(contentionText(trafficWith({ contention }))).toBe('Runs compete for "stock".');
  expect(
    contentionText(trafficWith({ contention: { ...contention, isOnlyRead: true } })),
  ).toContain('cloud.get("stock", { shared: true })');
});

const JUDGED: Partial<Counted> = {
  of: 'draft',
  levels: [{ consistency: 'causal', runs: 100 }],
  keys: [key('stock', { overlapping: 60 })],
};

test('the verdict is about the key that lost updates, whatever else the draft changes', () => {
  const visits = key('visits', { overlapping: 60 });
  const other = trafficWith({ ...JUDGED, keys: [visits, key('stock', { updates: 0 })] });
  expect(headlineOf(other, 'stock')).toMatchObject({
    tone: 'calm',
    note: 'No update of stock was seen, so that proves nothing about it.',
  });
  expect(columnOf(other, 'stock')[0]).toEqual({ text: 'no updates of this key' });
  const sold = key('sold', { updates: 0, merges: 50, overlapping: 9 });
  for (const keys of [[sold], [visits, sold], [visits, sold, key('stock')]]) {
    expect(headlineOf({ ...other, keys }, 'stock').tone).toBe('calm');
    expect(columnOf({ ...other, keys }, 'stock')[0]?.tone).toBeUndefined();
  }
  expect(headlineOf({ ...other, keys: [{ ...sold, key: 'stock' }] }, 'stock').tone).toBe('success');
});

/** A frame a second: `+` all judged, `-` one run is not yet, `.` the traffic pauses, `x` a loss. */
function tonesOf(frames: string): string {
  let pace: Pace | undefined;
  return Array.from(frames, (frame, index) => {
    const at = new Date(Date.parse(AT) + index * 1_000).toISOString();
    const traffic = trafficWith({
      ...JUDGED,
      judged: frame === '-' ? 99 : 100,
      series: [second(frame === '.' ? 0 : 9, { at })],
      ...(frame === 'x' && { keys: [key('stock', { lostUpdates: 1 })] }),
    });
    pace = paceAfter(pace, traffic);
    const { tone } = headlineOf({ ...traffic, isBehind: pace.heldUntilMs !== undefined }, 'stock');
    return { success: 'G', danger: 'R', calm: '_', warning: '?' }[tone];
  }).join('');
}

test.each([
  ['--++', '__GG'],
  ['++-+-++-+-+.', 'GG_________G'],
  ['+-++++++-++++++++++', 'G_____GG__________G'],
  ['+-+x', 'G__R'],
])('a green that is withdrawn returns only when judging keeps up: %s', (frames, tones) => {
  expect(tonesOf(frames)).toBe(tones);
});

test('a sample or an untraced run is not taken for a delay', () => {
  const pace = paceAfter(undefined, trafficWith());
  for (const gap of [{ judged: 10 }, { judged: 99, untraced: 1 }])
    expect(paceAfter(pace, trafficWith({ ...gap, series: [second(9)] }))).not.toHaveProperty(
      'heldUntilMs',
    );
});

test('the headline is green after overlapping runs that were all judged', () => {
  expect(headlineOf(trafficWith(JUDGED)).tone).toBe('success');
  expect(sentenceOf(JUDGED)).toBe(
    'None of 99 updates of stock was lost with the draft, at Causal.',
  );
  const keys = [key('sold', { updates: 0, merges: 7, overlapping: 3 })];
  expect(sentenceOf({ ...JUDGED, keys })).toMatch(/^None of 7 merges of sold was lost/u);
  expect(columnOf(trafficWith({ ...JUDGED, restarted: 41, p95Ms: 71 }), 'stock')).toMatchObject([
    { text: '0 of 99', tone: 'success' },
    ...['41 of 100', '0', '71 ms', 'Causal'].map((text) => ({ text })),
  ]);
});

test.each<[string, Partial<Counted>]>([
  ['no run overlapped', { keys: [key('stock')] }],
  ['nothing was updated', { keys: [key('stock', { updates: 0 })] }],
  ['a run failed', { failed: 1 }],
  ['a run is not judged yet', { judged: 99 }],
  ['a run is untraced', { judged: 99, untraced: 1 }],
  ['a trace is cut short', { truncated: 1 }],
  ['a machine is silent', { silentMachines: ['m2'] }],
  ['a machine was silent', { series: [second(100, { incomplete: true })] }],
  ['the search ended early', { keys: [key('stock', { overlapping: 60, incomplete: true })] }],
  ['another key lost one', { nodes: [{ ...reserve, lostUpdates: [{ key: 'b', updates: 1 }] }] }],
])('nothing is green if %s', (_name, doubt) => {
  const traffic = trafficWith({ ...JUDGED, ...doubt });
  expect(headlineOf(traffic, 'stock').tone).not.toBe('success');
  expect(columnOf(traffic, 'stock')[0]?.tone).not.toBe('success');
});

test('no request is said to be unrepeated unless every run was seen to send none', () => {
  const tried = { runs: 9, judged: 9, restarted: 2, requests: 0 };
  expect(costText(tried)).toContain('none went out twice');
  expect(costText({ ...tried, judged: 8 })).not.toContain('twice');
  expect(costText({ ...tried, requests: 11 })).toContain(
    '11 requests, and some may have gone out twice',
  );
});

test('versions are grouped by the order of their vectors', () => {
  const groups = (...vectors: [a: number, b: number][]) =>
    groupsOf(
      vectors.map(([a, b]): TrafficVersion => ({ version: { a, b }, stored: false, caches: [] })),
    ).map(
      ({ order, versions }) =>
        `${order} ${versions.map(({ version }) => `${version['a']}${version['b']}`).join(' ')}`,
    );
  expect(groups([1, 0], [2, 0], [1, 1])).toEqual(['ordered 10', 'concurrent 20 11']);
  expect(groups([1, 0], [1, 1], [2, 1])).toEqual(['ordered 10 11 21']);
  expect(groups([1, 0], [0, 1], [2, 1])).toEqual(['concurrent 10 01', 'ordered 21']);
  expect(groups([1, 0], [0, 1], [2, 0])).toEqual(['ordered 10', 'concurrent 01 20']);
});

test('lost updates are a lower bound after an incomplete search, and open their runs and story', () => {
  const keys = [key('stock', { lostUpdates: 3, incomplete: true, lostUpdateRun: 'i7' })];
  const { figure, why } = headlineOf(trafficWith({ keys }));
  expect(figure.text).toBe('At least 3 of 99 updates');
  expect(filtersOf(figure.href)).toEqual({
    dag: 'shop',
    from: AT,
    'lost-update': 'true',
    wrote: 'stock',
  });
  expect(why).toMatch(/^\/runs\/i7\/why\?key=stock/u);
});

test.each([
  [{}, 'Every run is counted'],
  [{ judged: 10 }, 'Estimated from 1 run in 10'],
  [{ judged: 80 }, 'Estimated from 80 % of the runs'],
  [{ judged: 60, untraced: 40 }, 'Nodes and keys: 40 untraced runs left out'],
  [{ judged: 6, untraced: 40 }, 'Estimated from 1 run in 10; 40 untraced runs left out'],
  [{ judged: 0, untraced: 100 }, 'No run is traced: nodes and keys are unknown'],
  [{ truncated: 2 }, '2 traces cut short: there were more reads'],
])('the page says what it counted: %o', (more, text) => {
  expect(basisText(trafficWith(more))).toBe(text);
});

test('the totals stay exact in a sample', () => {
  const totals = totalsOf(trafficWith({ runs: 12_345, failed: 7, p95Ms: 38.2, judged: 1_000 }));
  expect(totals.map(({ text }) => text)).toEqual(['12,345 runs', '7 failed', 'p95 38 ms']);
  expect(filtersOf(totals[1]?.href)).toMatchObject({ status: 'failed' });
});

test("a node's figures each open that node's runs", () => {
  const nodes = [{ ...reserve, errors: 22, hits: 70, misses: 5, stale: 25 }];
  const figures = nodeFiguresOf(trafficWith({ nodes }), 'reserve');
  if (figures.status !== 'called') throw new Error(figures.text);
  const { rate, errors, hits, stale, bar } = figures;
  expect([rate, errors, hits, stale].map((one) => one?.text)).toEqual([
    '11',
    '22 errors',
    '70 % hits',
    '25 stale',
  ]);
  expect([errors, ...bar].map((one) => filtersOf(one?.href))).toMatchObject(
    ['error', 'hit', 'miss', 'stale'].map((nodeHad) => ({ node: 'reserve', nodeHad })),
  );
});

test('a sample claims neither exact counts nor the absence of errors', () => {
  const sampled = (errors: number) =>
    nodeFiguresOf(trafficWith({ judged: 10, nodes: [{ ...reserve, errors }] }), 'reserve');
  expect(sampled(1_234)).toMatchObject({
    rate: { text: '≈11' },
    errors: { text: 'about 1,200 errors' },
  });
  expect(sampled(0)).toMatchObject({ errors: undefined });
});

test('untraced runs are unknown, never zero', () => {
  const untraced = { judged: 0, untraced: 100, nodes: [{ id: 'reserve' }] };
  expect(nodeFiguresOf(trafficWith(untraced), 'reserve').status).toBe('unknown');
  expect(sentenceOf(untraced)).toBe('100 runs ended, and none failed. Reads are unknown.');
  const lately = { judged: 50, untraced: 50, nodes: [{ ...reserve, callsPerSecond: 0 }] };
  expect(nodeFiguresOf(trafficWith(lately), 'reserve')).toMatchObject({ rate: { text: '?' } });
  const stopped = trafficWith({ ...lately, series: [second(0)] });
  expect(nodeFiguresOf(stopped, 'reserve')).toMatchObject({ rate: { text: '0' } });
});

test('rates are short, and a share rounds neither to none nor to all', () => {
  expect([0.2, 9.96, 999.6, 1_240].map(rateText)).toEqual(['0.2', '10', '1k', '1.2k']);
  expect([0, 1, 999, 1_000].map((part) => shareText(part, 1_000))).toEqual([
    '0 %',
    '<1 %',
    '99 %',
    '100 %',
  ]);
});

test('a branch has its own calls, and another edge those between its nodes', () => {
  const branches = [{ index: 1, calls: 0 }];
  const traffic = trafficWith({ edges: [{ from: 'a', to: 'b', calls: 7, branches }] });
  expect([0, 1].map((at) => callsAlong(traffic, { from: 'a', to: 'b' }, at).calls)).toEqual([7, 0]);
});

test('refused calls are in the headline and the totals, also without any run', () => {
  expect(sentenceOf({ refused: 41 })).toBe('41 of 141 calls were refused.');
  expect(sentenceOf({ runs: 0, refused: 1 })).toBe('1 of 1 call was refused.');
  const totals = totalsOf(trafficWith({ failed: 1, refused: 41 })).map(({ text }) => text);
  expect(totals).toEqual(['100 runs', '1 failed', '41 calls refused']);
  expect(runsScaleOf([second(3, { refused: 41 })])).toBe(50);
});

test('the headline counts the other keys that lost updates, and p95 links to the time of work', () => {
  const keys = [key('a', { lostUpdates: 9 }), key('b', { lostUpdates: 1 })];
  expect(sentenceOf({ keys })).toBe(
    '9 of 99 updates of a were lost. 1 other key lost updates too.',
  );
  const p95 = totalsOf(trafficWith({ p95Ms: 100 })).at(-1);
  expect(filtersOf(p95?.href)).toMatchObject({ minWorkMs: '90' });
});

test('a prefix is left out only if all keys have it, and none becomes empty', () => {
  const lists = [['a:b:1', 'a:c'], ['a:1', 'b:1'], ['a:1', 'a:'], ['a:1']];
  expect(lists.map((names) => prefixOf(names.map((name) => key(name))))).toEqual([
    'a:',
    '',
    '',
    '',
  ]);
});

test('a silent machine is named and leaves a gap, and provisional seconds continue the line', () => {
  const series = [
    second(1, { misses: 1 }),
    second(1, { hits: 1, incomplete: true }),
    second(1, { hits: 1, incomplete: true }),
    second(1, { hits: 1, misses: 1 }),
    second(23, { hits: 1, provisional: true }),
  ];
  expect(linesOf(series, hitShareOf)).toEqual({
    settled: 'M0 1L0 1M0.75 0.5L0.75 0.5',
    provisional: 'M0.75 0.5L1 0',
    area: 'M0 1L0 1V1ZM0.75 1L0.75 0.5L1 0V1Z',
  });
  expect(gapsOf(series)).toEqual([{ from: 0.125, to: 0.625 }]);
  expect(runsScaleOf(series)).toBe(50);
  expect(silenceText(trafficWith({ silentMachines: ['m2'] }))).toMatch(/^Machine m2 is silent/u);
});

test('only a visible page watches, and events pause until the page is left', () => {
  const calls: string[] = [];
  const changes: Watched[] = [];
  const page = Object.assign(new EventTarget(), { hidden: true });
  const setHidden = (hidden: boolean) =>
    Object.assign(page, { hidden }).dispatchEvent(new Event('visibilitychange'));
  const begin = (name: string) => {
    calls.push(name);
    return () => void calls.push(`end ${name}`);
  };
  const leave = watchWhileVisible(
    {
      pauseEvents: () => begin('pause'),
      watchTraffic: (_subject, listener) => {
        listener({ traffic: trafficWith() });
        return begin('watch');
      },
    },
    { dag: 'shop', seconds: 60 },
    page,
    (change) => changes.push(change),
  );
  for (const hidden of [false, true, false]) setHidden(hidden);
  leave();
  setHidden(false);
  expect(calls).toEqual(['pause', 'watch', 'end watch', 'watch', 'end watch', 'end pause']);
  expect(changes.map(({ traffic }) => traffic?.dag)).toEqual(['shop', 'shop']);
});
