import { ensureSyntaxTree } from '@codemirror/language';
import { javascript } from '@codemirror/lang-javascript';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { findSourceErrors, signatureOf } from './python-language.ts';
import { parametersOf } from './signature.ts';

function parametersIn(doc: string) {
  const state = EditorState.create({ doc, extensions: javascript({ typescript: true }) });
  ensureSyntaxTree(state, doc.length, 5_000);
  // A state keeps the partial tree from its creation; only the next state has the complete tree.
  return parametersOf(state.update().state).map(({ name, type, defaultText }) => [
    name,
    type,
    defaultText,
  ]);
}

test('the parameters of the exported function, with types and defaults', () => {
  const source =
    'const help = (other) => other\n' +
    "export default async function f(user: string, limit: number = 10, kind = 'a', cloud) {\n" +
    '  return [user].map((inner) => inner)\n}';
  expect(parametersIn(source)).toStrictEqual([
    ['user', 'string', undefined],
    ['limit', 'number', '10'],
    ['kind', undefined, "'a'"],
    ['cloud', undefined, undefined],
  ]);
});

test('an arrow function counts too, and text that does not parse yet has none', () => {
  expect(parametersIn('export default (x, y) => x')).toStrictEqual([
    ['x', undefined, undefined],
    ['y', undefined, undefined],
  ]);
  expect(parametersIn('export default')).toStrictEqual([]);
});

test('Python has ports and marks without the server, which has the last word on syntax', () => {
  const source =
    'def main(x, cloud, n=1):\n    cloud.putIfAbsent(x, google.cloud.y)\n    cloud.get(x)\n';
  expect(signatureOf(source, {})).toEqual({
    parameters: ['x', 'n'],
    optional: ['n'],
    usesCloud: true,
  });
  expect(findSourceErrors(source, false)).toMatchObject([
    { line: 2, column: 11, meant: 'put_if_absent' },
  ]);
  const broken = 'def main(x):\n    return x +* 2\n';
  expect(findSourceErrors(broken, false)).toMatchObject([{ line: 2 }]);
  expect(findSourceErrors(broken, true)).toEqual([]);
});
