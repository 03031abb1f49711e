import fc from 'fast-check';
import { expect, test } from 'vitest';
import { redact, StreamRedactor, ValueFinder } from './redaction.ts';
import { asBytesText } from './substitution.ts';

const hide = (text: string, values: Record<string, string>, lengthMax = 2 ** 20): string =>
  redact(
    asBytesText(text),
    Object.entries(values).map(([name, value]) => ({
      finder: new ValueFinder(value),
      placeholder: () => `(${name})`,
    })),
    { lengthMax },
  );

const json = (text: string): string => JSON.stringify(text).slice(1, -1);
const unit = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
const ENCODINGS: readonly ((text: string) => string)[] = [
  (text) => text,
  json,
  (text) => json(json(text)),
  (text) => json(text).replaceAll('/', '\\/'),
  (text) => json(text).replaceAll(/[<>&+\u0080-\uFFFF]/g, unit),
  (text) => json(asBytesText(text)),
  encodeURI,
  encodeURIComponent,
  (text) => encodeURIComponent(json(text)),
  (text) => encodeURIComponent(encodeURIComponent(text)),
  (text) => encodeURIComponent(text).replaceAll(/%../gu, (escape) => escape.toLowerCase()),
  (text) => new URLSearchParams({ text }).toString().slice(5),
  (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll("'", '&#x27;'),
];

test('a value is found in the encodings of JSON, URLs, forms and XML', () => {
  const characters = fc.constantFrom(...Array.from('an25 "\'\\/+=&%<>.*$\né€🔑'));
  fc.assert(
    fc.property(fc.string({ unit: characters, size: 'medium' }), (middle) => {
      const value = `k${middle}z`;
      const text = ENCODINGS.map((encode) => encode(value)).join(' | ');
      expect(hide(text, { A: value })).toBe(ENCODINGS.map(() => '(A)').join(' | '));
    }),
  );
});

test('no part is left of values that overlap, and a placeholder is not searched', () => {
  expect(hide('abcdef abcd', { A: 'abcd', B: 'cdef', C: 'bc', D: 'A' })).toBe('(A)(B) (A)');
  expect(hide('Bearer token.', { A: 'token\n' })).toBe('Bearer (A).');
});

test('the longest and oddest values are found', () => {
  for (const value of ['"\\'.repeat(4_096), '€ '.repeat(4_095) + '€', 'x'.repeat(8_192)])
    expect(hide(`<${json(value)}> ${value.slice(0, 60)}`, { A: value })).toMatch(/^<\(A\)> /u);
});

test('a response can neither grow beyond its limit nor keep the search busy', () => {
  expect(() => hide('a'.repeat(100), { A: 'a' }, 200)).toThrow('larger than');
  expect(() => hide('a'.repeat(2 ** 20), { A: `${'a'.repeat(8_000)}b` })).toThrow(
    'cannot be searched',
  );
});

const hiddenOf = (values: readonly string[]) =>
  values.map((value, index) => ({
    finder: new ValueFinder(value),
    placeholder: () => `(${index})`,
    isWord: value.length < 3,
  }));

test('a stream is redacted like its whole text, wherever it is split', () => {
  const characters = fc.constantFrom(...Array.from('an25 "\\/%&\né🔑'));
  const values = fc.array(fc.string({ unit: characters, minLength: 1, maxLength: 30 }), {
    maxLength: 2,
  });
  fc.assert(
    fc.property(
      values,
      fc.array(fc.constantFrom(...ENCODINGS), { maxLength: 3 }),
      (given, encodings) => {
        const all = given.filter((value) => value.trim() !== '');
        const hidden = hiddenOf(all);
        const spellings = encodings.flatMap((encode) => all.map((value) => encode(value)));
        const text = asBytesText(
          `${spellings.join('')} ${spellings.join('a')} ${spellings.join(' ')}`,
        );
        const whole = redact(text, hidden, { lengthMax: Infinity });
        const inTwo = Array.from(text, (_sign, at) => [text.slice(0, at), text.slice(at)]);
        for (const parts of [text.split(''), ...inTwo]) {
          const redactor = new StreamRedactor(hidden, Infinity);
          expect(parts.map((part) => redactor.push(part)).join('') + redactor.end()).toBe(whole);
        }
      },
    ),
    { numRuns: 15 },
  );
});

test('a stream holds back only what may begin a value', () => {
  const redactor = new StreamRedactor(hiddenOf(['sk-12345', '{"key":\n"data"}']), Infinity);
  expect(redactor.push('data: {"key":"sk"}\n\n')).toBe('data: {"key":"sk"}\n\n');
  expect(redactor.push('a sk%2')).toBe('a ');
  expect(redactor.push('D12345.')).toBe('(0).');
});

test.each(['k e\\y"&<é/z', 'k\\\\nz', 'k€🔑z'])(
  '%j is found in each of those encodings',
  (value) => {
    for (const encode of [
      ...ENCODINGS,
      (text) => text.replaceAll(/[^\\\w]/gu, (character) => `&#${character.codePointAt(0)};`),
    ])
      expect(hide(`<${encode(value)}>`, { A: value })).toBe('<(A)>');
  },
);

const markOf = (value: string, isWord = false) => ({
  finder: new ValueFinder(value),
  placeholder: () => '#',
  isWord,
});

test('a simple value is hidden only as a whole word, also across the parts of a stream', () => {
  const stream = new StreamRedactor([markOf('tea', true)], 100);
  const passed = ['s', 'tea', ' te', 'a', ' tea', 'm'].map((part) => stream.push(part));
  expect([...passed, stream.end()].join('')).toBe('stea # team');
});

test('no part of a stream ends inside a value that overlaps one which may still begin', () => {
  const stream = new StreamRedactor([markOf('abcdef'), markOf('efghij')], 100);
  expect([stream.push('1 abcdefg'), stream.push('2'), stream.end()].join('')).toBe('1 #g2');
});
