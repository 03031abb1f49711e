import { expect, test } from 'vitest';
import { mergedKeyOf, mergedRunsOf } from './merged-runs.ts';

const BEFORE = { 'w1.1': 7 };
const JOINED = { 'w1.1': 8, 'w2.1': 1 };

/** A run that reads 3, adds `added` to its writer's share, reads again and commits. */
function traceOf(writer: string, share: number, added: number, commit: object) {
  const [invocation, version] = [`run-${writer}`, { [writer]: JOINED[writer] }];
  const events = [
    { kind: 'cache.read', version: BEFORE, preview: '3', siblings: 1 },
    {
      kind: 'cache.write',
      operation: 'merge',
      lattice: 'counter',
      version,
      before: BEFORE,
      added,
      preview: `${share + added}`,
    },
    {
      kind: 'cache.read',
      version: { ...BEFORE, ...version },
      preview: `${3 + added}`,
      siblings: 1,
    },
    { kind: 'storage.merged', ...commit },
  ];
  const common = { invocation, key: 'jar', attempt: 1, node: 'count', worker: writer.slice(0, 2) };
  return { invocation, events: events.map((event, seq) => ({ ...common, seq, ...event })) };
}

const FIRST = traceOf('w1.1', 3, 1, {
  before: BEFORE,
  after: { 'w1.1': 8 },
  amountBefore: 3,
  preview: '4',
});
const second = (before: object) =>
  traceOf('w2.1', 0, 2, { before, after: JOINED, amountBefore: 4, preview: '6' });
const SHARES = [
  { writer: 'w1.1', amount: 4 },
  { writer: 'w2.1', amount: 2 },
];
const NOW = {
  stored: { version: JOINED, shares: SHARES },
  cached: new Map([
    ['w1', JOINED],
    ['w2', BEFORE],
  ]),
};

test('the shares that each run saw follow from the two traces and the stored key', () => {
  const traces = [second({ 'w1.1': 8 }), FIRST];
  const { before, runs, joined, ...rest } = mergedRunsOf(traces, mergedKeyOf(traces), NOW);
  const amounts = [before, ...runs.map(({ saw }) => saw), joined].map(({ shares }) =>
    shares.map(({ amount }) => amount),
  );
  expect(amounts).toEqual([
    [3, 0],
    [4, 0],
    [3, 2],
    [4, 2],
  ]);
  expect(rest).toMatchObject({ isConcurrent: true, caughtUp: ['w1'] });
});

test('shares that do not add up to what a run read are left out', () => {
  const stored = { version: JOINED, shares: [SHARES[1]] };
  const merged = mergedRunsOf([FIRST, second({ 'w1.1': 8 })], 'jar', { ...NOW, stored });
  expect(merged.joined).toEqual({ preview: '6', shares: undefined });
});

test('two runs with another commit between them are not shown as the whole change', () => {
  expect(mergedRunsOf([FIRST, second({ 'w1.1': 8, 'w3.1': 1 })], 'jar', NOW)).toBeUndefined();
});
