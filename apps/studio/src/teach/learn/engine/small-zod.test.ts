import { expect, test } from 'vitest';
import * as zod from 'zod';
import * as small from './small-zod.ts';

const schemasOf = (z: typeof zod): zod.ZodType[] => [
  z.string().nullable(),
  z.number().optional(),
  z.boolean(),
  z.enum(['a', 'b']),
  z.literal(true),
  z.array(z.string()).readonly(),
  z.tuple([z.number(), z.number()]),
  z.set(z.string()),
  z.map(z.string(), z.object({ a: z.number() })),
  z.record(z.string(), z.number()),
  z.record(z.string(), z.unknown()),
  z.object({ a: z.number(), b: z.string().optional() }),
  z.object({ a: z.number(), b: z.string() }).partial({ a: true }),
  z.union([z.object({ a: z.number() }), z.object({ b: z.string() })]),
  z.discriminatedUnion('b', [z.object({ b: z.literal('a') }), z.object({ b: z.literal('b') })]),
  z.custom((value) => value === 1).transform((value) => [value]),
];

const values: unknown[] = [
  [undefined, null, true, false, 1, Number.NaN, Infinity, 'a', 'c'],
  [[], ['a'], [1], [1, 2], [1, 'a'], [1, 2, 3]],
  [{}, { a: 1 }, { a: 'a' }, { b: 'b' }, { a: 1, b: undefined }, { c: 1, b: 'a', a: 1 }],
  [JSON.parse('{"__proto__":1,"a":1}'), new Set(['a']), new Set([1])],
  [new Map([['a', { a: 1, c: 1 }]]), new Map([['a', 1]])],
].flat();

const resultsOf = (z: typeof zod) =>
  schemasOf(z).map((schema) =>
    values.map((value) => {
      const { success, data } = schema.safeParse(value);
      return { value, success, data };
    }),
  );

test('the small schemas accept and return what those of Zod do', () => {
  expect(resultsOf(small as unknown as typeof zod)).toStrictEqual(resultsOf(zod));
});

test('a value that does not fit is not parsed', () => {
  expect(() => small.number().parse('1')).toThrow('cannot read');
});
