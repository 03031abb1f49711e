/**
 * The functions of starts and key triggers.
 */
import { isoTimeOf, isRecord } from '@stormglass/control';
import { startKeysOf, watchKeysOf } from '../schedule/note-steps.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { get, merge, nowUs, put, start, work } from '../world/script.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';

const ONE = { kind: 'counter', add: 1 } as const;

/** Copies its starter's mark, which it must be able to read. */
const started: ScenarioFunction = {
  name: 'started',
  parameters: ['name', 'starter'],
  *script(name, by) {
    const [count, mark] = startKeysOf(String(name));
    yield* put(mark, (yield* get(startKeysOf(String(by))[1])) ?? null);
    yield* merge(count, ONE);
  },
};

export const starter: ScenarioFunction = {
  name: 'starter',
  parameters: ['name', 'runs', 'fails', 'afterMs'],
  *script(name, runs, fails, afterMs) {
    const [count, mark] = startKeysOf(String(name));
    // Leaves the key in this cache as absent, where a started run may find it.
    yield* get(mark);
    const beganUs = yield* nowUs();
    const at =
      typeof afterMs === 'number'
        ? isoTimeOf(WALL_START_MS + Math.floor(beganUs / 1000) + afterMs)
        : undefined;
    yield* put(mark, beganUs);
    for (let index = 0; index < Number(runs); index += 1)
      yield* start(started.name, { name: `${String(name)}/${index}`, starter: name }, at);
    yield* merge(count, ONE);
    if (fails === true) throw new Error('Planned.');
  },
};

/** A key trigger's function. If two ran side by side for one key, the older could write its copy last. */
export const copier: ScenarioFunction = {
  name: 'copier',
  parameters: ['name', 'workMs', 'change'],
  *script(_name, workMs, given) {
    const { key, value = null } = isRecord(given) ? given : {};
    const [, runs, copy] = watchKeysOf(String(key).slice(watchKeysOf('')[0].length));
    yield* work(typeof value === 'number' && value % 2 === 1 ? Number(workMs) : 1);
    yield* put(copy, value);
    yield* merge(runs, ONE);
  },
};

export const noteFunctions = [starter, started, copier];
