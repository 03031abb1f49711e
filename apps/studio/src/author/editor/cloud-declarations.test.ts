/**
 * The stormglass.d.ts of `stormglass init` has the rows that the editor completes. After a change to a row,
 * run this test with `--update`.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type CloudMember, cloudMembers, isMethod, latticeMembers } from '@stormglass/core';
import { expect, test } from 'vitest';

const FILE = fileURLToPath(new URL('../../../../cli/template/stormglass.d.ts', import.meta.url));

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

/** A long signature has its parameters on a line of their own, and long options on another. */
const linesOf = (signature: string): string[] =>
  signature.length <= 100
    ? [signature]
    : signature
        .replace(/\((.*)\): /u, '(\n  $1,\n): ')
        .replace(/(?<=.{50},) (?=options\?: \{.{50})/u, '\n  ')
        .split('\n');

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
  expect(expected).toContain('get<T = Cloud.Value>(key: string): Promise<T | undefined>;');
  expect(expected).toContain('counter(amount: number): Cloud.Lattice;');
  await expect(expected).toMatchFileSnapshot(FILE);
});
