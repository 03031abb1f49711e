// More calls than the workers or storage can take, in simulated time.
import { startSession } from '@stormglass/core';
import { expect, test } from 'vitest';
import { BULK_BYTES_MIN, INVOCATIONS_MAX } from '../../limits.ts';
import { LoadStage } from '../../testkit/load-stage.ts';

const SMALL = { computeMs: 0.1 };
const LOAD_MS = 8_000;

const times = (count, call) => Array.from({ length: count }, () => call());
const p95 = (answers) =>
  answers.map(({ tookMs }) => tookMs).toSorted((a, b) => a - b)[Math.floor(answers.length * 0.95)];
const served = (answers) => answers.filter(({ failure }) => failure === undefined);
const failures = (answers) => answers.flatMap(({ failure }) => failure?.type ?? []);

/**
 * Capacities are in calls per second. With long calls one worker stays free, and storage commits one call at
 * a time.
 */
const loads = [
  { kind: 'short', busy: { computeMs: 20 }, capacity: 150 },
  { kind: 'longer', busy: { computeMs: 50 }, capacity: 40 },
  { kind: 'long', busy: { computeMs: 140 }, capacity: 14 },
  { kind: 'waiting', busy: { computeMs: 20, sleepMs: 500 }, capacity: 100 },
  { kind: 'briefly waiting', busy: { computeMs: 45, sleepMs: 10 }, capacity: 44 },
  { kind: 'writing', busy: { computeMs: 0.2, commitMs: 10 }, capacity: 100 },
];

test.each(loads.flatMap((load) => [4, 10].map((factor) => ({ ...load, factor }))))(
  '[QUEUE1] at $factor times the capacity for $kind calls, goodput holds and only the excess is refused',
  ({ busy, capacity, factor }) => {
    const load = new LoadStage({ busy, small: SMALL });
    load.run(2_000, { busy: capacity / 2, small: 1 });
    load.drain();
    expect(failures(load.answers)).toEqual([]);
    const before = load.answers.length;
    load.run(LOAD_MS, { busy: capacity * factor, small: 20 });
    const inTime = served(load.answers.slice(before)).filter(
      ({ name, tookMs }) => name === 'busy' && tookMs <= 5_000,
    );
    const recoveryMs = load.drain();
    const { busy: ofBusy, small } = Object.groupBy(load.answers.slice(before), ({ name }) => name);
    const attempts = served(ofBusy).reduce((sum, one) => sum + one.attempts, 0);
    const refused = ofBusy.filter(({ failure }) => failure !== undefined);
    expect(inTime.length / (LOAD_MS / 1_000) / capacity).toBeGreaterThan(0.8);
    expect(attempts / served(ofBusy).length).toBeLessThan(1.1);
    expect(p95(served(ofBusy))).toBeLessThanOrEqual(5_000);
    expect(recoveryMs).toBeLessThan(3_000);
    expect(new Set(refused.map(({ failure }) => `${failure.type} ${failure.function}`))).toEqual(
      new Set(['overloaded busy']),
    );
    expect(refused.filter(({ tookMs }) => tookMs === 0).length / refused.length).toBeGreaterThan(
      0.85,
    );
    expect(failures(small)).toEqual([]);
    expect(p95(small)).toBeLessThanOrEqual(Math.max(10, 3 * busy.computeMs));
    expect(load.storageWaitMs).toBeLessThan(500);
  },
);

test.each([
  [200, { computeMs: 140 }],
  [1_000, { computeMs: 12, commitMs: 1 }],
  [1_500, { computeMs: 0.1, sleepMs: 1_000, commitMs: 0.1 }],
])(
  '[QUEUE2] a burst of %i calls like %j is accepted in full, even if other calls follow',
  (count, busy) => {
    const load = new LoadStage({ busy });
    const burst = new Set(times(count, () => load.call('busy')));
    load.run(4_000, { busy: 5 });
    load.drain();
    expect(served(load.answers).filter(({ invocation }) => burst.has(invocation))).toHaveLength(
      count,
    );
  },
);

