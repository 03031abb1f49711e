import fc from 'fast-check';
import { expect, test } from 'vitest';
import { PEAK_WINDOW_MS, planCluster } from './plan-cluster.ts';
import { planReplicas } from './plan-replicas.ts';

const LIMITS = { machinesMin: 1, machinesMax: 32, isPaused: false };
const ORDERS = {
  subject: 'the DAG orders',
  percentile: 99,
  limitMs: 20,
  nowMs: 12,
  floorMs: 10,
  floorCause: 'compare computes for 17 of the 20 ms',
};

/** Machines of four workers, whose calls take 8 ms. */
const snapshotOf = ({ machines, demand, peakDemand = demand, storageDemand = 0, ...rest }) => ({
  machines,
  wanted: machines,
  measuredMs: PEAK_WINDOW_MS,
  workers: { demand, peakDemand, threadsPerMachine: 4, serviceMs: 8 },
  storage: { demand: storageDemand, peakDemand: 0, threadsPerMachine: 1, serviceMs: 0.2 },
  objectives: [],
  ...rest,
});
const plan = (state, limits = {}) => planCluster(snapshotOf(state), { ...LIMITS, ...limits });

test('a fourfold load gets all its machines together, for the busier of workers and storage', () => {
  expect(plan({ machines: 3, demand: 32 })).toMatchObject({
    wanted: 12,
    actions: [{ type: 'machines', add: 9, why: expect.stringContaining('Workers are 267 % busy') }],
  });
  expect(plan({ machines: 3, demand: 1, storageDemand: 3 })).toMatchObject({
    wanted: 5,
    why: expect.stringContaining('Storage is 100 % busy'),
  });
});

test('a strict objective adds machines, unless its calls would miss it even without queueing', () => {
  const state = { machines: 3, demand: 8 };
  expect(plan(state).wanted).toBe(3);
  expect(plan({ ...state, objectives: [ORDERS] })).toMatchObject({
    wanted: 7,
    why: expect.stringContaining('30 % should keep p99 of the DAG orders under 20 ms'),
  });
  expect(plan({ ...state, objectives: [{ ...ORDERS, floorMs: 22, nowMs: 24 }] })).toMatchObject({
    wanted: 3,
    unmet: [
      'p99 of the DAG orders is 24 ms, not 20 ms: compare computes for 17 of the 20 ms. More machines would not help.',
    ],
  });
});

test('machines are removed a tenth at a time, once they have not been needed for ten measured minutes', () => {
  const calm = { machines: 20, demand: 2 };
  expect(plan({ ...calm, peakDemand: 52 }).wanted).toBe(20);
  expect(plan({ ...calm, measuredMs: PEAK_WINDOW_MS - 1 }).wanted).toBe(20);
  expect(plan(calm).wanted).toBe(18);
  expect(plan({ machines: 2, demand: 0 }).wanted).toBe(1);
});

test('the maximum and a pause are respected, and the plan says what they cost', () => {
  const busy = { machines: 3, demand: 32 };
  expect(plan(busy, { machinesMax: 4 })).toMatchObject({
    wanted: 4,
    unmet: ['The load needs 12 machines, but the maximum is 4.'],
  });
  expect(plan(busy, { isPaused: true })).toMatchObject({
    wanted: 3,
    unmet: ['The load needs 12 machines, but scaling is paused.'],
  });
});

test('under a load that varies by 9 %, the number of machines stays within the limits and does not oscillate', () => {
  const count = fc.integer({ min: 1, max: 32 });
  const shares = fc.array(fc.integer({ min: 92, max: 100 }), { minLength: 40, maxLength: 40 });
  fc.assert(
    fc.property(count, count, count, fc.nat(1_000), shares, (first, a, b, tenths, percents) => {
      const limits = { machinesMin: Math.min(a, b), machinesMax: Math.max(a, b) };
      const peakDemand = tenths / 10;
      const steps = [];
      let machines = plan({ machines: first, demand: peakDemand }, limits).wanted;
      for (const percent of percents) {
        const demand = (peakDemand * percent) / 100;
        const { wanted } = plan({ machines, demand, peakDemand }, limits);
        steps.push(Math.sign(wanted - machines));
        machines = wanted;
        expect(wanted >= limits.machinesMin && wanted <= limits.machinesMax).toBe(true);
      }
      expect(steps).not.toContain(1);
    }),
  );
});

test('a hot key gets replicas according to its writes, and keeps them until the writes have halved', () => {
  const replicasAt = (writes, replicas, limits = {}) =>
    planReplicas(
      { writes, peakWrites: writes, replicas },
      { hotKeyWrites: 500, replicasMax: 8, ...limits },
    )?.replicas;
  expect([500, 501, 3_000, 9_000].map((writes) => replicasAt(writes, 1))).toEqual([
    undefined,
    2,
    5,
    8,
  ]);
  expect([251, 250].map((writes) => replicasAt(writes, 2))).toEqual([undefined, 1]);
  expect(replicasAt(9_000, 1, { hotKeyWrites: 0 })).toBeUndefined();
});
