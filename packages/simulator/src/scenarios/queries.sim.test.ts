// Random indexes, values and queries against a model that sorts decoded values.
import { allLevels, parseQuery } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type ScenarioFunction } from '../schedule/scenario.ts';
import { put, remove, type ScriptRun } from '../world/script.ts';

type Field = null | boolean | number | string | readonly number[] | undefined;
type Value = { readonly a: Field; readonly b: { readonly c: Field } };
type Write = readonly [key: string, value: Value | undefined];
type Bounds = Partial<Record<'gt' | 'gte' | 'lt' | 'lte', number | string>>;

const NUMBERS = [-1e300, -2, -0.5, 0, 5e-324, 2, 10];
const TEXTS = ['', '\0', '\u0001', 'a', 'a\0', 'a:', 'ab', '~', '\uD7FF', '\u{1F300}', '\uFFEE'];
const scalar = fc.constantFrom<Field>(null, false, true, 0, 'a', ...NUMBERS, ...TEXTS);
const field = fc.oneof(scalar, fc.constantFrom<Field>(undefined, [1], [0], 0, 0, 'a', 'a'));
const writes = (maxLength: number) =>
  fc.array(
    fc.tuple(
      fc
        .tuple(fc.constantFrom('k', 'k', 'k', 'l'), fc.nat(3), fc.constantFrom(...TEXTS))
        .map((parts) => parts.join('')),
      fc.option(fc.record({ a: field, b: fc.record({ c: field }) }), { nil: undefined }),
    ),
    { maxLength, size: 'max' },
  );
const boundsOf = (values: readonly (number | string)[]): fc.Arbitrary<Bounds> =>
  fc
    .tuple(fc.constantFrom('gt', 'gte'), fc.constantFrom('lt', 'lte'), fc.nat(2))
    .chain(([low, high, which]) =>
      fc.record(
        Object.fromEntries(
          [[low], [high], [low, high]][which]!.map((name) => [name, fc.constantFrom(...values)]),
        ),
      ),
    );
const bounds = fc.oneof(boundsOf(NUMBERS), boundsOf(TEXTS));
const equal = fc.oneof(fc.constantFrom<Field>(0, 'a', null), scalar);
const subject = fc.oneof(
  fc.record({
    index: fc.constant('i'),
    where: fc.oneof(
      fc.constant({}),
      fc.record({ a: fc.oneof(equal, bounds) }),
      fc.record({ a: equal, 'b.c': fc.oneof(equal, bounds) }),
    ),
  }),
  fc.record({
    prefix: fc.constantFrom('', 'k', 'k1'),
    where: fc.oneof(
      fc.constant({}),
      fc.record({ $key: boundsOf(['k', 'k1', 'k1a', 'k2\0', 'l']) }),
    ),
  }),
);
const drawnQuery = fc.record({
  subject,
  order: fc.constantFrom('asc', 'desc'),
  limit: fc.constantFrom(1, 3, 100),
});
type Drawn = typeof drawnQuery extends fc.Arbitrary<infer One> ? One : never;

const rankOf = (actual: Field): number =>
  [null, false, true].includes(actual ?? null)
    ? [null, false, true].indexOf(actual ?? null)
    : 3 + ['number', 'string', 'object'].indexOf(typeof actual);

function compare(a: Field, b: Field): number {
  const isScalar = rankOf(a) === rankOf(b) && [3, 4].includes(rankOf(a));
  return isScalar ? Number(a! > b!) - Number(a! < b!) : rankOf(a) - rankOf(b);
}

const MATCHING_ORDERS = { gt: [1], gte: [0, 1], lt: [-1], lte: [-1, 0] };

const matches = (actual: Field, wanted: Field | Bounds): boolean =>
  typeof wanted === 'object' && wanted !== null
    ? Object.entries(wanted).every(
        ([name, bound]) =>
          typeof actual === typeof bound && MATCHING_ORDERS[name].includes(compare(actual, bound)),
      )
    : compare(actual, wanted) === 0;

function modelKeys(all: readonly Write[], { subject: asked, order }: Drawn): string[] {
  const rows = [...new Map(all)].flatMap(([key, value]) =>
    value && key.startsWith('prefix' in asked ? asked.prefix : 'k')
      ? [{ a: value.a, 'b.c': value.b.c, $key: key }]
      : [],
  );
  const keys = rows
    .filter((row) => Object.entries(asked.where).every(([name, one]) => matches(row[name], one)))
    .toSorted(
      (x, y) =>
        ('index' in asked && (compare(x.a, y.a) || compare(x['b.c'], y['b.c']))) ||
        compare(x.$key, y.$key),
    )
    .map(({ $key }) => $key);
  return order === 'desc' ? keys.toReversed() : keys;
}

function* ask(type: 'query' | 'count', options: object): ScriptRun {
  const reply = yield { type, options: JSON.stringify(options) };
  return reply.status === 'values' ? JSON.parse(reply.values[0]!) : reply;
}

/** Writes, and then returns the keys of all pages and the count of each query. */
const querying = (own: readonly Write[], queries: readonly Drawn[]): ScenarioFunction => ({
  name: 'querying',
  parameters: [],
  *script() {
    for (const [key, value] of own) yield* value ? put(key, value) : remove(key);
    const answers = [];
    for (const { subject: asked, order, limit } of queries) {
      const keys = [];
      let cursor: string | undefined;
      do {
        const page = Object(yield* ask('query', { ...asked, order, limit, cursor }));
        keys.push(...page.rows.map(({ key }) => key));
        ({ cursor } = page);
      } while (cursor !== undefined);
      answers.push([keys, yield* ask('count', asked)]);
    }
    return answers;
  },
});

test('[QRY2] [QRY4] pages and counts are those of a model, for clients and over own writes', async () => {
  const drawn = fc.record({
    before: writes(30),
    after: writes(15),
    own: writes(5),
    queries: fc.array(drawnQuery, { minLength: 6, maxLength: 6 }),
    level: fc.constantFrom(...allLevels),
  });
  const property = fc.asyncProperty(drawn, async ({ before, after, own, queries, level }) => {
    const scenario = {
      ...FAULT_FREE_SCENARIO,
      sharesMachine: true,
      functions: [querying(own, queries)],
    };
    await runSimulation('1', scenario, {
      isStrict: false,
      recordsRest: false,
      steer: async ({ cluster, wait }) => {
        const { client } = await cluster.connect();
        const write = async (all: readonly Write[]): Promise<void> => {
          for (const [key, value] of all)
            await client.write({ key, value: value ? JSON.stringify(value) : null });
        };
        await write(before);
        await client.indexes.create([{ name: 'i', prefix: 'k', fields: ['a', 'b.c'] }]);
        await write(after);
        await wait(50);
        for (const spec of queries) {
          const query = parseQuery('query', {
            ...spec.subject,
            order: spec.order,
            limit: spec.limit,
          });
          const page = query.ok ? await client.query('query', query.value) : query;
          expect(page.ok ? page.value.rows.map(({ key }) => key) : page).toEqual(
            modelKeys([...before, ...after], spec).slice(0, spec.limit),
          );
        }
        const { results, failure } = await client.invoke({
          invocation: 'run',
          target: { function: 'querying' },
          arguments: new Map(),
          consistency: level,
          trace: false,
        });
        const expected = queries.map((query) => modelKeys([...before, ...after, ...own], query));
        expect(failure ?? JSON.parse(results.get('querying')!)).toEqual(
          expected.map((keys) => [keys, keys.length]),
        );
      },
    });
  });
  await fc.assert(property, { numRuns: 25 });
});
