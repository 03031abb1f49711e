// Small runs whose keys would go to other customers in a new attempt or a retry.
import { describe, expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { SERVER_MACHINE } from '../schedule/scenario.ts';
import { scenarioOfShapes } from '../workload/draw-shapes.ts';

const PAY = { kind: 'pay', onFault: 'throw' };
const [BEFORE, AFTER] = [
  ['ben', 'cy', 'dan'],
  ['ann', 'ben', 'cy', 'dan'],
];
const run = (customers, failsAt = 0, keys = 'call') => ({ customers: [customers], keys, failsAt });
const callees = (inner, isParallel = false) => ({ kind: 'callees', isParallel, size: 1, inner });
const list = (inner, more) => ({
  kind: 'list',
  hasEachKey: true,
  concurrency: 8,
  size: 1,
  inner,
  ...more,
});

async function play(step, world, seed = '1') {
  const whole = {
    do: 'shape',
    name: 'x',
    level: 'causal',
    top: 'node',
    workMs: 10,
    faults: [],
    onMismatch: 'send',
    ...step,
  };
  const scenario = { ...scenarioOfShapes([whole]), ...world };
  const options = { isStrict: false, keepsEvents: false, probes: false };
  const { simulation, violations } = await runSchedule({ seed, scenario }, options);
  const { history = [] } = simulation ?? {};
  const marked = history
    .filter(({ kind }) => kind === 'marked')
    .map((mark) => mark.run.split('~')[0]);
  return {
    violations,
    outcomes: history
      .filter(({ kind }) => kind === 'billed')
      .map((end) =>
        marked.includes(end.run) && end.outcome === 'succeeded' ? 'marked' : end.outcome,
      ),
    charged: history
      .filter(({ hasActed }) => hasActed)
      .map(({ item }) => /"customer":"(\w+)"/u.exec(item)[1])
      .toSorted((a, b) => a.localeCompare(b)),
  };
}

const STOPPED = 'retry-does-not-fit';
const FAILED = 'function-failed';
const BY_DEFAULT = { onMismatch: undefined };

describe('a function that bills each customer in a callee is retried after one has signed up', () => {
  const step = { top: 'function', shape: callees(PAY), runs: [run(BEFORE, 100), run(AFTER)] };

  test('[FIT1] with onMismatch send one pays twice, and the run is marked', async () => {
    const charged = ['ben', 'cy', 'dan', 'dan'];
    expect(await play(step)).toEqual({ violations: [], outcomes: [FAILED, 'marked'], charged });
  });

  test("[FIT2] by default it stops, and with the customers' own keys sends only what is missing", async () => {
    const runs = [...step.runs, run(AFTER, 0, 'id')];
    expect(await play({ ...step, ...BY_DEFAULT, runs })).toEqual({
      violations: [],
      outcomes: [FAILED, STOPPED, 'succeeded'],
      charged: AFTER,
    });
  });
});

describe('a retry finds an item with an eachKey on the next page', () => {
  const shape = { kind: 'rounds', waits: true, readsAnew: true, size: 3, inner: list(PAY) };
  const step = { shape, runs: [run(BEFORE, 4), run(AFTER)] };

  test('[FIT1] with onMismatch send it pays twice, and the run is marked', async () => {
    const charged = [...AFTER, 'dan'];
    expect(await play(step)).toEqual({ violations: [], outcomes: [FAILED, 'marked'], charged });
  });

  test('[FIT1] by default it gets the first response', async () => {
    const played = await play({ ...step, ...BY_DEFAULT });
    expect(played).toEqual({ violations: [], outcomes: [FAILED, 'succeeded'], charged: AFTER });
  });
});

test.each([
  ['the nodes of a sub-DAG', { kind: 'branches', isParallel: true, inners: [PAY, PAY, PAY] }],
  ['parallel callees', callees(PAY, true)],
  ['items that wait', list({ kind: 'wait', isFirst: false, inner: PAY })],
])('[FIT2] %s take other invoice numbers in their second attempt', async (_, shape) => {
  const step = { shape, takesNumbers: true, runs: [run(BEFORE)] };
  expect(await play(step)).toMatchObject({ violations: [], outcomes: ['marked'] });
  expect(await play({ ...step, ...BY_DEFAULT })).toMatchObject({
    violations: [],
    outcomes: [STOPPED],
  });
});

const EQUAL = ['ben', 'cy', 'ben'];
const ROUNDS = { kind: 'rounds', waits: true, size: 1, inner: PAY };

test("[FIT1] a node's retry that reads other customers is judged like a retry of the run", async () => {
  const shape = { ...callees(PAY), readsAnew: true, hasRetry: true };
  const step = {
    shape,
    faults: [[3, '500']],
    runs: [{ ...run(BEFORE), customers: [BEFORE, AFTER] }],
  };
  expect(await play(step)).toMatchObject({ violations: [], outcomes: ['marked'] });
  expect(await play({ ...step, ...BY_DEFAULT })).toEqual({
    violations: [],
    outcomes: [STOPPED],
    charged: BEFORE,
  });
});

test.each(['call', 'id'])(
  "[FIT1] a node's retry that sends nothing leaves its first try's request open, with the keys %s",
  async (keys) => {
    const inner = { ...PAY, readsAnew: true, hasRetry: true };
    const runs = [{ ...run([], 0, keys), customers: [['ben'], []] }];
    const step = {
      shape: { kind: 'wait', isFirst: false, inner },
      faults: [[1, 'lost answer']],
      runs,
    };
    expect(await play(step)).toEqual({ violations: [], outcomes: ['marked'], charged: ['ben'] });
  },
);

test('[FIT1] a round under another key is marked if its call has not heard that a repeat was done', async () => {
  const runs = [run(['ben'], 100), run(['ben'])];
  const step = { shape: { ...PAY, onFault: 'round' }, faults: [[2, 'lost answer']], runs };
  expect(await play(step)).toEqual({
    violations: [],
    outcomes: [FAILED, 'marked'],
    charged: ['ben', 'ben'],
  });
});

test('[FIT1] such a round is marked even if it passes for an equal item that is yet to come', async () => {
  const shape = list({ ...PAY, onFault: 'round' }, { concurrency: 1 });
  const step = { shape, faults: [[3, '503']], runs: [run(['cy', 'cy'], 100), run(['cy', 'cy'])] };
  expect(await play(step)).toEqual({
    violations: [],
    outcomes: [FAILED, 'marked'],
    charged: ['cy', 'cy', 'cy'],
  });
});

test("[FIT2] a request that waits for the repeat guard does not leave once its node's retry has begun", async () => {
  // In the retry, the request for ann waits while its neighbour fails. The next try finds ben again.
  const shape = { ...callees(PAY, true), readsAnew: true, hasRetry: true };
  const customers = [
    ['ann', 'cy', 'dan'],
    ['ben', 'cy'],
  ];
  const runs = [run(['ben', 'cy'], 100), { ...run([]), customers }];
  const step = { shape, runs, faults: [[3, '503']], ...BY_DEFAULT };
  expect(await play(step)).toEqual({
    violations: [],
    outcomes: [FAILED, 'succeeded'],
    charged: ['ben', 'cy'],
  });
});

test("[FIT3] a node's retry around checkpoints knows the equal requests that those have committed", async () => {
  const step = {
    shape: { ...ROUNDS, hasRetry: true },
    faults: [[3, 'lost answer']],
    runs: [run(EQUAL)],
  };
  const charged = ['ben', 'ben', 'cy'];
  expect(await play({ ...step, ...BY_DEFAULT })).toEqual({
    violations: [],
    outcomes: ['succeeded'],
    charged,
  });
});

test('[FIT3] a request that was corrected may leave again after its repeat was lost', async () => {
  const runs = [run(['cy'], 100), run(['cy'])];
  const step = {
    shape: PAY,
    correctsBody: true,
    faults: [[3, 'lost request']],
    runs,
    ...BY_DEFAULT,
  };
  const outcomes = [FAILED, FAILED, 'succeeded'];
  expect(await play(step)).toEqual({ violations: [], outcomes, charged: ['cy'] });
});

test("[FIT2] a node's next try has not corrected a refused request by using its key", async () => {
  const shape = { ...PAY, readsAnew: true, hasRetry: true };
  const runs = [{ ...run([], 100), customers: [['ben'], ['ann']] }, run(['ben'])];
  const played = await play({ shape, faults: [[1, '429']], runs, ...BY_DEFAULT });
  expect(played).toEqual({ violations: [], outcomes: [FAILED, STOPPED], charged: ['ann'] });
});

test('[FIT2] a request that was refused stops if its key has gone to another since', async () => {
  const runs = [run(['ben'], 100), run(['ann'], 100), run(['ben'])];
  const step = { shape: PAY, faults: [[1, '429']], runs, ...BY_DEFAULT };
  expect(await play(step)).toEqual({
    violations: [],
    outcomes: [FAILED, FAILED, STOPPED],
    charged: ['ann'],
  });
});

describe("in a new attempt, an item with an eachKey finds an equal item's response at its position", () => {
  // The second item has paid when the workers die. Then it is the first, and an equal one the second.
  const customers = [
    ['ben', 'cy'],
    ['cy', 'cy'],
  ];
  const step = { shape: list(PAY), workMs: 100, runs: [{ ...run([]), customers }] };
  const death = (machine) => ({
    id: machine,
    kind: 'crash',
    machine,
    when: { atMs: 280 },
    restartAfterMs: 0,
  });
  const world = { faults: ['w1', 'w2'].map(death) };

  test('[FIT1] with onMismatch send it takes that, and the run is marked', async () => {
    expect(await play(step, world)).toEqual({
      violations: [],
      outcomes: ['marked'],
      charged: ['cy'],
    });
  });

  test('[FIT1] by default each pays', async () => {
    const played = await play({ ...step, ...BY_DEFAULT }, world);
    expect(played).toEqual({ violations: [], outcomes: ['succeeded'], charged: ['cy', 'cy'] });
  });
});

// The seed decides whether that machine is the controller, and whether it lives to tell the trace.
test('[FIT1] a retry is marked even if its machine dies at its commit', async () => {
  const aim = { moment: 'committed', count: 1, at: 'runner' };
  const crash = {
    id: 'crash',
    kind: 'crash',
    host: 'h1',
    atMs: 0,
    aim,
    isSilent: true,
    restartAfterMs: 100,
  };
  const machines = { count: 3, leaseMs: 4_000, hasServices: true, faults: [crash] };
  const world = { machines, hasServices: undefined, sharesMachine: undefined };
  const step = { shape: PAY, runs: [run(['ben'], 100, 'id'), run(['cy'], 0, 'id')] };
  for (const seed of ['1', '2', '3', '4', '5', '6'])
    expect(await play(step, world, seed)).toMatchObject({
      violations: [],
      outcomes: [FAILED, 'marked'],
    });
});

describe('a call pays and fails, and the run handles that', () => {
  const throwing = (keys) => [{ ...run(['ben'], 0, keys), throwsAt: 1 }];
  const handled = (by) => ({ kind: 'handled', by, inner: PAY });

  test.each([
    ['an error edge', handled('edge'), ['ben']],
    ['catch', { ...callees(PAY), goesOn: true }, ['ben']],
    ['continueOnError', list(PAY, { goesOn: true }), ['ben']],
    ['a further round', handled('round'), ['ben', 'ben']],
    ['a round after a pause', handled('pause and round'), ['ben', 'ben']],
  ])('[FIT1] after %s it is marked', async (_, shape, charged) => {
    const played = await play({ shape, runs: throwing('call'), ...BY_DEFAULT });
    expect(played).toEqual({ violations: [], outcomes: ['marked'], charged });
  });

  test('[FIT1] the run is marked after a rollback', async () => {
    const played = await play({ shape: PAY, runs: [{ ...run(['ben']), isRolledBack: true }] });
    expect(played).toEqual({ violations: [], outcomes: ['marked'], charged: ['ben'] });
  });

  test('[FIT1] the run is marked after a timeout of its request', async () => {
    const step = {
      shape: handled('edge'),
      faults: [[1, 'no answer']],
      runs: [run(['ben'], 0, 'id')],
    };
    expect(await play(step)).toEqual({ violations: [], outcomes: ['marked'], charged: ['ben'] });
  });

  test('[FIT5] a round that repeats it under an own key accounts for it', async () => {
    const played = await play({ shape: handled('pause and round'), runs: throwing('id') });
    expect(played).toEqual({ violations: [], outcomes: ['succeeded'], charged: ['ben'] });
  });
});

test('[FIT3] a request that goes again with its key after a crash gives no mark', async () => {
  const crash = {
    id: 'crash',
    kind: 'crash',
    machine: SERVER_MACHINE,
    when: { atMs: 500 },
    restartAfterMs: 20,
  };
  const step = { shape: PAY, faults: [[1, 'no answer']], runs: [run(['ben'], 0, 'id')] };
  expect(await play(step, { faults: [crash] })).toEqual({
    violations: [],
    outcomes: ['succeeded'],
    charged: ['ben'],
  });
});

test.each(['redirect to 404', 'redirect away'])(
  '[FIT2] a payment has acted, though it ends with a %s',
  async (fault) => {
    const step = { shape: PAY, faults: [[1, fault]], runs: [run(['ben']), run(['ann', 'ben'])] };
    expect(await play({ ...step, ...BY_DEFAULT })).toEqual({
      violations: [],
      outcomes: [FAILED, STOPPED],
      charged: ['ben'],
    });
  },
);

test.each([
  [undefined, ['ann', 'ben']],
  ['own', ['ann', 'ben']],
])(
  '[FIT1] an equal charge under another own key is never silent, with the setting %s',
  async (idempotencyKeys, charged) => {
    const runs = [run(['ben'], 100, 'id only in key'), run(['ann'], 0, 'id only in key')];
    const played = await play({ shape: PAY, runs, idempotencyKeys, ...BY_DEFAULT });
    expect(played).toEqual({ violations: [], outcomes: [FAILED, 'marked'], charged });
  },
);
