import { expect, test } from 'vitest';
import { highlight } from './highlight.ts';

test.each([
  ['// a\nexport default (x) => {\n  return x\n}', undefined, [2, 4]],
  ['async function run(x) {\n  return x\n}\nexport default run', undefined, [1, 3]],
  ['export const handler = async () => {\n}', undefined, [1, 2]],
  ['export default () => 1\nexport function other() {\n}', 'other', [2, 3]],
  ['export default wrap(() => {\n})', undefined, undefined],
])('the lines of the function in %j', (source, name, entry) => {
  expect(highlight(source, { language: 'javascript', export: name }).entry).toEqual(entry);
});

test('the lines of a function in TypeScript', () => {
  const source = '// a\nexport default async (a: 1) => {\n  a;\n};\nconst b = () => {\n}';
  expect(highlight(source, { language: 'typescript' }).entry).toEqual([2, 4]);
});

test.each([
  ['def help():\n    return 1\n\ndef main(x):\n    y = x\n    return y\n\nz = 1', [4, 6]],
  [
    'def main(cloud):\n    def inner():\n        return 1\n    cloud.put("k", inner())\n    # done',
    [1, 4],
  ],
  ['def main(x):\n    if x:\n        return 1\n    return 2', [1, undefined]],
  ['def main(x):\n    if x:\n        print(x)', [1, undefined]],
])('a Python function has an end only if it is certain: %j', (source, entry) => {
  expect(highlight(source, { language: 'python' }).entry).toEqual(entry);
});
