// The reduced list against all orders: both are played, and must give the same set of outcomes.
import { type ConsistencyLevel, consistencyLevels } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { listInterleavings } from './list-interleavings.ts';
import { parseProgram, type Program, type Step } from './program.ts';
import { playInterleaving } from './search-program.ts';

const programOf = (text: string): Program => parseProgram(text.split(/[;\n]/u));
const allOrders = (program: Program) => listInterleavings(program, () => true).interleavings;

async function outcomesOf(
  program: Program,
  interleavings: readonly (readonly Step[])[],
  level: ConsistencyLevel,
) {
  const outcomes = new Set<string>();
  for (const interleaving of interleavings) {
    const { runs, keys } = await playInterleaving([...program.opening, ...interleaving], level);
    outcomes.add(
      [...runs, ...keys]
        .map((fact) => JSON.stringify(fact))
        .toSorted()
        .join(),
    );
  }
  return [...outcomes].toSorted();
}

async function expectSameOutcomes(program: Program, level: ConsistencyLevel): Promise<void> {
  expect(await outcomesOf(program, listInterleavings(program).interleavings, level), level).toEqual(
    await outcomesOf(program, allOrders(program), level),
  );
}

test('without the reduction every interleaving is listed', () => {
  const program = programOf(
    'a@A get k; a@A get k; a@A get k; b@B get k; b@B get k; maybe warm C:k',
  );
  expect(allOrders(program)).toHaveLength(10 + 10 * 6);
  expect(listInterleavings(program).interleavings).toHaveLength(2);
});

test('short interleavings come first, then those with few changes of run', () => {
  const { interleavings } = listInterleavings(
    programOf('a@A get k; a@A put k=1; b@B get k; b@B put k=2; maybe late A'),
  );
  const names = interleavings.map((interleaving) =>
    interleaving.map(({ text }) => text[0]).join(''),
  );
  expect(names.slice(0, 5)).toEqual(['aabb', 'bbaa', 'baab', 'abba', 'aabbl']);
});

test.each(
  Object.entries({
    'a lost update': 'a@A get k; a@A put k=k+1; b@B get k; b@B put k=k+1',
    'writes that are stamped before their commit':
      'a@A put k=1; a@A put l=1; b@B put k=2; b@B put l=2',
    'a flush that another machine sees': 'a@A put k=1; a@A flush; a@A put k=2; b@B get k',
    'a put that fills its cache': 'a@A put k=1; a@A get l; maybe write k=2; b@A get k',
    'a crash at the end of a function': 'a.f@A get k; a.f@A put k=1; a.g@B get l; maybe crash A',
    'a version that another cache serves':
      'a.f@A get k; a.g@B get l; w@C put k=1; w@C put l=1; b@A get k',
  }),
)(
  'the reduction loses no outcome of %s',
  async (_, text) => {
    for (const level of consistencyLevels) await expectSameOutcomes(programOf(text), level);
  },
  60_000,
);

const operations = fc.constantFrom(
  'get k',
  'get l',
  'all k',
  'get k;get l',
  'get k;put k=RUN',
  'get k;put k=RUN;put l=RUN',
  'put k=RUN',
  'put l=RUN',
  'count l 1',
  'delete k',
  'put k=RUN;flush',
);

const drawnRun = (name: string, minLength: number) =>
  fc
    .array(fc.tuple(fc.constantFrom('A', 'B', 'C'), operations), {
      minLength,
      maxLength: minLength + 1,
    })
    .map((nodes) =>
      nodes.flatMap(([machine, body], index) =>
        body
          .split(';')
          .map((operation) => `${name}.f${index}@${machine} ${operation.replace('RUN', name)}`),
      ),
    );

const drawnProgram = fc
  .tuple(
    fc.subarray(['init k=0', 'warm A:k', 'warm B:k,l', 'late A', 'clock B +1min'], {
      maxLength: 3,
    }),
    drawnRun('a', 1),
    drawnRun('b', 1),
    drawnRun('c', 0),
    fc.subarray(
      [
        'maybe warm A:k',
        'maybe warm B:l',
        'maybe evict A:k',
        'maybe push',
        'maybe late B',
        'maybe crash A',
        'b continues a',
      ],
      { maxLength: 2 },
    ),
  )
  .map((parts) => parts.flat().join(';'))
  .filter((text) => {
    if (!text.includes('@A') || text.split(/@|maybe/u).length > 8) return false;
    // A program may not avoid the machine that dies after its last flush.
    if (text.includes('crash') && /@[BC] flush/u.test(text)) return false;
    const program = programOf(text);
    const orders = allOrders(program).length;
    return orders <= 150 && listInterleavings(program).interleavings.length < orders;
  });

test('the reduction loses no outcome of drawn programs', async () => {
  const property = fc.asyncProperty(
    drawnProgram,
    fc.constantFrom(...consistencyLevels),
    (text, level) => expectSameOutcomes(programOf(text), level),
  );
  await fc.assert(property, { seed: 1, numRuns: 15 });
});
