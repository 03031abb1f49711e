import { expect, test } from 'vitest';
import { toBase64Url } from './base64-url.ts';
import { Mask, maskFailure, tracesOf } from './mask.ts';

const maskOf = (value: string): Mask => new Mask(tracesOf(value, '#'));
const VALUE = 'sk "Live"/7+&=\\é 9f8e';

test('a value is masked in each spelling, and JSON stays valid', () => {
  const spellings = [VALUE, JSON.stringify(VALUE).slice(1, -1), encodeURIComponent(VALUE)];
  const json = JSON.stringify({
    [VALUE]: spellings.map((spelling) => `a${spelling}b`),
    other: 'Live\\',
  });
  expect(JSON.parse(maskOf(VALUE).inJson(json))).toEqual({
    '#': ['a#b', 'a#b', 'a#b'],
    other: 'Live\\',
  });
});

test.each(['', 'u:', 'api:'])('a value is masked in base64 after "%s"', (before) => {
  for (const value of ['sk_live_4eC39H', 'sk_live_4eC39Hq', 'sk_live_4eC39HqL'])
    expect(maskOf(value).inText(toBase64Url(`${before}${value}:x`))).toMatch(/^.{0,6}#.{2,4}$/u);
});

test('a truncated string does not end with the start of a secret value', () => {
  const json = JSON.stringify(['x', VALUE]);
  expect(maskOf(VALUE).inJson(json.slice(0, -4))).toBe('["x","#');
  expect(maskOf(VALUE).inText(`${VALUE.slice(0, -1)}…`, true)).toBe('#…');
  expect(maskOf(VALUE).inText(VALUE.slice(0, -1))).toBe(VALUE.slice(0, -1));
});

test('each line of a private key is masked', () => {
  const lines = ['MIIEvQIBADANBgkqhkiG9w0BAQEFAASC', 'BKcwggSjAgEAAoIBAQC7VJTUt9Us8cKj'];
  expect(maskOf(lines.join('\n')).inText(`'${lines.join("' + '")}'`)).toBe("'#' + '#'");
});

test('a simple value is masked only as a whole word, and never as a number', () => {
  const json = '{"order":4711,"id":"1947112","pin":"is\\n4711."}';
  expect(maskOf('4711').inJson(json)).toBe('{"order":4711,"id":"1947112","pin":"is\\n#."}');
});

test('a failure is masked in the causes and the inner errors of its error', () => {
  const failureWith = (text: string) => {
    const inner = { name: text, message: text, stack: text, code: text };
    const error = { ...inner, cause: { ...inner, errors: [inner] } };
    return { type: 'function-failed', detail: text, error } as const;
  };
  const mask = maskOf(VALUE);
  expect(maskFailure(failureWith(VALUE), (text) => mask.inText(text))).toEqual(failureWith('#'));
});

test('nothing is left of values that overlap, or of which one contains the other', () => {
  const [first, second, inner] = ['aaaa1111bbbb2222', 'bbbb2222cccc3333', 'aaaa1111bbbb'];
  const mask = new Mask([
    [inner, '<inner>'],
    [second, '<second>'],
    [first, '<first>'],
  ]);
  expect(mask.inText(`x ${first}cccc3333 ${second} ${inner} y`)).toBe(
    'x <first> <second> <inner> y',
  );
});

test('a string that ends with a backslash or holds a quote does not hide the value after it', () => {
  for (const before of ['C:\\', 'C:\\\\', 'a "', 'a \\"'])
    expect(JSON.parse(maskOf(VALUE).inJson(JSON.stringify([before, VALUE])))).toEqual([
      before,
      '#',
    ]);
});

test('each of many values is masked', () => {
  const values = Array.from({ length: 20 }, (_, index) => `key${index}-9f8e7d6c5b4a`);
  const mask = new Mask(values.map((value) => [value, '#']));
  expect(values.map((value) => mask.inText(`a ${value} b`))).toEqual(values.map(() => 'a # b'));
});
