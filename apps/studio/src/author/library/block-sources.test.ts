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
import drawn from './testkit/recorded-dags.json' with { type: 'json' };
import released from './testkit/recorded-blocks.json' with { type: 'json' };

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

test.each(released)('$code of $release has a successor with the same ports', ({ code, lines }) => {
  const source = lines.join('\n');
  const known = blockOfSource(source);
  expect(known?.code, fingerprintOf(source)).toBe(code);
  expect(portsOf(sourceOfCode(known?.code ?? 'get'))).toEqual(portsOf(source));
});

test('the code of every block in the drawings of 1.3.0 is recorded', () => {
  const recorded = released.map(({ lines }) => fingerprintOf(lines.join('\n')));
  expect(Object.entries(drawn.fingerprints).filter(([, each]) => !recorded.includes(each))).toEqual(
    [],
  );
});
