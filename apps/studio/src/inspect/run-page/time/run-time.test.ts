import type { EventRecord } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { type RunTime, runTimeOf, type TimeRow } from './run-time.ts';
import { causeOf, timeTitle } from './time-cause.ts';
import { timeScaleOf } from './time-scale.ts';

type Line = readonly [ms: number, kind: string, fields?: object];

function timeOf(lines: readonly Line[], options = {}): RunTime {
  const records = lines.map(([ms, kind, fields], seq) => ({ seq, at: ms * 1e3, kind, ...fields }));
  const time = runTimeOf(records as EventRecord[], options);
  return time ?? expect.unreachable('the run has calls');
}

const call = (node: string, from: number, to: number, ...inside: Line[]): Line[] => [
  [from, 'function.started', { node }],
  ...inside,
  [to, 'function.finished', { node, status: 'succeeded' }],
];

const failedTry = (retry: number, from: number): Line[] => [
  [from, 'function.started', { node: 'pay', retry: retry || undefined }],
  [
    from + 600,
    'fetch.finished',
    { node: 'pay', url: 'https://bank.example/charges', status: 503, durationUs: 590e3 },
  ],
  [from + 600, 'function.finished', { node: 'pay', status: 'failed' }],
];

const outline = (rows: readonly TimeRow[]): string[] =>
  rows.flatMap(({ label, durationUs, children }) => [
    `${label} ${durationUs / 1e3}`,
    ...outline(children).map((line) => `  ${line}`),
  ]);

const titleOf = (time: RunTime) => timeTitle(time, causeOf(time));

const tickets = (waitMs: number): Line[] => [
  [0, 'invocation.started'],
  ...call('hold', 0, 200, ...call('hold[0]', 0, 90), ...call('hold[1]', 100, 200)),
  [200, 'invocation.suspended', { waits: [{ node: 'approve' }] }],
  ...(
    [
      [200, 'invocation.resumed', { node: 'approve', segment: 2 }],
      [200, 'invocation.started', { segment: 2 }],
      [200, 'function.started', { node: 'approve', given: true }],
      [200, 'function.finished', { node: 'approve', status: 'succeeded' }],
      ...failedTry(0, 200),
      [800, 'function.retried', { node: 'pay' }],
      ...failedTry(1, 1_000),
      [1_600, 'invocation.finished', { segment: 2, status: 'failed', durationUs: 1_400e3 }],
    ] satisfies Line[]
  ).map(([ms, ...rest]): Line => [ms + waitMs, ...rest]),
];

test('the three nodes of a For each share one row', () => {
  const lines: Line[] = [
    [0, 'invocation.started'],
    ...call('all-list', 0, 10),
    ...call('all-item', 10, 90, ...call('all-item[0]', 10, 90)),
    ...call('all', 90, 100),
  ];
  const { rows } = timeOf(lines, { boxes: [['all-list', 'all-item', 'all']] });
  expect(outline(rows)).toEqual(['all-item 100', '  [0] 80']);
});

test('queue, items, waits and tries have their rows, and a wait is no work', () => {
  const time = timeOf(tickets(90_000), { queuedUs: 400e3 });
  expect(outline(time.rows)).toEqual([
    'in the queue 400',
    'hold 200',
    '  [0] 90',
    '  [1] 100',
    'approve 90000',
    'pay 1400',
    '  try 1 600',
    '  try 2 600',
  ]);
  expect(time.rows.at(-1)?.children[0]?.bars).toMatchObject([
    { kind: 'call', hasFailed: true },
    { kind: 'request', from: 90_210e3, to: 90_800e3 },
    { kind: 'pause', from: 90_800e3, to: 91_000e3 },
  ]);
  expect(titleOf(time)).toBe(
    'pay took 1.40 s of the 2.00 s of work, mostly in 2 requests to bank.example.',
  );
});

test.each([
  [90_000, 1],
  [1_000, 0],
])('after a wait of %i ms, equal times are equally wide on both sides', (waitMs, folds) => {
  const scale = timeScaleOf(timeOf(tickets(waitMs)));
  const width = (ms: number) => scale.placeOf((ms + 200) * 1e3) - scale.placeOf(ms * 1e3);
  expect(scale.folds).toHaveLength(folds);
  expect(width(waitMs + 700)).toBeCloseTo(width(0));
  expect(width(0)).toBeGreaterThan(0.07);
  expect(scale.placeOf((waitMs + 1_600) * 1e3)).toBeCloseTo(1);
});

test('the cause may be the queue, a busy worker, one item or the commit', () => {
  const run = (endMs: number, ...calls: Line[]): Line[] => [
    [0, 'invocation.started'],
    ...calls,
    [endMs, 'invocation.finished', { status: 'succeeded', durationUs: endMs * 1e3 }],
  ];
  const causeText = (lines: Line[], queuedUs = 0) => causeOf(timeOf(lines, { queuedUs }))?.text;
  expect(causeText(run(10, ...call('a', 0, 10)), 3e6)).toBe('the queue took 3.00 s');
  expect(causeText(run(2_010, ...call('a', 2_000, 2_010)))).toBe(
    'a waited for a worker for 2.00 s',
  );
  expect(causeText(run(2_010, ...call('a', 0, 10)))).toBe('the commit took 2.00 s');
  const list = call('a', 0, 900, ...call('a[0]', 0, 10), ...call('a[1]', 10, 900));
  expect(titleOf(timeOf(run(900, ...list)))).toMatch(/, mostly in a\[1\]\.$/u);
});

test('a call without an end lasts as long as its attempt, or until now', () => {
  const attempt = (ms: number): Line[] => [
    [ms, 'invocation.started'],
    [ms, 'function.started', { node: 'a' }],
  ];
  expect(outline(timeOf([...attempt(0), ...attempt(500)], { nowAt: 700e3 }).rows)).toEqual([
    'a 700',
    '  try 1 500',
    '  try 2 200',
  ]);
});

test('a recorded response that a new attempt uses again is not counted as a request', () => {
  const fetch = { node: 'get', url: 'https://shop.example/orders', status: 200 };
  const time = timeOf([
    [0, 'invocation.started'],
    ...call('get', 0, 900, [900, 'fetch.finished', { ...fetch, durationUs: 800e3 }]),
    [900, 'invocation.started', { attempt: 2 }],
    ...call('get', 900, 910, [905, 'fetch.finished', { ...fetch, durationUs: 0, replayed: true }]),
    [910, 'invocation.finished', { status: 'succeeded', durationUs: 910e3 }],
  ]);
  expect(titleOf(time)).toMatch(/mostly in 1 request to shop\.example\.$/u);
});
