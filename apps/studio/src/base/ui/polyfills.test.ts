import { expect, test } from 'vitest';

const numbers = () => new Set([3, 4, 5, 6]).values();
const isEven = (item: number) => item % 2 === 0;
const [some, others] = [new Set([1, 2]), new Set([2, 3])];

function takeFromEndless() {
  let count = 0;
  function* endless() {
    for (;;) yield count++;
  }
  return [[...endless().take(2)], [...endless().take(0)], endless().find(Boolean), count];
}

const uses: readonly (readonly [object, string, () => unknown])[] = [
  [Iterator.prototype, 'map', () => [...numbers().map((item, index) => item * index)]],
  [Iterator.prototype, 'flatMap', () => [...numbers().flatMap((item) => [item, item])]],
  [Iterator.prototype, 'filter', () => [...numbers().filter(isEven)]],
  [Iterator.prototype, 'drop', () => [...numbers().drop(3)]],
  [Iterator.prototype, 'take', takeFromEndless],
  [Iterator.prototype, 'some', () => [numbers().some(isEven), numbers().some(Number.isNaN)]],
  [Iterator.prototype, 'every', () => [numbers().every(isEven), numbers().every(Boolean)]],
  [Iterator.prototype, 'find', () => [numbers().find(isEven), numbers().find(Number.isNaN)]],
  [Iterator.prototype, 'reduce', () => numbers().reduce((text, item) => text + item, '>')],
  [Iterator.prototype, 'toArray', () => numbers().toArray()],
  [Set.prototype, 'union', () => some.union(others)],
  [Set.prototype, 'intersection', () => some.intersection(others)],
  [Set.prototype, 'difference', () => some.difference(others)],
  [Set.prototype, 'isSubsetOf', () => [some.isSubsetOf(others), some.isSubsetOf(some)]],
  [
    Set.prototype,
    'isDisjointFrom',
    () => [others, new Set()].map((set) => some.isDisjointFrom(set)),
  ],
  [String.prototype, 'isWellFormed', () => ['😀', '\uD83D'].map((text) => text.isWellFormed())],
  [Map, 'groupBy', () => Map.groupBy(numbers(), isEven)],
];

test('the polyfills do what the built-ins do', async () => {
  const expected = uses.map(([, name, use]) => [name, use()]);
  const natives = uses.map(([owner, name]) => Object.getOwnPropertyDescriptor(owner, name)!);
  for (const [owner, name] of uses) Reflect.deleteProperty(owner, name);
  try {
    await import('./polyfills.ts');
    expect(uses.map(([, name, use]) => [name, use()])).toEqual(expected);
  } finally {
    for (const [at, [owner, name]] of uses.entries())
      Object.defineProperty(owner, name, natives[at]!);
  }
});
