// The exceptions that only running machines meet: each schedule asserts that it does.
import { expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { CALM_SCENARIO } from '../schedule/scenario.ts';
import { perform } from '../workload/drawn-plan.ts';
import { leaveEffect } from '../workload/leave-effect.ts';

const ALONE = { name: 'alone', nodes: [{ id: 'n1', function: 'perform' }], edges: [] };
const ENGINE_FAULT = { id: 'engine', kind: 'engine', host: 'h1', share: 1, lateMs: 0 };

const play = (count, clients, faults, options = {}) => {
  const machines = { count, leaseMs: 4_000, faults };
  const scenario = { ...CALM_SCENARIO, functions: [perform], dags: [ALONE], clients, machines };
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

// The function needs 8 of its 10 seconds, and storage holds it up for more than the rest.
const PAUSE = {
  id: 'pause',
  kind: 'pause',
  host: 'h2',
  hasWorkers: false,
  atMs: 7_500,
  durationMs: 3_000,
};
const SLOW_DISK = {
  kind: 'slow-disk',
  atMs: 100,
  durationMs: 9_000,
  extraUs: { min: 1.2e6, max: 1.2e6 },
};

test.each([
  [
    'machines',
    {
      storages: ['s1', 's2', 's3', 's4', 's5', 's6'],
      machines: { count: 3, leaseMs: 4_000, hasServices: true, faults: [PAUSE] },
    },
  ],
  [
    'a single server',
    {
      hasServices: true,
      faults: ['s1', 's2'].map((machine) => Object.assign({ id: machine, machine }, SLOW_DISK)),
    },
  ],
])(
  '[SIM32] on %s a keyed call that storage holds up times out, and so does its accepted twin',
  async (_, world) => {
    const client = [
      { do: 'wait', durationMs: 200 },
      { do: 'accept', name: 'x', level: 'causal', workMs: 8_000, hasKey: true, twinBeforeMs: 100 },
    ];
    const scenario = { ...CALM_SCENARIO, functions: [leaveEffect], clients: [client], ...world };
    const { simulation, violations } = await runSchedule(
      { seed: '1', scenario },
      { isStrict: false },
    );
    expect(violations).toEqual([]);
    expect(simulation.history.filter(({ kind }) => kind === 'requested')).toMatchObject([
      { what: 'accept', isAccepted: true },
      { what: 'twin', outcome: 'timeout' },
    ]);
    expect(simulation.history.findLast(({ kind }) => kind === 'looked-up')).toMatchObject({
      status: 'failed',
      output: expect.stringContaining('"type":"timeout"'),
    });
  },
);

test('[SIM32] a keyed call whose time runs out in an outage leaves its accepted twin to succeed', async () => {
  const outage = {
    ...ENGINE_FAULT,
    manner: 'outage',
    hitsAll: true,
    atMs: 4_000,
    durationMs: 7_000,
  };
  const machines = { count: 3, leaseMs: 4_000, hasServices: true, faults: [outage] };
  const client = [
    { do: 'wait', durationMs: 200 },
    { do: 'accept', name: 'x', level: 'causal', workMs: 8_000, hasKey: true, twinBeforeMs: 100 },
  ];
  const scenario = { ...CALM_SCENARIO, functions: [leaveEffect], clients: [client], machines };
  const { simulation, violations } = await runSchedule(
    { seed: '1', scenario },
    { isStrict: false },
  );
  expect(violations).toEqual([]);
  expect(simulation.history.find(({ what }) => what === 'twin').outcome).not.toBe('timeout');
  expect(simulation.history.findLast(({ kind }) => kind === 'looked-up').status).toBe('succeeded');
});
