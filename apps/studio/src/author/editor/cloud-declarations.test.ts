/**
 * The stormglass.d.ts and the cloud.pyi of `stormglass init` have the rows that the editor completes.
 * After a change to a row, run this test with `--update`.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  type CloudMember,
  cloudMembers,
  isMethod,
  latticeMembers,
  pythonCloudMembers,
  pythonLatticeMembers,
  type PythonMember,
} from '@stormglass/core';
import { expect, test } from 'vitest';

const FILE = fileURLToPath(new URL('../../../../cli/template/stormglass.d.ts', import.meta.url));
const STUBS = fileURLToPath(
  new URL('../../../../cli/template/python/package/cloud.pyi', import.meta.url),
);

/** A method that returns values takes their type as an argument. So does the change of an update. */
function signatureOf(type: string): string {
  const at = type.indexOf('): ');
  const result = type.slice(at).replaceAll(/\bValue\b/gu, 'T');
  const parameters = type
    .slice(0, at)
    .replace('Value | undefined) => Value', 'T | undefined) => T | Promise<T>');
  const generic = result === type.slice(at) ? type : `<T = Value>${parameters}${result}`;
  return generic
    .replaceAll(/: (?=\w+\[\])/gu, ': readonly ')
    .replaceAll('...values: readonly', '...values:')
    .replaceAll(/\b(?=(?:Value|Lattice)\b)/gu, 'Cloud.');
}

/** Breaks a line of parameters after the last comma that fits. */
const fitted = (line: string): string[] =>
  line.length <= 104 ? [line] : line.replace(/^( *)(.{1,96},) /u, '$1$2\n$1').split('\n');

/** A long signature has its parameters on a line of their own, and long options on another. */
const linesOf = (signature: string): string[] =>
  signature.length <= 100
    ? [signature]
    : signature
        .replace(/\((.*)\): /u, '(\n  $1,\n): ')
        .replace(/^(readonly \w+: \{) (.*) \}/u, '$1\n  $2,\n}')
        .replace(/(?<=.{50},) (?=options\?: \{.{50})/u, '\n  ')
        .split('\n')
        .flatMap(fitted);

function declarationsOf(rows: Readonly<Record<string, CloudMember>>, indent: string): string {
  return Object.entries(rows)
    .flatMap(([name, row]) => {
      const sentences = row.description.match(/\S.{0,96}(?=\s|$)/gu) ?? [];
      const comment = [
        '/**',
        ...[...sentences, `@example ${row.example}`].map((one) => ` * ${one}`),
        ' */',
      ];
      const signatures = isMethod(row)
        ? row.type.split('\n').map((type) => `${name}${signatureOf(type)};`)
        : [`readonly ${name}${name === 'lattice' ? ': Cloud.Lattices' : row.type};`];
      return signatures.flatMap((signature) => [...comment, ...linesOf(signature)]);
    })
    .map((line) => `${indent}${line}\n`)
    .join('');
}

test('stormglass.d.ts declares each member of cloud as its row says', async () => {
  const expected = readFileSync(FILE, 'utf8')
    .replace(/(?<=^interface Cloud \{\n).*?(?=^\})/msu, () => declarationsOf(cloudMembers, '  '))
    .replace(/(?<=interface Lattices \{\n).*?(?=^ {2}\})/msu, () =>
      declarationsOf(latticeMembers, '    '),
    );
  expect(expected).toContain(
    'get<T = Cloud.Value>(key: string, options?: { shared?: boolean }): Promise<T | undefined>;',
  );
  expect(expected).toContain('counter(amount: number): Cloud.Lattice;');
  await expect(expected).toMatchFileSnapshot(FILE);
});

/** Within the class, `list` is a method. */
function stubsOf(
  rows: Readonly<Record<string, PythonMember>>,
  shared: Readonly<Record<string, CloudMember>>,
): string {
  return Object.entries(rows)
    .flatMap(([id, { name, type, example, description = shared[id]?.description ?? '' }]) => {
      const [first, ...more] = description.match(/\S.{0,92}(?=\s|$)/gu) ?? [];
      const doc = [`"""${first}`, ...more, '', `>>> ${example}`, '"""'];
      const overloads = type.replaceAll('list[', 'builtins.list[').split('\n');
      if (!type.startsWith('(')) return [`${name}${type}`, ...doc];
      return overloads.flatMap((overload) => {
        const signature = `def ${name}(self${overload.startsWith('()') ? '' : ', '}${overload.slice(1)}:`;
        const broken = signature
          .replace(/\((.*)\) ->/u, '(\n    $1\n) ->')
          .replace(', *, ', ', *,\n    ');
        return [
          ...(overloads.length > 1 ? ['@overload'] : []),
          ...(signature.length > 100 ? broken : signature).split('\n').flatMap(fitted),
          ...doc.map((line) => line && `    ${line}`),
        ];
      });
    })
    .map((line) => (line === '' ? '\n' : `    ${line}\n`))
    .join('');
}

test('cloud.pyi declares each member of cloud as its Python row says', async () => {
  const expected = readFileSync(STUBS, 'utf8').replace(/^class Lattices:.*/msu, () =>
    [
      `class Lattices:\n${stubsOf(pythonLatticeMembers, latticeMembers)}`,
      `class Cloud:\n${stubsOf(pythonCloudMembers, cloudMembers)}`,
    ].join('\n'),
  );
  expect(expected).toContain('    def flush(self) -> None:\n');
  await expect(expected).toMatchFileSnapshot(STUBS);
});