// Half a core simulates a busy machine, on which the pacing is too fast.
test.each([2, 0.5])(
  '[QUEUE1] Python on %d cores withstands an overload from its first call',
  (pythonCores) => {
    const load = new LoadStage({ busy: { computeMs: 50, pythonCores }, small: SMALL });
    const capacity = pythonCores * 20;
    load.run(LOAD_MS, { busy: capacity * 4, small: 20 });
    expect(load.drain()).toBeLessThan(3_000);
    const { busy, small } = Object.groupBy(load.answers, ({ name }) => name);
    const inTime = served(busy).filter(({ tookMs }) => tookMs <= 5_000);
    expect(inTime.length / (LOAD_MS / 1_000) / capacity).toBeGreaterThan(0.8);
    expect(new Set(failures(busy))).toEqual(new Set(['overloaded']));
    expect([failures(small), p95(small) <= 10]).toEqual([[], true]);
  },
);

test('[QUEUE2] Python calls that sleep delay no other calls, and get no time slice', () => {
  const load = new LoadStage({ sleeps: { computeMs: 0.1, sleepMs: 1_000, pythonCores: 2 } });
  times(200, () => load.call('sleeps'));
  const starts = load.scene.stage.sent.filter(({ message }) => message.type === 'executor.start');
  expect(new Set(starts.map(({ message }) => message.sliceMs))).toEqual(new Set([undefined]));
  expect(load.drain()).toBeLessThan(1_300);
});

test('[QUEUE2] a thousand calls sleep concurrently', () => {
  const load = new LoadStage({ sleeps: { computeMs: 0.1, sleepMs: 1_000 } });
  times(1_000, () => load.call('sleeps'));
  expect(load.drain()).toBeLessThan(1_100);
});

test('[QUEUE2] a thousand calls that sleep are accepted even while the only worker is slow to begin them', () => {
  const functions = { sleeps: { computeMs: 0.1, sleepMs: 1_000 }, slows: { computeMs: 1_800 } };
  const load = new LoadStage(functions, { workers: 1, workersMax: 1 });
  load.call('sleeps');
  load.drain();
  load.call('slows');
  load.run(2_000, { sleeps: 500 });
  load.drain();
  expect(failures(load.answers)).toEqual([]);
});

test('[QUEUE1] a large QUEUE_MS refuses nothing, and a deployment does not end the refusals', () => {
  const patient = new LoadStage({ busy: { computeMs: 20 } }, { queueMs: 60_000 });
  patient.run(3_000, { busy: 600 });
  patient.drain();
  expect(failures(patient.answers)).toEqual([]);
  const load = new LoadStage({ busy: { computeMs: 20 }, other: SMALL });
  load.run(1_500, { busy: 600 });
  load.deploy('other');
  const invocation = load.call('busy');
  load.run(1);
  expect(load.answers.at(-1)).toMatchObject({ invocation, attempts: 0, refusal: 'queue' });
});

/** Offers calls like a server that respects `fullForMs`. Returns the fraction that the scheduler refused. */
function offerHeeding(load, perSecond) {
  let [seen, fullUntilMs, refusedBefore] = [load.answers.length, 0, 0];
  for (let ms = 0; ms < LOAD_MS; ms += 1_000 / perSecond) {
    if (load.nowMs < fullUntilMs) refusedBefore += 1;
    else {
      load.call('busy', { refusedBefore });
      refusedBefore = 0;
    }
    load.run(1_000 / perSecond);
    for (const { fullForMs } of load.answers.slice(seen))
      if (fullForMs !== undefined) fullUntilMs = load.nowMs + fullForMs;
    seen = load.answers.length;
  }
  return failures(load.answers).length / ((perSecond * LOAD_MS) / 1_000);
}

test.each(loads.filter(({ kind }) => kind === 'short' || kind === 'writing'))(
  '[QUEUE6] a sender that refuses $kind calls itself while their function queue stays full loses no goodput',
  ({ busy }) => {
    const [heeding, asking] = [new LoadStage({ busy }), new LoadStage({ busy })];
    expect(offerHeeding(heeding, 1_000)).toBeLessThan(0.1);
    asking.run(LOAD_MS, { busy: 1_000 });
    expect(served(heeding.answers).length / served(asking.answers).length).toBeGreaterThan(0.99);
    expect(heeding.drain()).toBeLessThan(3_000);
    expect(p95(served(heeding.answers))).toBeLessThanOrEqual(5_000);
  },
);

