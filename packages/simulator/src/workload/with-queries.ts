/**
 * Gives a drawn scenario indexes, runs that write the keys under them, and runs and clients that query them.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { FIRST_INDEX, type QueryOptions, ROWS, ROWS_RUN } from '../schedule/query-steps.ts';
import type { ClientStep } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { drawTakeOvers } from './draw-faults.ts';
import { type Feature, invokeStep, times } from './with-features.ts';

const KEYS = times(5, (index) => `${ROWS}${index}`);
/** These are built and deleted beside the writes. */
const LATER_INDEXES = ['second', 'third'];
/** A value begins with the letter of its group. */
const GROUPS = { a: { gte: 'a', lt: 'b' }, b: { gte: 'b' } };

function drawOptions(random: Random, isCount: boolean): QueryOptions {
  const limit = drawOne(random, [1, 2, 100, 100]);
  const order = isCount ? {} : { order: drawOne(random, ['asc', 'desc'] as const) };
  if (drawChance(random, 0.25)) return { prefix: ROWS, limit, ...order };
  const index = drawChance(random, 0.7) ? FIRST_INDEX : drawOne(random, LATER_INDEXES);
  const range = drawOne(random, [GROUPS.a, GROUPS.a, GROUPS.b, undefined]);
  return { index, limit, ...order, ...(range && { where: { $value: range } }) };
}

function drawQuery(random: Random) {
  const query = drawOne(random, ['query', 'query', 'count'] as const);
  return { query, options: JSON.stringify(drawOptions(random, query === 'count')) };
}

function drawRowsPlan(random: Random, name: string): readonly unknown[] {
  const key = drawOne(random, KEYS);
  const other = drawOne(
    random,
    KEYS.filter((candidate) => candidate !== key),
  );
  const valueOf = (suffix: string): string => `${drawOne(random, ['a', 'b'])} ${name}${suffix}`;
  const write = { value: valueOf(''), ...(drawChance(random, 0.1) && { ttlMs: 20 }) };
  const [query, put, update] = [
    drawQuery(random),
    { put: key, ...write },
    { update: key, ...write },
  ];
  return drawOne<readonly unknown[]>(random, [
    [update],
    [update, { update: other, value: valueOf('.more') }],
    [{ get: key }, put],
    [{ get: key }, { remove: key }],
    [query],
    [query, update],
    [query, update],
    [put, query],
    [{ remove: key }, query],
    [{ get: key }, query],
  ]);
}

/** The clients begin each round together, so that their commits cross each other and the builds. */
function drawRounds(random: Random, level: ConsistencyLevel, roundsAtMs: readonly number[]) {
  const at = (durationMs: number): ClientStep => ({ do: 'wait', durationMs, isFromStart: true });
  const runners = times(3, (client) =>
    roundsAtMs.flatMap((atMs, round): readonly ClientStep[] => {
      const name = `${ROWS_RUN}${client}-${round}`;
      const run = invokeStep(level, name, drawRowsPlan(random, name));
      return [
        at(atMs),
        run,
        ...(drawChance(random, 0.3) ? [{ do: 'query', ...drawQuery(random) } as const] : []),
      ];
    }),
  );
  const builders = LATER_INDEXES.map((name) =>
    roundsAtMs
      .slice(1)
      .flatMap((atMs): readonly ClientStep[] => [
        ...(drawChance(random, 0.5) ? [at(atMs - 20), { do: 'delete-index', name } as const] : []),
        at(atMs + drawInteger(random, { min: -2, max: 3 })),
        { do: 'put-index', name },
      ]),
  );
  return [...runners, ...builders];
}

/** One run after the other moves the only row to another key, while others count the rows. */
function drawChase(random: Random, level: ConsistencyLevel): ClientStep[][] {
  const keys = KEYS.slice(0, drawOne(random, [2, 3]));
  const moves = times(12, (round) => {
    const name = `${ROWS_RUN}move-${round}`;
    const [from, to] = [keys[round % keys.length], keys[(round + 1) % keys.length]];
    return invokeStep(level, name, [{ remove: from }, { put: to, value: `a ${name}` }]);
  });
  const count = { query: 'count', options: JSON.stringify({ prefix: ROWS, limit: 100 }) };
  const counters = times(3, (client) =>
    times(6, (round) => invokeStep(level, `${ROWS_RUN}${client}-${round}`, [count])),
  );
  return [moves, ...counters];
}

export const withQueries: Feature = (random, level, scenario) => {
  const { machines, faults, workers } = scenario;
  const storages = [...new Set([...scenario.storages, 's3'])];
  const laterMs = drawInteger(random, { min: 200, max: 2.2 * (machines?.leaseMs ?? 100) });
  const roundsAtMs = times(6, (round) =>
    machines === undefined ? 20 + 70 * round : 20 + 70 * round + (round < 3 ? 0 : laterMs),
  );
  const clients = drawChance(random, 0.25)
    ? drawChase(random, level)
    : drawRounds(random, level, roundsAtMs);
  const targets = { workers: workers.map(({ id }) => id), storages, keys: KEYS };
  const crashes =
    machines === undefined && drawChance(random, 0.3)
      ? drawTakeOvers(random.fork('crashes'), targets)
      : [];
  return {
    ...scenario,
    storages,
    clients: [...scenario.clients, [{ do: 'put-index', name: FIRST_INDEX }], ...clients],
    faults: [...faults, ...crashes.map((crash) => ({ ...crash, id: `${crash.id} among queries` }))],
  };
};
