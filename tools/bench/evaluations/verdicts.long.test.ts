import { expect, test } from 'vitest';
import { compositionTable } from './composition.ts';
import { elasticityTable } from './elasticity.ts';
import { localityTables } from './locality.ts';
import { judge, overloadTables } from './overload.ts';
import { crossingOf } from './reads.ts';
import { throughputTable } from './throughput.ts';
import { checkKeptItems } from './workflow-stormglass.ts';
import { checkReceipt, workflowsTables } from './workflows.ts';

const barsOf = (group: string, medians: Record<string, number>) =>
  Object.entries(medians).map(([name, median]) => ({ name, group, median }));
const linesOf = (rates: Record<string, number[]>) =>
  Object.entries(rates).map(([name, [low, high]]) => ({
    name,
    points: [
      { x: 1, y: low },
      { x: 4, y: high },
    ],
  }));

test('composition names its losses, and compares only those of the same durability', () => {
  const bars = [
    ...barsOf('memory', {
      Stormglass: 1,
      Dask: 12,
      'Fastify alone': 0.25,
      workerd: 0.5,
      'Stormglass, Python': 3,
    }),
    ...barsOf('disk', { 'Stormglass, two puts': 2 }),
  ];
  expect(compositionTable(bars).rows).toEqual([
    ['Stormglass', '1', 'Fastify alone', '0.25', '4.00'],
    ['', '', 'workerd', '0.5', '2.00'],
    ['', '', 'Dask', '12', '0.083'],
    ['Stormglass, Python', '3', 'Dask', '12', '0.25'],
    ['Stormglass, two puts', '2', '–', '–', '–'],
  ]);
});

const curvesOf = (times: Record<string, number[]>) =>
  Object.entries(times).map(([name, ms]) => ({
    name,
    points: [1, 10, 100].map((x, at) => ({ x, y: ms[at] })),
  }));

test.each([
  ['between two measured numbers', [0.5, 2.5, 20], 6],
  ['at the first read', [2, 3, 4], 1],
  ['after the last loss, whatever came before', [2, 1, 4], 56],
  ['nowhere, if the most reads lose', [2, 3, 1], undefined],
])('the curves of dependent reads cross %s', (_, rival, crossing) => {
  expect(crossingOf(curvesOf({ Stormglass: [1, 2, 3], rival }), 'rival')).toBe(crossing);
});

test('locality compares with both Redises, where they were measured', () => {
  const own = ['80 KB', '8 MB'].flatMap((size) =>
    barsOf(size, { 'Stormglass, hot': 1, 'Stormglass, cold': 6, 'Stormglass, hot, Python': 3 }),
  );
  const all = [
    ...own,
    ...barsOf('80 KB', { 'Fastify with Redis': 0.5, 'Fastify with a delayed Redis': 1.05 }),
    ...barsOf('8 MB', { 'Fastify with Redis': 2, 'Fastify with a delayed Redis': 4 }),
  ];
  expect(localityTables(all)[1]?.rows).toEqual([
    ['Hot ÷ local Redis', '2.00', '0.50'],
    ['Hot ÷ delayed Redis', '0.95', '0.25'],
    ['Cold ÷ local Redis', '12.00', '3.00'],
    ['Cold ÷ delayed Redis', '5.71', '1.50'],
    ['Hot, Python ÷ JavaScript', '3.00', '3.00'],
  ]);
  expect(localityTables(own)[1]?.rows[0]).toEqual(['Hot ÷ local Redis', '–', '–']);
});

test('throughput is compared at each skew', () => {
  const rival = 'Fastify with Redis (fsync)';
  const gets = linesOf({ Stormglass: [200, 300], [rival]: [40, 100] });
  expect(throughputTable('Gets', gets).rows).toEqual([
    ['1', '200', '5.00'],
    ['4', '300', '3.00'],
  ]);
});