test.each([
  [1_000, true],
  [50, false],
])('[QUEUE6] with %i calls a second that the sender refuses, a burst is cut: %s', (rate, isCut) => {
  const load = new LoadStage({ busy: { computeMs: 12, commitMs: 1 } });
  const burst = new Set(times(1_500, () => load.call('busy')));
  offerHeeding(load, rate);
  load.drain();
  const ofBurst = load.answers.filter(({ invocation }) => burst.has(invocation));
  expect(failures(ofBurst).length > 0).toBe(isCut);
});

test('[QUEUE6] a function queue of calls that may be long is never reported as permanently full', () => {
  const load = new LoadStage({ busy: { computeMs: 140 } }, { workers: 8, workersMax: 8 });
  load.run(4_000, { busy: 200 });
  expect(failures(load.answers)).toContain('overloaded');
  expect(load.answers.filter(({ fullForMs }) => fullForMs !== undefined)).toEqual([]);
});

test('[QUEUE1] a function that fills the scheduler leaves room for others', () => {
  const load = new LoadStage({ sleeps: { computeMs: 0.1, sleepMs: 5_000 }, small: SMALL });
  times(INVOCATIONS_MAX + 1, () => load.call('sleeps'));
  load.call('small');
  load.run(20);
  expect(
    load.answers.map(({ name, refusal, failure }) => [name, refusal, failure?.function]),
  ).toEqual([
    ['sleeps', 'limit', 'sleeps'],
    ['small', undefined, undefined],
  ]);
});

test('[POOL6] short calls get one worker fewer than there are cores, and none is added for a brief wait or for storage', () => {
  const workersAfter = (busy, perSecond, cores = 2) => {
    const load = new LoadStage({ busy }, { workers: 1, workersMax: 8, cores });
    times(20, () => load.call('busy'));
    load.run(1_000, { busy: perSecond });
    return load.workers;
  };
  expect([1, 2, 4].map((cores) => workersAfter({ computeMs: 5 }, 1_000, cores))).toEqual([1, 1, 3]);
  expect(workersAfter({ computeMs: 20 }, 250)).toBe(3);
  expect(workersAfter({ computeMs: 2 }, 50, 4)).toBe(1);
  expect(workersAfter({ computeMs: 0.1, commitMs: 10 }, 400, 4)).toBe(1);
});

test('[POOL6] calls that wait and then compute briefly get no worker beyond the cores', () => {
  const load = new LoadStage(
    { busy: { computeMs: 20, sleepMs: 50 } },
    { workers: 1, workersMax: 8 },
  );
  load.call('busy');
  load.drain();
  load.run(1_000, { busy: 250 });
  expect(load.workers).toBe(2);
});

test('[QUEUE3] accepted invocations are never refused, lose no time, and let synchronous callers go first', () => {
  const load = new LoadStage({ busy: { computeMs: 20 } });
  for (let second = 0; second < 3; second += 1) {
    times(400, () => load.call('busy', { isAccepted: true, timeoutMs: 200 }));
    load.run(1_000);
  }
  const called = load.call('busy');
  load.drain();
  expect(failures(load.answers)).toEqual([]);
  expect(load.answers.find(({ invocation }) => invocation === called).tookMs).toBeLessThan(50);
});

test('[QUEUE3] the timeout of an accepted invocation counts from its start', () => {
  const load = new LoadStage(
    { sleeps: { computeMs: 1, sleepMs: 9_000 } },
    { workers: 0, workersMax: 0 },
  );
  load.call('sleeps', { isAccepted: true, timeoutMs: 500 });
  load.run(2_000);
  load.scene.join('w1');
  load.drain();
  expect(load.answers).toMatchObject([{ tookMs: 2_500, failure: { type: 'timeout' } }]);
});

test.each([
  ['has never begun', 2_000, 'overloaded'],
  ['has waited for most of it', 900, 'overloaded'],
  ['has hardly waited', 50, 'timeout'],
])('[QUEUE4] a call whose time is over and that %s', (_, waitMs, type) => {
  const load = new LoadStage(
    { sleeps: { computeMs: 1, sleepMs: 2_000 } },
    { workers: 0, workersMax: 0 },
  );
  load.call('sleeps', { timeoutMs: 1_000, identity: { key: 'k', digests: new Map() } });
  load.run(waitMs);
  load.scene.join('w1');
  load.run(1_000 - waitMs);
  // Only a timeout becomes the answer under the idempotency key.
  const isRecorded = load.scene.stage.sent.some(({ message }) => message.type === 'storage.commit');
  load.drain();
  expect([failures(load.answers), isRecorded]).toEqual([[type], type === 'timeout']);
});

