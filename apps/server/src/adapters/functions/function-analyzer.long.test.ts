import { expect, test } from 'vitest';
import { makeFunctionAnalyzer } from './function-analyzer.ts';

/** Node's type stripper takes twice as long for each level of nesting. */
const endless = `export default (a) => ${'a ? (b) : c => ('.repeat(40)}1${')'.repeat(40)}`;
const deep = `export default () => ${'('.repeat(100_000)}1${')'.repeat(100_000)}`;

test('a source that stalls the parser is refused in time, and blocks no other source', async () => {
  const analyze = makeFunctionAnalyzer();
  const refused = analyze({ name: 'f', source: endless, language: 'typescript', version: 1 });
  const ordinary = 'export default (x: number) => x';
  const first = await Promise.race([
    refused,
    analyze({ name: 'g', source: ordinary, language: 'typescript', version: 1 }),
  ]);
  expect(first).toMatchObject({
    ok: true,
    value: { definition: { name: 'g', parameters: [{ name: 'x' }] } },
  });
  expect(await refused).toMatchObject({
    ok: false,
    failure: { type: 'syntax-error', function: 'f', detail: expect.stringContaining('2 s') },
  });
});

test('a source is saved even if the search for its warnings takes too long', async () => {
  const source = `export default () => { ${'if (typeof a) a;'.repeat(30_000)} }`;
  expect(await makeFunctionAnalyzer()({ name: 'f', source, version: 1 })).toMatchObject({
    ok: true,
  });
});

test.each(['javascript', 'typescript'] as const)(
  'deep nesting in %s is answered, and does not affect the next source',
  async (language) => {
    const analyze = makeFunctionAnalyzer();
    const refused = await analyze({ name: 'f', source: deep, language, version: 1 });
    expect(refused).toMatchObject({
      ok: false,
      failure: { type: 'syntax-error', detail: expect.stringContaining('nested too deeply') },
    });
    const next = await analyze({
      name: 'f',
      source: 'export default (x) => x',
      language,
      version: 1,
    });
    expect(next.ok).toBe(true);
  },
);