test('workflows are compared within their granularity of saving, and losses are named', () => {
  const bars = [
    ...barsOf('Saved at the wait', {
      Stormglass: 20,
      'Stormglass, items in one function': 5,
      Restate: 10,
    }),
    ...barsOf('The list saved as a whole', { 'Stormglass, one checkpoint': 20, Restate: 10 }),
    ...barsOf('Each item saved', {
      'Stormglass, checkpoints': 40,
      'Stormglass, flushes': 80,
      Restate: 40,
    }),
  ];
  const rates = bars.map(({ name, group, median }) => ({
    name,
    group,
    count: 6_000 / median ** 2,
  }));
  expect(workflowsTables(bars, rates).map(({ rows }) => rows.map((row) => row.at(-1)))).toEqual([
    ['0.25', '4.00', '0.25', '4.00', '1.00', '0.25'],
    ['2.00', '0.50', '2.00', '0.50', '1.00', '2.00'],
  ]);
  expect(workflowsTables(bars, rates)[0]?.rows[3]?.[2]).toBe('Restate, which keeps each item');
});

test('a kill must come before the sum, and repeat no more items than its way allows', () => {
  const receipt = {
    total: 1,
    isLarge: false,
    billedAtMs: 20,
    shippedAtMs: 70,
    pricedAtMs: [1, 11],
  };
  expect(() => checkKeptItems(receipt, 10, 1)).not.toThrow();
  expect(() => checkKeptItems(receipt, 10, 0)).toThrow('1 of 2 items were priced again');
  expect(() => checkKeptItems(receipt, 30, 1)).toThrow('its sum before the kill');
});

test('a workflow with a wrong total or a short wait is refused', () => {
  // A large order: 12 of the first article at 100, plus 1, less a tenth.
  const order = { id: 1, items: 1, waitMs: 50 };
  const receipt = { total: 1_081, isLarge: true, billedAtMs: 0, shippedAtMs: 50 };
  expect(() => checkReceipt(order, receipt)).not.toThrow();
  expect(() => checkReceipt(order, { ...receipt, total: 1_201 })).toThrow('not a total of 1081');
  expect(() => checkReceipt(order, { ...receipt, shippedAtMs: 9 })).toThrow('waited 9 ms');
});

test('goodput leaves out answers that are late, early in the load, or after its end', () => {
  const replies = [
    [200, 0, 4_000],
    [200, 3_000, 3_000],
    [200, 5_000, 100],
    [200, 5_000, 200],
    [503, 6_000, 1],
    [500, 1_000, 1],
    [0, 6_900, 200],
  ].map(([status = 0, sentMs = 0, tookMs = 0]) => ({ status, sentMs, tookMs, text: '' }));
  expect(judge(replies, 7_000)).toEqual({
    goodput: 0.8,
    medianMs: 200,
    slowestMs: 4_000,
    refusedPercent: 25,
    errors: 1,
  });
});

test('overload is quoted at the load where Stormglass fares worst', () => {
  const usual = { medianMs: 1_000, slowestMs: 3_000, refusedPercent: 70, errors: 0 };
  const steps = [
    { ...usual, name: 'Stormglass', times: 0.5, goodput: 50 },
    { ...usual, name: 'Stormglass', times: 2, goodput: 95 },
    { ...usual, name: 'Stormglass', times: 4, goodput: 80 },
    { ...usual, name: 'Fastify', times: 4, goodput: 99, errors: 2 },
  ];
  const tables = overloadTables(steps, 100);
  expect(tables[1]?.rows).toEqual([
    ['Stormglass', '3', '0'],
    ['Fastify', '3', '2'],
  ]);
  expect(tables?.[0]?.head[0]).toMatch(/^At 4 times/u);
  expect(tables?.[0]?.rows).toEqual([
    ['Stormglass', '80 %', '1', '70 %'],
    ['Fastify', '99 %', '1', '70 %'],
  ]);
});

/** Four seconds at twice a capacity of 1, in which each machine answers one call. */
const stepOf = (counts: readonly number[]) => ({
  capacity: 1,
  seconds: counts.map((machines, at) => ({
    at,
    offered: 2,
    waitsMs: Array.from({ length: machines }, () => 30),
    scaling: { machines, wanted: 2 },
  })),
});

test('elasticity fails unless a machine comes, and counts the refused calls', () => {
  expect(() => elasticityTable(stepOf([1, 1, 1, 1]), 4)).toThrow(/No machine came.*wanted 2/u);
  expect(elasticityTable(stepOf([1, 1, 1, 2]), 4).rows.map(([, figure]) => figure)).toEqual([
    '1',
    '1 to 2',
    '3 s',
    '3 s',
    '3 of 8',
    '3 of 8',
    '30 ms',
  ]);
});
