// The cases of docs/internals/runs.md#flows that the drawn flows lack: flushes, late answers, long
// back-offs.
import { droppedWritesOf } from '@stormglass/contract';
import {
  type ConsistencyLevel,
  consistencyLevels,
  type DagEdge,
  type DagNode,
  dependenciesOf,
  versionOf,
} from '@stormglass/core';
import { ATTEMPT_TIMEOUT_MS_DEFAULT } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type ClientStep, FIXED_DELAYS } from '../schedule/scenario.ts';
import { retryOf } from '../workload/drawn-plan.ts';
import { callId, flush, get, merge, put, type Script, work } from '../world/script.ts';

const ADD = { kind: 'counter', add: 1 } as const;
const TO_HANDLER: DagEdge = { from: 'f', to: 'handler', parameter: 'x', when: 'error' };

interface Flow {
  readonly f: Script;
  readonly node?: Omit<DagNode, 'id' | 'function' | 'dag'>;
  readonly handler?: Script;
  readonly level?: ConsistencyLevel;
  readonly diskMs?: number;
  readonly before?: Script;
}

/** Runs `before` by itself, and then `f`, with an error edge to `handler` if there is one. */
async function run({ f, node, handler, level = 'causal', diskMs = 0.05, before }: Flow) {
  const scripts = { f, ...(handler && { handler }), ...(before && { before }) };
  const invoke = (dag: string): ClientStep => ({ do: 'invoke', invocation: dag, dag, level });
  const nodes = [
    { id: 'f', function: 'f', ...node },
    { id: 'handler', function: 'handler' },
  ];
  const { history, events } = await runSimulation('1', {
    ...FAULT_FREE_SCENARIO,
    ...FIXED_DELAYS,
    workers: FAULT_FREE_SCENARIO.workers.slice(0, 1),
    diskUs: { min: diskMs * 1_000, max: diskMs * 1_000 },
    functions: Object.entries(scripts).map(([name, script]) => ({
      name,
      parameters: ['x'],
      required: name === 'f' && node?.arguments ? ['x'] : [],
      script,
    })),
    dags: [
      { name: 'flow', nodes: nodes.slice(0, handler ? 2 : 1), edges: handler ? [TO_HANDLER] : [] },
      ...(before ? [{ name: 'before', nodes: [{ id: 'b', function: 'before' }], edges: [] }] : []),
    ],
    clients: [[...(before ? [invoke('before')] : []), invoke('flow')]],
  });
  const trace = events.map(({ event }) => event);
  const values = history.flatMap((entry) =>
    entry.kind === 'final' && entry.value !== undefined
      ? [[entry.key, JSON.parse(entry.value)]]
      : [],
  );
  return {
    answer: history.findLast((one) => one.kind === 'answer'),
    stored: Object.fromEntries(values),
    history,
    trace,
    dropped: Array.from(droppedWritesOf(trace), (one) => ('key' in one ? one.key : '')),
  };
}

// `cloud.flush` is refused at serializable.
test.each(consistencyLevels)('a failed call keeps only what it has flushed: %s', async (level) => {
  const { answer, stored, dropped } = await run({
    level,
    *f() {
      yield* put('k', 'flushed');
      yield* merge('n', ADD);
      yield* flush();
      yield* put('k', 'dropped');
      yield* put('other', 'dropped');
      yield* merge('n', ADD);
      throw new Error('no');
    },
    *handler() {
      yield* merge('n', ADD);
      return [yield* get('k'), yield* get('other'), yield* get('n')];
    },
  });
  expect(answer?.results).toEqual([['handler', '["flushed",null,2]']]);
  expect(stored).toEqual({ k: 'flushed', n: 2 });
  expect(dropped).toEqual(['k', 'other', 'n']);
});

test('a flush that is in progress at the timeout counts as made', async () => {
  const { answer, stored } = await run({
    diskMs: 20,
    node: { timeoutMs: 100 },
    *before() {
      yield* merge('n', ADD);
    },
    *f() {
      yield* merge('n', ADD);
      yield* work(90);
      yield* flush();
      yield* merge('n', ADD);
    },
    *handler(error) {
      yield* merge('n', ADD);
      return [Reflect.get(Object(error), 'type'), yield* get('n')];
    },
  });
  expect(answer?.results).toEqual([['handler', '["timeout",3]']]);
  expect(stored).toEqual({ n: 3 });
});

test('a hundred retries and a handler add once, in one writer slot', async () => {
  const { answer, history, stored } = await run({
    node: { retry: { maxRetries: 100, delayMs: 0 } },
    *f() {
      yield* merge('n', ADD);
      throw new Error('no');
    },
    *handler() {
      yield* merge('n', ADD);
    },
  });
  expect([answer?.failure, stored]).toEqual([undefined, { n: 1 }]);
  const writes = history.filter((one) => one.kind === 'write');
  expect(writes).toHaveLength(102);
  expect(new Set(writes.flatMap(({ version }) => Object.keys(version))).size).toBe(1);
});

test("a handler's write depends on what the failed call has read, not on what it wrote", async () => {
  const { history } = await run({
    *before() {
      yield* put('cause', 1);
      yield* put('effect', 1);
    },
    *f() {
      // This dot hides the dependency of `effect` on `cause` in the causal context.
      yield* put('cause', 2);
      yield* get('effect');
      throw new Error('no');
    },
    *handler() {
      yield* put('last', 1);
    },
  });
  const [cause, , , last] = history.filter((one) => one.kind === 'write-result');
  const dependencies = dependenciesOf(last!.capsule);
  expect([...dependencies.keys()].toSorted()).toEqual(['cause', 'effect']);
  expect(dependencies.get('cause')).toEqual(versionOf(cause!.capsule));
});

test('back-offs double, and a long one restarts no attempt', async () => {
  const delayMs = 2 * ATTEMPT_TIMEOUT_MS_DEFAULT;
  const { answer, trace } = await run({
    node: { retry: { maxRetries: 2, delayMs } },
    *f() {
      const retry = retryOf(yield* callId());
      if (retry < 2) throw new Error('no');
      return retry;
    },
  });
  expect(answer).toMatchObject({ attempts: 1, results: [['f', '2']] });
  const pauses = trace.filter((one) => one.kind === 'function.retried');
  expect(pauses.map(({ retry }) => retry)).toEqual([1, 2]);
  for (const pause of pauses)
    expect(Math.abs(pause.delayMs / (delayMs * pause.retry) - 1)).toBeLessThanOrEqual(0.2);
});

test('a default that refers to an absent key fails the call, which the trace shows', async () => {
  const { answer, trace } = await run({
    node: { arguments: { x: { $ref: 'absent' } } },
    *f() {
      yield* put('k', 1);
    },
    *handler(error) {
      yield* work(1);
      return Reflect.get(Object(error), 'type');
    },
  });
  expect(answer?.results).toEqual([['handler', '"missing-argument"']]);
  const ends = trace.filter((one) => one.kind === 'function.finished');
  expect(ends.map(({ node, status }) => `${node} ${status}`)).toEqual([
    'f failed',
    'handler succeeded',
  ]);
});
