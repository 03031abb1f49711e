// The language of conditions.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { conditionOf, parseCondition } from './condition.ts';

function valueOf(text: string, result: unknown): unknown {
  const condition = conditionOf(text);
  return condition.about === 'else' ? 'else' : condition.evaluate({ result });
}

test.each([
  ['result.total > 100 && result.country != "CH"', { total: 101, country: 'DE' }, true],
  ['result.a.b.c', { a: null }, undefined],
  ["result['a b'][1]", { 'a b': [1, 2] }, 2],
  ['result.length', 'abc', 3],
  ['result.constructor', {}, undefined],
  ['result.__proto__', JSON.parse('{"__proto__": 1}'), 1],
  ['result == 1', '1', false],
  ['result == null', undefined, false],
  ['result < 2 || result >= 2', '1', false],
  ["result.name || 'nobody'", {}, 'nobody'],
  [String.raw`result === 'it\'s'`, "it's", true],
  ['!result > -1.5', 0, false],
  [' else ', 1, 'else'],
])('%s of %j is %j', (text, result, expected) => {
  expect(valueOf(text, result)).toBe(expected);
});

test.each([
  ['', 0, 'ends too early'],
  ['total > 1', 0, 'Say result.total'],
  ['result.a = 1', 9, '`==`'],
  ['result.a + 1', 9, 'cannot hold `+`'],
  ["result == 'a", 10, 'no closing quote'],
  ['result.includes(1)', 15, 'calls nothing'],
  ['result.a && error.b', 12, 'only one of them'],
  ['(result', 7, '`)` is missing'],
  ['result[x]', 7, 'a number or a text'],
  ['result.a AND result.b', 9, '`&&`'],
  ['1 < 2 < 3', 6, '`< 3` is left over'],
  ['('.repeat(100_000), 1_000, 'at most 1000'],
])('refusal %#', (text, at, reason) => {
  expect(parseCondition(text)).toEqual({ ok: false, at, reason: expect.stringContaining(reason) });
});

test('an expression over numbers means what it means in JavaScript', () => {
  type Result = Record<'a' | 'b', number>;
  type Term = readonly [text: string, value: (result: Result) => unknown];
  const comparisons = {
    '==': (x: number, y: number) => x === y,
    '!==': (x: number, y: number) => x !== y,
    '<': (x: number, y: number) => x < y,
    '<=': (x: number, y: number) => x <= y,
    '>': (x: number, y: number) => x > y,
    '>=': (x: number, y: number) => x >= y,
  };
  const small = fc.integer({ min: -2, max: 2 });
  const number = fc.oneof(
    small.map((n): Term => [String(n), () => n]),
    fc.constantFrom<Term>(['result.a', ({ a }) => a], ['result["b"]', ({ b }) => b]),
  );
  const compared = fc
    .tuple(number, fc.constantFrom(...Object.entries(comparisons)), number)
    .map(([x, [sign, holds], y]): Term => [
      `${x[0]} ${sign} ${y[0]}`,
      (result) => holds(Number(x[1](result)), Number(y[1](result))),
    ]);
  const joined = (terms: fc.Arbitrary<Term>, sign: '&&' | '||') =>
    fc
      .array(terms, { minLength: 1, maxLength: 3 })
      .map((all) =>
        all.reduce((x, y) => [
          `${x[0]} ${sign} ${y[0]}`,
          (result) => (sign === '&&' ? x[1](result) && y[1](result) : x[1](result) || y[1](result)),
        ]),
      );
  const over = (terms: fc.Arbitrary<Term>) => joined(joined(terms, '&&'), '||');
  const flat = over(fc.oneof(number, compared));
  const negated = flat.map(([text, value]): Term => [`!(${text})`, (result) => !value(result)]);
  const expression = over(fc.oneof(number, compared, negated)).filter(
    ([text]) => text.length < 1e3,
  );
  fc.assert(
    fc.property(expression, fc.record({ a: small, b: small }), ([text, value], result) => {
      expect(valueOf(text, result)).toBe(value(result));
    }),
  );
});

test('any text is parsed or refused at a position within it', () => {
  const parts = [
    'result',
    'error',
    'else',
    '.',
    'a',
    '[',
    ']',
    '(',
    ')',
    '!',
    '-',
    '1',
    "'",
    '<',
    ' ',
    '😀',
  ];
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...parts)), (drawn) => {
      const text = drawn.join('');
      const parsed = parseCondition(text);
      expect(parsed.ok || (parsed.at >= 0 && parsed.at <= text.length)).toBe(true);
    }),
  );
});
