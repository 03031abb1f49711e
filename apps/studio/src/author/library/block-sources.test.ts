/**
 * The blocks' stored code is that of the typed source in `base/blocks`. After a change there, run this test with
 * `--update`, which writes the code and its fingerprints.
 */
import { fileURLToPath } from 'node:url';
import { checkFunction } from '@stormglass/functions/check';
import { defineFunction } from '@stormglass/functions/page';
import { expect, test } from 'vitest';
import { BLOCK_CODES, blockOfSource, fingerprintOf } from '../../base/document/block-versions.ts';
import { sourceOfCode } from './block-sources.ts';
import { buildBlock } from './testkit/build-block.ts';
import { OLDER_SOURCES } from './testkit/recorded-blocks.ts';

function portsOf(source: string) {
  const defined = defineFunction({ name: 'block', version: 1, language: 'javascript', source });
  return defined.ok ? defined.value.parameters : expect.unreachable(defined.failure.detail);
}

test('the stored code is built from the typed source', async () => {
  const built = await Promise.all(
    BLOCK_CODES.map(async (code) => [code, await buildBlock(code)] as const),
  );
  const expectFile = (path: string, entryOf: (source: string) => unknown) => {
    const entries = Object.fromEntries(built.map(([code, source]) => [code, entryOf(source)]));
    return expect(`${JSON.stringify(entries, undefined, 2)}\n`).toMatchFileSnapshot(
      fileURLToPath(new URL(path, import.meta.url)),
    );
  };
  await expectFile('built-blocks.json', (source) => source.split('\n'));
  await expectFile('../../base/document/current-fingerprints.json', fingerprintOf);
});

test.each(BLOCK_CODES)('the code of %s is known as today’s, until a user changes it', (code) => {
  const source = sourceOfCode(code);
  expect(blockOfSource(source), fingerprintOf(source)).toMatchObject({ code, isCurrent: true });
  expect(blockOfSource(source.replaceAll('\n', '\r\n'))).toMatchObject({ code });
  expect(blockOfSource(source.replace('export', 'console.log(1)\nexport'))).toBeUndefined();
});

test.each(BLOCK_CODES)('the editor finds no error in the code of %s', (code) => {
  expect(checkFunction({ source: sourceOfCode(code), language: 'javascript' })).toEqual([]);
});

test.each([...OLDER_SOURCES].filter(([code]) => /^(?:form|checked)-/u.test(code)))(
  'the older code of %s is known, and its successor has the same ports',
  (code, source) => {
    const known = blockOfSource(source);
    expect(known).toEqual({ code, isCurrent: false });
    expect(portsOf(sourceOfCode(known.code))).toEqual(portsOf(source));
  },
);
