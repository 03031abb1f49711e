// The exceptions that only running machines meet: each schedule asserts that it does.
import { expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { limitedDagOf } from '../schedule/limited-step.ts';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { perform } from '../workload/drawn-plan.ts';
import { limitedFunctions } from '../workload/limited-runs.ts';

const ALONE = { name: 'alone', nodes: [{ id: 'n1', function: 'perform' }], edges: [] };
const ENGINE_FAULT = { id: 'engine', kind: 'engine', host: 'h1', share: 1, lateMs: 0 };

const play = (count, clients, faults, options = {}) => {
  const machines = { count, leaseMs: 4_000, faults };
  const scenario = {
    ...FAULT_FREE_SCENARIO,
    functions: [perform],
    dags: [ALONE],
    clients,
    machines,
  };
  return runSchedule({ seed: '1', scenario }, { isStrict: false, keepsEvents: false, ...options });
};

test('[SIM7] the workers of an ended machine run on after a compaction, and their attempt is left out', async () => {
  const plan = [{ get: 'k' }, { workMs: 8_000 }, { get: 'k' }, { put: 'k', value: 'too late' }];
  const args = new Map([['n1', new Map([['plan', { value: plan }]])]]);
  const client = [
    { do: 'put', key: 'k', value: 'old' },
    { do: 'invoke', invocation: 'i', dag: 'alone', level: 'causal', arguments: args },
  ];
  // The client's second request goes to the second machine.
  const pause = {
    id: 'pause',
    kind: 'pause',
    host: 'h2',
    hasWorkers: false,
    atMs: 200,
    durationMs: 10_000,
  };
  const compaction = { id: 'compaction', kind: 'compaction', host: 'h1', atMs: 6_000 };
  const { simulation, violations } = await play(2, [client], [pause, compaction]);
  expect(violations).toEqual([]);
  expect(simulation.history).toContainEqual(
    expect.objectContaining({ kind: 'left-out', invocation: 'i' }),
  );
});

test('[LIV3] the faults have not healed while a machine is paused, even if its lease is still valid', async () => {
  const client = [
    { do: 'put', key: 'k', value: 1 },
    { do: 'wait', durationMs: 300 },
  ];
  const pause = { id: 'pause', kind: 'pause', host: 'h2', atMs: 200, durationMs: 7_000 };
  const { simulation, violations } = await play(2, [client], [pause]);
  expect(violations).toEqual([]);
  expect(simulation.history).toContainEqual(
    expect.objectContaining({ kind: 'probe', what: 'A call through h2.2' }),
  );
});

test('[SIM18] a full engine refuses a request for replicas, but the request must be answered', async () => {
  const client = [
    { do: 'put', key: 'k', value: 1 },
    { do: 'wait', durationMs: 200 },
    { do: 'replicate', key: 'k', count: 2 },
  ];
  const full = { ...ENGINE_FAULT, manner: 'full', hitsAll: true, atMs: 100, durationMs: 1_000 };
  const refusals = [];
  const onDelivery = (_, { type, failure }) => {
    if (type === 'storage.replicas-result' && failure) refusals.push(failure.type);
  };
  expect((await play(1, [client], [full], { onDelivery })).violations).toEqual([]);
  expect(refusals).toEqual(['storage-full']);
  const withoutRefusals = (options, create) => {
    const send = (to, message) => {
      if (message.type !== 'storage.replicas-result' || !message.failure)
        options.ports.transport.send(to, message);
    };
    return create({ ...options, ports: { ...options.ports, transport: { send } } });
  };
  const silent = await play(1, [client], [{ ...full, durationMs: 61_000 }], {
    plant: () => ({ machine: withoutRefusals }),
  });
  expect(silent.violations.map(({ kind }) => kind)).toContain('answers');
});

/** A run waits for an hour. The engine is full until the client's last write, which it refuses. */
async function restAfterFullEngine(options = {}) {
  const step = {
    ...{ do: 'limited', name: 'x', level: 'lww', limits: [{ concurrent: 1 }], waitMs: 3_600_000 },
    runs: [{ manner: 'accepted', workMs: 1, afterMs: 0 }],
  };
  const full = { ...ENGINE_FAULT, manner: 'full', hitsAll: true, atMs: 1_000, durationMs: 5_000 };
  const scenario = {
    ...FAULT_FREE_SCENARIO,
    functions: limitedFunctions,
    dags: [limitedDagOf(step)],
    clients: [[step, { do: 'put', key: 'k', value: 1 }]],
    machines: { count: 1, leaseMs: 4_000, faults: [full], hasServices: true },
  };
  // An idle machine has two turns a second, and a long chain of promises would take until it has room again.
  const steerMachines = async ({ queue }) => {
    for (let atMs = 1_000; atMs < 2_000; atMs += 10) queue.after(atMs * 1_000, () => undefined);
  };
  const { simulation, violations } = await runSchedule(
    { seed: '1', scenario },
    { isStrict: false, keepsEvents: false, steerMachines, ...options },
  );
  return {
    resumes: simulation.history.flatMap(({ what, outcome }) => (what === 'resume' ? outcome : [])),
    sentences: violations.map(({ sentence }) => sentence),
  };
}

test('[SIM36] a resume at rest may be refused just after the engine was full, and is sent again', async () => {
  const { resumes, sentences } = await restAfterFullEngine();
  expect(sentences).toEqual([]);
  expect([resumes[0], resumes.at(-1)]).toEqual(['storage-full', 'ok']);
});

test('[SIM36] a controller that keeps refusing after the engine was full leaves its run suspended', async () => {
  let shortage;
  const controllerStore = (store) => ({
    ...store,
    reserve: (bytes) => (shortage ??= store.reserve(bytes)),
  });
  const { sentences } = await restAfterFullEngine({ plant: () => ({ controllerStore }) });
  expect(sentences).toEqual(['x has left x/0 suspended']);
});
