import type { TrafficRow } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { headlineOf, marksOf, unmarkedText, worstFirst } from './health.ts';

const row = (name: string, figures: Partial<TrafficRow> = {}): TrafficRow => ({
  ...{ name, runs: 10, failed: 0, judged: 10, untraced: 0, series: [] },
  ...figures,
});

const headline = (dags: TrafficRow[], functions: TrafficRow[] = [], triggers: TrafficRow[] = []) =>
  headlineOf({ seconds: 1_800, intervalSeconds: 60, from: '', dags, functions, triggers });

test('harm comes before warnings, and those before mere runs', () => {
  const rows = [
    row('idle', { runs: 0 }),
    row('well'),
    row('stale', { stale: 500 }),
    row('failing', { failed: 1 }),
    row('losing', { lostUpdates: 6 }),
  ];
  expect(rows.toSorted(worstFirst)).toEqual(rows.toReversed());
});

test('a mark says when it is an estimate or a bound, and links only to runs that it counts', () => {
  const sampled = row('a', { judged: 1, failed: 2, stale: 30, lostUpdates: 1, incomplete: true });
  expect(marksOf(sampled).map(({ text }) => text)).toEqual([
    'at least 1 lost update',
    '2 failed',
    'about 30 stale reads',
  ]);
  expect(marksOf(row('f', { failed: 1, errors: 4 }))).toEqual([
    { text: '1 failed', tone: 'danger', filter: { status: 'failed' } },
    { text: '3 failed calls', tone: 'warning' },
  ]);
});

test('a failure that was retried or dismissed raises no alarm', () => {
  const tickets = row('tickets', { runs: 41, failed: 21, settled: 20 });
  expect(marksOf(tickets)).toMatchObject([
    { text: '1 failed', tone: 'danger', filter: { retried: false, dismissed: false } },
    { text: '20 settled failures', tone: 'settled' },
  ]);
  expect(headline([tickets]).text).toMatch(/^has 1 failure to settle among 41 runs/u);
  expect(headline([{ ...tickets, settled: 21 }])).toEqual({
    text: '41 runs in the last 30 minutes, and every failure is settled',
  });
});

test("a function's failed calls are settled with their runs", () => {
  expect(marksOf(row('pay', { errors: 9, settledErrors: 6 }))).toEqual([
    { text: '3 failed calls', tone: 'warning' },
    { text: '6 settled failed calls', tone: 'settled' },
  ]);
});

test('a row without marks claims no more than was judged', () => {
  expect(unmarkedText(row('a'))).toBe('none failed or marked');
  for (const figures of [{ judged: 0, untraced: 10 }, { judged: 4 }, { calls: 30 }])
    expect(unmarkedText(row('a', figures))).toBe('none failed');
});

test('write skew and refused requests are marks, and reach the headline', () => {
  const refused = [{ type: 'missing-argument', status: 400, parameter: 'room', requests: 3 }];
  expect(marksOf(row('a', { writeSkews: 2, refused }))).toEqual([
    { text: 'write skew in 2 runs', tone: 'danger', filter: { 'write-skew': true } },
    { text: '3 refused: no value for room', tone: 'warning' },
  ]);
  expect(headline([row('a', { writeSkews: 2 })]).text).toMatch(/^had write skew in 2 of 10 runs/u);
  const repeating = row('a', { repeatedRequests: 2 });
  expect(marksOf(repeating)).toMatchObject([{ filter: { 'repeated-request': true } }]);
  expect(headline([repeating]).text).toMatch(/^had unaccounted requests in 2 of 10 runs/u);
  expect(headline([], [], [row('t', { runs: 0, refused })]).text).toMatch(
    /3 requests were refused$/u,
  );
});

test('the headline names the worst DAG, and a function only for its own runs', () => {
  expect(headline([row('a', { failed: 2 })], [row('f', { errors: 9 })])).toEqual({
    subject: { kind: 'dag', name: 'a' },
    text: 'failed 2 of 10 runs in the last 30 minutes',
  });
  expect(headline([row('a')], [row('f', { lostUpdates: 3 })]).text).toMatch(/^lost 3 updates/u);
  expect(headline([row('a')], [row('f')]).text).toMatch(/^20 runs .* none failed$/u);
});
