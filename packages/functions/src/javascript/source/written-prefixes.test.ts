import { expect, test } from 'vitest';
import { defineFunction } from '../host/testkit/define-function.ts';
import { writtenPrefixesOf } from './written-prefixes.ts';

const prefixesOf = (code: string) =>
  writtenPrefixesOf(defineFunction(`export default ${code}`), { id: 'f', function: 'f' });

test.each([
  ['(id) => id', []],
  ["(cloud) => cloud.get('a')", []],
  [
    "(id, cloud) => [cloud.put('a', 1), cloud.delete(`b:${id}`), cloud.update('c:' + id, () => 1)]",
    ['a', 'b:', 'c:'],
  ],
  ['(id, cloud) => { const key = `order:${id}`; return cloud.putIfAbsent(key, 1); }', ['order:']],
])('%s writes only under %j', (code, prefixes) => {
  expect(prefixesOf(code)).toEqual(prefixes);
});

test.each([
  '(key, cloud) => cloud.put(key, 1)',
  "(id, cloud) => { let key = 'a'; key = id; return cloud.put(key, 1); }",
  "(id, cloud) => { const key = 'a'; return [id].map((key) => cloud.put(key, 1)); }",
  "(id, cloud) => cloud.put(id + ':a', 1)",
  "(cloud) => cloud.invoke('other')",
  "(cloud) => cloud['put']('a', 1)",
  "(cloud) => ['a'].map(cloud.delete)",
  "(cloud) => { const { put } = cloud; return put('a', 1); }",
  "(cloud) => Object.values({ cloud })[0].put('a', 1)",
  "function (cloud) { return arguments[0].put('a', 1); }",
])('%s may write any key', (code) => {
  expect(prefixesOf(code)).toContain('');
});

test('a block writes under the fixed start of the key in its form', () => {
  const block = {
    ...defineFunction('export default (form, item, cloud) => form.run(cloud)'),
    name: 'blockPut',
  };
  const form = { key: { $text: ['order:', { $field: 'id' }] } };
  expect(
    writtenPrefixesOf(block, { id: 'put', function: 'blockPut', arguments: { form } }),
  ).toEqual(['order:']);
});
