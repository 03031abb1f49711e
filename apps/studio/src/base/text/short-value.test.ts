import { expect, test } from 'vitest';
import { withReadableArrays } from './array-text.ts';
import { messageText } from './causes-text.ts';
import { shortValue } from './short-value.ts';
import { streamedText } from './streamed-text.ts';

test.each([
  ['1', '1'],
  ['[1,2]', '[1,2]'],
  ['{"seats":1,"a b":"x\\":"}', '{seats:1,"a b":"x\\":"}'],
  ['["ann-1-hello","ann-2-storm"]', '[…"ann-2-storm"]'],
  ['["a list that the event has cut","in the', '["a list that the event…'],
  [`"${'🌧'.repeat(30)}"`, `"${'🌧'.repeat(22)}…`],
])('%s is shown as %s', (preview, text) => {
  expect(shortValue(preview)).toBe(text);
});

test('a numpy array shows as its type, shape and first elements, wherever its text is cut', () => {
  const bytes = new Uint8Array(new Float32Array([1, 2.5, -3, 0.1]).buffer);
  const data = { $bytes: btoa(String.fromCodePoint(...bytes)) };
  const array = { $ndarray: 'float32', shape: [2, 2], data };
  const json = JSON.stringify(array);
  expect(shortValue(JSON.stringify({ a: array, b: 1 }))).toBe('{a:float32[2,2],b:1}');
  expect(withReadableArrays(JSON.stringify(array, undefined, 2))).toBe(
    'float32[2,2] (1, 2.5, -3, 0.1)',
  );
  for (let end = json.indexOf(']') + 1; end < json.length; end += 1)
    expect(withReadableArrays(json.slice(0, end))).toMatch(/^float32\[2,2\] \((?:1, |…)[^"]*$/u);
  expect(withReadableArrays(JSON.stringify(json))).toBe(JSON.stringify(json));
});

test('a table shows as its rows, and an array of texts as its items, wherever they are cut', () => {
  const table = {
    ...{ $table: 'DataFrame', columns: ['city', ['rain', 'max']], types: ['str', 'float64'] },
    rows: [
      ['Oslo', 1 / 3],
      ['a "}]\n', null],
    ],
  };
  const labels = { $ndarray: 'str', shape: [2], data: ['cat', null] };
  expect(withReadableArrays(JSON.stringify({ table, labels }, undefined, 2))).toBe(`{
  "table": DataFrame, 2 rows
    city     rain max
    Oslo     0.333333
    a "}]\\n      null,
  "labels": str[2] ("cat", null)
}`);
  const json = JSON.stringify(table);
  expect(shortValue(json)).toBe('DataFrame[city,rain max]');
  for (let end = json.indexOf('"rows"'); end < json.length; end += 1)
    expect(withReadableArrays(json.slice(0, end))).toMatch(/^DataFrame\ncity +rain max\n[^$]*…$/u);
  const rows = Array.from({ length: 1_000 }, (_, at) => [at, at]);
  expect(withReadableArrays(JSON.stringify({ ...table, rows }))).toMatch(
    /^DataFrame, 1,000 rows\n.* 49\n…$/su,
  );
  expect(shortValue('[{"$pickle":"{1, 2}","signature":"0","data":{"$bytes":"AA')).toBe('[{1, 2}');
  for (const other of ['{"$table":1}', JSON.stringify(json)])
    expect(withReadableArrays(other)).toBe(other);
});

test('only the result of a streamed run is shown as a size', () => {
  const results = ['{"streamedBytes":2048}', '{"streamedBytes":1,"a":1}', undefined];
  expect(results.map(streamedText)).toEqual(['2.0 KB to its caller', undefined, undefined]);
});

test("an error shows as its message, but Python's KeyError keeps its name", () => {
  expect(messageText({ name: 'Error', message: 'no card' })).toBe('no card');
  expect(messageText({ name: 'KeyError', message: "'x'" })).toBe("KeyError: 'x'");
});
