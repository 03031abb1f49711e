import { expect, test } from 'vitest';
import { blockTitleOf } from '../../base/picture/block-look.ts';
import { keyChoices, requestChoices } from './block-choices.ts';

const get = { id: 'get2', function: 'getKey', arguments: { key: 'gift:$&' } };
const keysFor = (...given: Parameters<typeof keyChoices>) =>
  keyChoices(...given).map(({ defaults }) => defaults['key']);

test('Enter alone takes the typed key, else that of the last block, else a first one', () => {
  expect(keysFor('gi', [get], ['gift:bo'])).toEqual(['gi', 'gift:$&', 'gift:bo', undefined]);
  expect(keysFor('', [get], [])).toEqual(['gift:$&', undefined]);
  expect(keysFor('', [], [])).toEqual(['jar', undefined]);
});

test.each([
  ['pay.example/a', 'GET', 'https://pay.example/a'],
  ['post 127.0.0.1:8080/pay', 'POST', 'http://127.0.0.1:8080/pay'],
  ['http://a.example', 'GET', 'http://a.example'],
  ['', 'GET', undefined],
])('the request %j is first offered as %s %s', (text, method, url) => {
  expect(requestChoices(text)[0]?.defaults).toEqual({ method, url });
});

test('a title names the key only while that is the one that counts', () => {
  expect(blockTitleOf(get, () => false)).toBe('Get gift:$&');
  expect(blockTitleOf(get, () => true)).toBe('Get a key');
  expect(blockTitleOf({ ...get, id: 'load' }, () => false)).toBeUndefined();
});