test.each([
  [600_000, 'unavailable'],
  [100_000, 'timeout'],
])(
  '[QUEUE4] a run that storage has stalled for %i µs of its second ends as %s',
  (stalledUs, type) => {
    const load = new LoadStage({ reads: { computeMs: 1, sleepMs: 2_000 } });
    const invocation = load.call('reads', { timeoutMs: 1_000 });
    const progress = { invocation, attempt: 1, executor: 'w1/e1', isBusy: true, finished: 0 };
    load.scene.scheduler.receive({ type: 'scheduler.progress', ...progress, stalledUs });
    load.drain();
    expect(failures(load.answers)).toEqual([type]);
  },
);

test('[QUEUE4] a call that has waited behind another call on the only worker is not blamed for its timeout', () => {
  const load = new LoadStage(
    { loops: { computeMs: 3_000 }, small: SMALL },
    { workers: 1, workersMax: 1 },
  );
  load.call('loops');
  load.call('small', { timeoutMs: 2_000 });
  load.drain();
  expect(load.answers[0]).toMatchObject({
    name: 'small',
    attempts: 1,
    failure: { type: 'overloaded' },
  });
});

test.each([
  [false, 'overloaded'],
  [true, 'unavailable'],
])('[QUEUE4] a run that finds no instance, with effects before: %s, ends as %s', (sends, type) => {
  const load = new LoadStage({ f: { computeMs: 1, sleepMs: 2_000 } });
  const call = { invocation: load.call('f'), attempt: 1, node: 'f' };
  if (sends) load.scene.askToSend(call.invocation, 1, 'f');
  const failure = { type: 'overloaded', detail: 'All instances stayed busy.', node: 'f' };
  load.scene.scheduler.receive({ type: 'scheduler.failed', ...call, failure, participants: [] });
  load.drain();
  expect(failures(load.answers)).toEqual([type]);
});

test('[QUEUE5] a call whose caller has hung up is dropped, unless it has begun', () => {
  const load = new LoadStage({ busy: { computeMs: 20 } }, { workers: 1, workersMax: 1 });
  load.call('busy');
  load.drain();
  for (const invocation of times(2, () => load.call('busy')))
    load.scene.scheduler.receive({ type: 'scheduler.cancel', invocation, isAbandoned: true });
  load.drain();
  expect(
    load.answers.map(({ invocation, workers, failure }) => [invocation, workers, failure?.type]),
  ).toEqual([
    ['i0', ['w1'], undefined],
    ['i2', [], 'overloaded'],
    ['i1', ['w1'], undefined],
  ]);
});

test('[QUEUE1] a lost report of a start blocks a worker only until the next probe', () => {
  const load = new LoadStage(
    { sleeps: { computeMs: 1, sleepMs: 9_000 } },
    { workers: 1, workersMax: 1 },
  );
  const { scheduler, stage } = load.scene;
  const ids = times(6, () => load.call('sleeps'));
  expect(stage.take('executor.start').map(({ reportsStart }) => reportsStart)).toEqual([
    ...times(4, () => undefined),
    true,
  ]);
  const progress = { invocation: ids[4], attempt: 1, executor: 'w1/e1', isBusy: true, finished: 0 };
  scheduler.receive({ type: 'scheduler.progress', ...progress });
  expect(stage.take('executor.start')).toHaveLength(1);
});

test('[POOL8] calls with large results leave one worker to small calls', () => {
  const load = new LoadStage({ large: { computeMs: 0.1, sleepMs: 200 }, small: SMALL });
  const invocation = load.call('large');
  const session = startSession({ invocation, attempt: 1, level: 'lww' });
  const result = {
    invocation,
    attempt: 1,
    node: 'large',
    value: 'v'.repeat(BULK_BYTES_MIN),
    session,
  };
  load.scene.scheduler.receive({ type: 'scheduler.sink', ...result });
  load.call('small');
  load.drain();
  times(4, () => load.call('large'));
  load.call('small');
  load.drain();
  expect(new Set(load.answers.map(({ name, workers }) => `${name} ${workers?.join()}`))).toEqual(
    new Set(['large w1', 'small w1', 'small w2']),
  );
  expect(load.answers.findLast(({ name }) => name === 'small').workers).toEqual(['w2']);
});
