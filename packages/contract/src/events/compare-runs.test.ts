import { expect, test } from 'vitest';
import { compareRuns } from './compare-runs.ts';
import type { RunFact, RunFacts } from './run-facts.ts';

const fact = (node: string, kind: RunFact['kind'], value: unknown, name?: string): RunFact => ({
  node,
  kind,
  name,
  text: JSON.stringify(value),
});

const runOf = (inputs: unknown, facts: RunFact[], more: Partial<RunFacts> = {}): RunFacts => ({
  ...{ inputs, edges: [], clocks: new Map() },
  facts: [fact('f', 'input', inputs), ...facts],
  ...more,
});

function statesOf(a: RunFacts, b: RunFacts, exchanges?: boolean) {
  const { rows, first } = compareRuns(a, b, exchanges);
  return [
    first,
    ...rows.map(({ state, cause }) => (cause === undefined ? state : `${state} ${cause}`)),
  ];
}

const UUIDS = ['0b9d2c1e-1111-4111-8111-111111111111', '7c3f0a55-2222-4222-8222-222222222222'];

test('other names, own UUIDs and shifted times are incidental, except in a replay', () => {
  const [a, b] = ['ann', 'bob'].map((user, at) => {
    const ms = 1_800_000_000_000 + at * 7_000;
    const order = { user, due: ms + 600_000, at: new Date(ms).toISOString() };
    const facts = [
      fact('f', 'read', 1, `cart:${user}`),
      fact('f', 'write', order, `order:${UUIDS[at]}`),
    ];
    return runOf({ user }, facts, { clocks: new Map([['f', [ms]]]) });
  });
  expect(statesOf(a, b)).toEqual([null, 'incidental', 'incidental', 'incidental']);
  expect(statesOf(a, b, false)).not.toContain('incidental');
});

test('a deadline that has moved against the clock differs, and so does a UUID that was read', () => {
  const [a, b] = [600_000, 300_000].map((aheadMs, at) => {
    const ms = 1_800_000_000_000 + at * 7_000;
    return runOf({}, [fact('f', 'result', ms + aheadMs), fact('g', 'read', UUIDS[at], 'k')], {
      clocks: new Map([['f', [ms]]]),
    });
  });
  expect(statesOf(a, b)).toEqual([1, 'same', 'differs', 'differs']);
});

test('an output follows from a read before it follows from the inputs', () => {
  const runWith = (count: number, price: number) =>
    runOf({ count }, [fact('f', 'read', price, 'price'), fact('f', 'result', count * price)]);
  expect(statesOf(runWith(1, 5), runWith(2, 6))).toEqual([1, 'differs', 'differs', 'follows 1']);
  expect(statesOf(runWith(1, 5), runWith(2, 5))).toEqual([0, 'differs', 'same', 'follows 0']);
});

test('names in the input explain an output that nothing else explains', () => {
  const runWith = (name: string) => runOf({ name }, [fact('f', 'result', name.length)]);
  const { rows, first } = compareRuns(runWith('ann'), runWith('bobby'));
  expect([first, rows[0]?.fields, rows[1]?.cause]).toEqual([
    0,
    [{ path: 'name', a: 'ann', b: 'bobby' }],
    0,
  ]);
});

test('an inner input follows from the output that gave it, and not from another branch', () => {
  const runWith = (left: number, right: number) =>
    runOf(
      {},
      [
        ...[fact('left', 'read', left, 'l'), fact('left', 'result', left)],
        ...[fact('right', 'read', right, 'r'), fact('right', 'result', right)],
        ...[fact('next', 'input', { x: left }), fact('next', 'result', -left)],
      ],
      { edges: [['left', 'next']] },
    );
  expect(statesOf(runWith(1, 2), runWith(3, 4))).toEqual([
    1,
    'same',
    'differs',
    'follows 1',
    'differs',
    'follows 3',
    'follows 1',
    'follows 1',
  ]);
});

test('a cut value is unknown unless its beginning differs, or both read one version', () => {
  const read = (cut: string, etag: string) =>
    runOf({}, [{ node: 'f', kind: 'read', name: 'k', cut, etag }]);
  expect(statesOf(read('{"a":1,"b":"x', 'e1'), read('{"a":1,"b":"x', 'e2')).at(-1)).toBe('unknown');
  expect(statesOf(read('{"a":1,"b":"x', 'e1'), read('{"a":2,"b":"x', 'e2')).at(-1)).toBe('differs');
  expect(statesOf(read('{"a":1,"b":"x', 'e1'), read('{"a":1,"b":"x', 'e1')).at(-1)).toBe('same');
});

test('a row that only one run has stands in its place, and a row has at most 20 fields', () => {
  const many = (add: number) => Array.from({ length: 30 }, (_, at) => at + add);
  const a = runOf({}, [fact('f', 'result', many(0))]);
  const { rows } = compareRuns(
    a,
    runOf({}, [fact('f', 'write', 1, 'k'), fact('f', 'result', many(1))]),
  );
  expect(rows.map(({ kind, a: side }) => [kind, side !== undefined])).toEqual([
    ['input', true],
    ['write', false],
    ['result', true],
  ]);
  expect(rows[2]?.fields).toHaveLength(20);
});

test('integers beyond the precision of a double are compared by their digits', () => {
  const [a, b] = ['9007199254740993', '9007199254740992'].map((text) =>
    runOf({}, [{ node: 'f', kind: 'read', name: 'k', text }]),
  );
  expect(statesOf(a, b)).toEqual([1, 'same', 'differs']);
});

test('a row that an incomplete call lacks is unknown, but not one of a call with a longer name', () => {
  const a = runOf({}, [fact('add', 'read', 1, 'k'), fact('addTax', 'read', 1, 'k')]);
  const b = runOf({}, [], { incomplete: ['add'] });
  expect(statesOf(a, b)).toEqual([2, 'same', 'unknown', 'differs']);
});
