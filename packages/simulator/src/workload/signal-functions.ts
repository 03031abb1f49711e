/**
 * The function that resumes and cancels runs, and the DAG of those runs.
 */
import { signalKeysOf } from '../schedule/note-steps.ts';
import type { ScenarioDag, ScenarioFunction } from '../schedule/scenario.ts';
import { flush, get, merge, nowUs, put, start } from '../world/script.ts';

const ONE = { kind: 'counter', add: 1 } as const;

export const SIGNALLED_WAIT = 'in/ok';

const resumed: ScenarioFunction = {
  name: 'resumed',
  parameters: ['name'],
  *script(name) {
    const [, mark, , resumes, read] = signalKeysOf(String(name));
    yield* put(read, (yield* get(mark)) ?? null);
    yield* merge(resumes, ONE);
  },
};

const reopen: ScenarioFunction = {
  name: 'reopen',
  parameters: [],
  *script() {
    yield* nowUs();
    throw new Error('Planned.');
  },
};

const countThenFail: ScenarioDag = {
  name: 'countThenFail',
  nodes: [
    { id: 'ok', wait: {} },
    { id: 'count', function: resumed.name },
    { id: 'checkpoint', wait: { timeoutMs: 0 } },
    { id: 'fail', function: reopen.name },
  ],
  edges: [
    { from: 'ok', to: 'count', parameter: 'name' },
    { from: 'count', to: 'checkpoint' },
    { from: 'checkpoint', to: 'fail' },
  ],
};

/** Its retry opens the same wait again, where a signal that took effect twice would be counted twice. */
export const signalled: ScenarioDag = {
  name: 'signalled',
  nodes: [{ id: 'in', dag: countThenFail.name, retry: { maxRetries: 1, delayMs: 0 } }],
  edges: [],
};

export const signaller: ScenarioFunction = {
  name: 'signaller',
  parameters: ['name', 'how', 'given', 'fails', 'flushes'],
  *script(name, how, given, fails, flushes) {
    const [ends, mark, target] = signalKeysOf(String(name));
    // Leaves the key in this cache as absent, where the resumed run may find it.
    yield* get(mark);
    yield* put(mark, yield* nowUs());
    const run = String(given ?? (yield* start(signalled.name, {})));
    yield* put(target, run);
    yield how === 'cancel'
      ? { type: 'cancel', run }
      : { type: 'resume', run, node: SIGNALLED_WAIT, value: JSON.stringify(name) };
    if (flushes === true) yield* flush();
    yield* merge(ends, ONE);
    if (fails === true) throw new Error('Planned.');
  },
};

export const signalFunctions = [signaller, resumed, reopen];
export const signalDags = [countThenFail, signalled];
