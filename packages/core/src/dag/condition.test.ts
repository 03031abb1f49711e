// The language of conditions.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { conditionOf, parseCondition } from './condition.ts';
import { evaluate } from './expression.ts';

function valueOf(text: string, result: unknown): unknown {
  const condition = conditionOf(text);
  if (condition.about === 'else') return 'else';
  const value = evaluate(condition, condition.about === 'error' ? { error: result } : { result });
  return value.ok ? value.value : value.failure;
}

function warningOf(text: string) {
  const condition = conditionOf(text);
  return condition.about === 'else' ? undefined : condition.warning;
}

test.each([
  ['result.total > 100 && result.country != "CH"', { total: 101, country: 'DE' }, true],
  ['result.a.b.c', { a: null }, undefined],
  ["result['a b'][1]", { 'a b': [1, 2] }, 2],
  ['result.length', 'abc', 3],
  ['result.constructor', {}, undefined],
  ['result.__proto__', JSON.parse('{"__proto__": 1}'), 1],
  ['result === 1', '1', false],
  ['result == null', undefined, true],
  ['result === null', undefined, false],
  ['result != null && result > 2', undefined, false],
  ['result.a == result.b', { a: [{ n: 1 }], b: [{ n: 1 }] }, true],
  ["result < '2030-02-01'", '2030-01-31', true],
  ["result < '2030-01-31T09:00:00Z'", '2030-01-31T17:00:00+09:00', true],
  ["result === 'none' || result > 2", 5, true],
  ['error.code >= 500', { code: 'BUSY' }, false],
  ['error.code == 404 || error.code < 500', {}, false],
  ["result == 'none' || result > 2", 'none', true],
  ["error.code == 429 && error.code == '429' && 400 < error.code", { code: '429' }, true],
  ['error.code == 0', { code: '' }, false],
  ["result.name || 'nobody'", {}, 'nobody'],
  [String.raw`result === 'it\'s'`, "it's", true],
  [' else ', 1, 'else'],
])('%s of %j is %j', (text, result, expected) => {
  expect(valueOf(text, result)).toBe(expected);
});

test.each([
  ['', 0, 'ends too early'],
  ['total > 1', 0, 'Write result.total'],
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

test.each([
  ['result.total > 500', { total: '900' }, 'the text "900" with the number 500'],
  ["!('1' <= result)", 2, 'the text "1" with the number 2'],
  ['result >= 500', ' 6e2 ', 'the text " 6e2 " with the number 500'],
  ['result >= 500', '1,200.50', 'the text "1,200.50" with the number 500'],
  ['1 < result', '1'.repeat(201), 'the number 1 with a string of 201 characters'],
  ['result > 500', '900 EUR', 'the text "900 EUR" with the number 500'],
  ['result > 500', null, 'null with the number 500'],
  ['result.total > 500', {}, 'a missing value with the number 500'],
  ['result > 500', [900], 'a list with the number 500'],
  ['result > 500', { amount: 900 }, 'an object with the number 500'],
  ["result > '1000'", '900', 'the text "900" with the text "1000"'],
  [
    "result > '2030-01-31'",
    '2030-01-31T09:00Z',
    'the text "2030-01-31T09:00Z" with the text "2030-01-31"',
  ],
  ['result == true', 'true', 'the text "true" with true'],
  ["result.risk != 'high'", {}, 'a missing value with the text "high"'],
])('%s cannot be decided for %j', (text, result, values) => {
  const detail = expect.stringContaining(`\`${text}\` compares ${values}.`);
  expect(valueOf(text, result)).toEqual({ type: 'invalid-condition', detail });
});

test('a string literal means the same as in JavaScript, in each of its spellings', () => {
  const hex = (code: number, digits: number) => code.toString(16).padStart(digits, '0');
  const spelled = fc.string({ unit: 'binary', minLength: 1, maxLength: 1 }).chain((character) => {
    const point = character.codePointAt(0) ?? 0;
    const units = character.split('').map((unit) => `\\u${hex(unit.charCodeAt(0), 4)}`);
    const spellings = [
      JSON.stringify(character).slice(1, -1),
      `\\u{${hex(point, 1)}}`,
      units.join(''),
    ];
    return fc.constantFrom(...spellings.map((spelling) => [spelling, character] as const));
  });
  const short = fc.constantFrom<readonly [string, string]>(
    ...Object.entries({
      n: '\n',
      t: '\t',
      r: '\r',
      b: '\b',
      f: '\f',
      v: '\v',
      xe9: 'é',
      '0 ': '\0 ',
    })
      .concat(['\\', "'", '"', 'd'].map((same) => [same, same]))
      .map(([letters, meant]) => [`\\${letters}`, meant] as const),
  );
  fc.assert(
    fc.property(fc.array(fc.oneof(spelled, short)), (parts) => {
      const text = `"${parts.map(([spelling]) => spelling).join('')}"`;
      expect(valueOf(text, undefined)).toBe(parts.map(([, meant]) => meant).join(''));
      expect(warningOf(text)).toBeUndefined();
    }),
  );
});

test.each([
  [String.raw`result == 'C:\users'`, 13, 'not a valid escape'],
  [String.raw`result['\x4']`, 8, 'not a valid escape'],
  [String.raw`'\01'`, 1, 'not a valid escape'],
  [String.raw`'\u{110000}'`, 1, 'not a valid escape'],
  ['error && error.status == 429', 9, 'Errors have no `status`'],
  ['error.message.text', 0, 'Errors have no `message.text`'],
])('%s still runs, but has a warning', (text, at, reason) => {
  expect(warningOf(text)).toEqual({ at, reason: expect.stringContaining(reason) });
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
