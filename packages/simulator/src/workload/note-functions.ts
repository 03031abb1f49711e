/**
 * The functions of starts and key triggers.
 */
import { isoTimeOf, isRecord } from '@stormglass/control';
import {
  partsOfTouch,
  replacedKeyOf,
  type RunSpan,
  startKeysOf,
  TOUCH_TTL_MS,
  watchKeysOf,
} from '../schedule/note-steps.ts';
import type { ScenarioDag, ScenarioFunction } from '../schedule/scenario.ts';
import {
  callId,
  flush,
  get,
  merge,
  nowUs,
  put,
  remove,
  start,
  update,
  work,
} from '../world/script.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';

const ONE = { kind: 'counter', add: 1 } as const;

/** Copies its starter's mark, which it must be able to read. */
const started: ScenarioFunction = {
  name: 'started',
  parameters: ['name', 'starter'],
  *script(name, by) {
    const [count, mark, began] = startKeysOf(String(name));
    yield* put(began, yield* nowUs());
    yield* put(mark, (yield* get(startKeysOf(String(by))[1])) ?? null);
    yield* merge(count, ONE);
  },
};

export const starter: ScenarioFunction = {
  name: 'starter',
  parameters: ['name', 'runs', 'fails', 'afterMs', 'flushes'],
  *script(name, runs, fails, afterMs, flushes) {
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
    if (flushes === true) yield* flush();
    yield* merge(count, ONE);
    if (fails === true) throw new Error('Planned.');
  },
};

/** A key trigger's function. If two ran side by side for one key, the older could write its copy last. */
export const copier: ScenarioFunction = {
  name: 'copier',
  isOfServices: true,
  parameters: ['name', 'workMs', 'change', 'echoes'],
  *script(name, workMs, given, echoes) {
    const { key, value = null, by, cause, before = null } = isRecord(given) ? given : {};
    const [, rest] = partsOfTouch(String(key).slice(watchKeysOf('')[0].length));
    const [, runs, copy, spans] = watchKeysOf(String(name) + rest);
    if (cause !== undefined) {
      yield* work(Number(workMs));
      // Two deletes that one sibling survives are equal changes, and their runs can end together.
      const seen = JSON.stringify([cause, before, value, yield* nowUs(), yield* callId()]);
      yield* merge(spans, { kind: 'set', elements: [seen] });
      yield* merge(runs, ONE);
      return;
    }
    if (Number(value) < 0) throw new Error('Planned.');
    const beganUs = yield* nowUs();
    yield* work(
      typeof value === 'number' && value % 2 === 1 ? Number(workMs) : Math.min(Number(workMs), 30),
    );
    const span: RunSpan = [beganUs, yield* nowUs(), typeof by === 'string' ? by : null];
    yield* put(copy, value);
    yield* merge(runs, ONE);
    yield* merge(spans, { kind: 'set', elements: [JSON.stringify(span)] });
    if (echoes === true) yield* put(String(key), Number(value) + 1);
  },
};

export const copyThenWait: ScenarioDag = {
  name: 'copyThenWait',
  nodes: [
    { id: 'copy', function: copier.name },
    { id: 'ok', wait: {} },
  ],
  edges: [{ from: 'copy', to: 'ok' }],
};

/** With this many further keys, a commit nearly always has several storage nodes. */
const SPREAD_KEYS = 4;

/** Changes a watched key. */
export const toucher: ScenarioFunction = {
  name: 'toucher',
  parameters: ['name', 'version', 'how', 'isSpread'],
  *script(name, version, how, isSpread) {
    const [key] = watchKeysOf(String(name));
    for (let index = 0; index < (isSpread === true ? SPREAD_KEYS : 0); index += 1)
      yield* put(`~/spread/${String(name)}/${index}`, index);
    if (version === null) yield* remove(key);
    else if (how === 'merge') yield* merge(key, { kind: 'counter', add: Number(version) });
    else if (how === 'update') {
      let replaced: unknown;
      yield* update(key, (before) => {
        replaced = before;
        return version;
      });
      if (replaced !== undefined) yield* put(replacedKeyOf(String(name), version), replaced);
    } else yield* put(key, version, how === 'expiry' ? TOUCH_TTL_MS : undefined);
    if (how === 'flush') yield* flush();
  },
};

export const noteFunctions = [starter, started, copier, toucher];
