// Validated commits while storage nodes are taken over, machines die and the cluster is compacted.
import { describe, expect, test } from 'vitest';
import { allLevels } from '@stormglass/core';
import { runSchedule } from '../run/run-schedule.ts';
import { hostsOf, type MachineFault } from '../schedule/machines-plan.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import { FAULT_FREE_SCENARIO, type ClientStep, type InvokeStep } from '../schedule/scenario.ts';
import {
  ACCOUNTS,
  BEGIN_MS,
  calling,
  type Play,
  playTransactions,
  times,
} from '../testkit/transactions.ts';
import { orderFunctions } from '../workload/with-orders.ts';
import { pay } from '../world/payments.ts';
import { commit, fetchUrl, invoke, update, work } from '../world/script.ts';

const SERIAL = 'serializable';
const SEEDS = times(8, (index) => index + 1);

/** Buyers, transfers, audits, claims and counts concurrently. Every rule that they show must hold. */
async function expectSerial(seed: number, world: Partial<Play>, hasKeys: boolean) {
  const once = (step: InvokeStep): ClientStep =>
    hasKeys ? { ...step, idempotencyKey: step.invocation } : step;
  const clients = times(12, (index) =>
    [
      calling('buy', `buy${index}`, SERIAL, [index]),
      calling('transfer', `move${index}`, SERIAL, [ACCOUNTS[index % 4], ACCOUNTS[(index + 1) % 4]]),
      calling('leave', `leave${index}`, SERIAL, [`d${index}`, `d${index ^ 1}`]),
      calling('count', `count${index}`, 'lww', ['visits']),
      calling('audit', `audit${index}`, SERIAL),
      calling('claim', `claim${index}`, 'causal', ['name', index]),
    ].map(once),
  );
  const stored = { stock: 5, ...Object.fromEntries(ACCOUNTS.map((name) => [name, 5])) };
  const played = await playTransactions(
    { ...world, stored, clients },
    { seed: String(seed), keepsEvents: false, turnsMax: 2_000_000 },
  );
  const count = (prefix: string): number => played.resultsOf(prefix).filter(Boolean).length;
  expect(played.failures).toEqual([]);
  expect([count('buy'), played.valueOf('stock'), played.valueOf('sold')]).toEqual([5, 0, 5]);
  expect(played.resultsOf('audit')).toEqual(times(12, () => 20));
  expect(ACCOUNTS.map((name) => played.valueOf(name))).toEqual([5, 5, 5, 5]);
  expect([new Set(played.resultsOf('count')).size, played.valueOf('visits')]).toEqual([12, 12]);
  expect([count('leave'), count('claim')]).toEqual([6, 1]);
  return played;
}

// Without idempotency keys, so that only the commit's own record keeps a repeated commit from counting twice.
test.each(SEEDS)(
  '[VAL11] storage nodes are taken over in the middle of commits, seed %i',
  async (seed) => {
    const faults = times(6, (index): PlannedFault => ({
      id: `crash ${index}`,
      kind: 'crash',
      machine: `s${1 + ((index + seed) % 3)}`,
      when: { atDelivery: 25 + ((seed * 7) % 40) + index * 45 },
      restartAfterMs: 5,
    }));
    const network = { ...FAULT_FREE_SCENARIO.network, duplicateShare: 0.05 };
    const played = await expectSerial(seed, { faults, network }, false);
    expect(played.faults['storage crash']).toBeGreaterThan(2);
  },
);

test.each(SEEDS)(
  '[VAL12] a compaction meets runs that hold or await locks, seed %i',
  async (seed) => {
    const faults: PlannedFault[] = [
      { id: 'compaction', kind: 'compaction', atMs: BEGIN_MS + 2 * seed },
    ];
    const played = await expectSerial(seed, { faults }, false);
    expect(played.faults['compaction']).toBe(1);
  },
);

test.each(SEEDS)('[VAL11] machines die with their locks and commits, seed %i', async (seed) => {
  const faults = hostsOf(2).map((host, index): MachineFault => ({
    id: `crash of ${host}`,
    kind: 'crash',
    host,
    atMs: BEGIN_MS + index * 4_500,
    afterMessages: 10 + ((seed * 37) % 300),
    isSilent: seed % 2 === 0,
    restartAfterMs: 1_000,
  }));
  const storages = times(6, (index) => `s${index + 1}`);
  const played = await expectSerial(
    seed,
    { storages, machines: { count: 3, leaseMs: 4_000, faults } },
    true,
  );
  expect(played.faults['machine crash']).toBeGreaterThan(0);
});

const draw = (key: unknown) => update(String(key), (count = 0) => Number(count) + 1);

async function playPayments(play: Play) {
  const locks: string[] = [];
  const onDelivery = (_to: string, { type }: { type: string }) =>
    void (type === 'storage.lock' && locks.push(type));
  const played = await playTransactions(play, { onDelivery });
  const paid = played.history.flatMap((one) => (one.kind === 'payment' ? Number(one.body) : []));
  expect(played.failures).toEqual([]);
  return { ...played, locks, paid: paid.toSorted((a, b) => a - b) };
}

test('[FETCH6] contending orders pay once each, and a safe request takes no lock', async () => {
  const scripts: Play['scripts'] = {
    *order() {
      yield* pay(yield* draw('tickets'));
    },
    *look() {
      yield* draw('tickets');
      yield* fetchUrl(0, 'GET', 'https://example.com/');
    },
  };
  const orders = times(20, (index) => [calling('order', `o${index}`, 'lww')]);
  expect((await playPayments({ scripts, clients: orders })).paid).toEqual(
    times(20, (at) => at + 1),
  );
  expect((await playPayments({ scripts, clients: [[calling('look', 'l', 'lww')]] })).locks).toEqual(
    [],
  );
});

describe('[VAL12] a compaction begins while a run that has paid holds its lock', () => {
  const compaction: PlannedFault = { id: 'compaction', kind: 'compaction', atMs: BEGIN_MS + 100 };
  const crash = (machine: string): PlannedFault => ({
    ...{ id: `crash of ${machine}`, kind: 'crash', machine, restartAfterMs: 50 },
    when: { atMs: BEGIN_MS + 300 },
  });

  test.each([
    ['for less than the grace period', 500, []],
    ['for longer than the grace period', 3_000, []],
    ['and its worker dies', 1_500, [crash('w1'), crash('w2')]],
    ['and it then commits and continues', 1_500, [], true],
  ])('%s', async (_, workMs, faults, commits = false) => {
    const scripts: Play['scripts'] = {
      *order(delayMs) {
        yield* pay(yield* draw('tickets'));
        yield* work(Number(delayMs));
        if (!commits) return;
        yield* commit();
        yield* work(100);
      },
    };
    const later = (at: number): ClientStep[] => [
      { do: 'wait', durationMs: 50 + 40 * at },
      calling('order', `later${at}`, SERIAL, [0]),
    ];
    const clients = [[calling('order', 'first', SERIAL, [workMs])], ...times(3, later)];
    const played = await playPayments({ scripts, clients, faults: [compaction, ...faults] });
    expect([played.paid, played.faults['compaction']]).toEqual([[1, 2, 3, 4], 1]);
  });
});

test('[PAY1] a run that fails after it has paid is marked, as it is by a server', async () => {
  const scripts: Play['scripts'] = {
    *order(pays) {
      if (pays === true) yield* pay(yield* draw('tickets'));
      throw new Error('Planned.');
    },
  };
  const clients = [true, false].map((pays) => [calling('order', `pays-${pays}`, SERIAL, [pays])]);
  const { history } = await playTransactions({ scripts, clients });
  expect(history.filter(({ kind }) => kind === 'marked')).toMatchObject([{ run: 'pays-true' }]);
});

test('[FETCH6] runs that lock two keys in opposite orders all end', async () => {
  const scripts: Play['scripts'] = {
    *move(from, to) {
      yield* draw(from);
      yield* pay(0);
      yield* draw(to);
    },
  };
  const clients = times(10, (at) => [
    calling('move', `m${at}`, 'lww', at % 2 === 0 ? ['x', 'y'] : ['y', 'x']),
  ]);
  const played = await playPayments({ scripts, clients });
  expect([played.paid.length, played.valueOf('x'), played.valueOf('y')]).toEqual([10, 10, 10]);
});

test('[SIM22] of two orders that wait for each other, one pays again and is marked', async () => {
  const dags = ['xy', 'yx'].map((name) => ({
    name,
    onMismatch: 'send' as const,
    nodes: name
      .split('')
      .map((key) => ({ id: key, function: 'reserveAndPay', arguments: { key } })),
    edges: [{ from: name.charAt(0), to: name.charAt(1) }],
  }));
  const clients = dags.map(({ name: dag }): ClientStep[] => [
    { do: 'invoke', invocation: `order-${dag}`, dag, level: 'lww', idempotencyKey: `order-${dag}` },
  ]);
  const scenario = { ...FAULT_FREE_SCENARIO, functions: orderFunctions, dags, clients };
  const { simulation, violations } = await runSchedule({ seed: '1', scenario });
  expect(violations).toEqual([]);
  const count = (kind: string) => simulation!.history.filter((one) => one.kind === kind).length;
  expect([count('payment'), count('marked')]).toEqual([5, 1]);
});

test('[FETCH7] items that update one key pay once each, though the last is the first to pay', async () => {
  const scripts: Play['scripts'] = {
    *mail(delayMs) {
      yield* work(Number(delayMs));
      yield* pay(yield* draw('tickets'));
    },
  };
  const nodes = [{ id: 'all', function: 'mail', each: 'a', arguments: { a: [30, 20, 10, 1] } }];
  const played = await playPayments({
    scripts,
    dags: [{ name: 'mails', nodes, edges: [] }],
    clients: [[{ do: 'invoke', invocation: 'i', dag: 'mails', level: 'lww' }]],
  });
  expect(played.paid).toEqual([1, 2, 3, 4]);
  expect(played.events.filter(({ kind }) => kind === 'log')).toMatchObject([
    { level: 'warn', text: expect.stringContaining('"tickets" concurrently') },
  ]);
});

test('[FETCH7] an item that has paid keeps its ticket, though another is faster after a restart', async () => {
  let starts = 0;
  const scripts: Play['scripts'] = {
    *mail(item) {
      if (item === 'early') yield* work(++starts === 1 ? 1 : 60);
      else yield* work(item === 'late' ? 40 : 20);
      yield* pay(item === 'seat' ? 100 * Number(yield* draw('seats')) : yield* draw('tickets'));
    },
    *hold() {
      yield* pay(100 * Number(yield* draw('seats')));
      yield* work(50);
    },
  };
  const nodes = [
    { id: 'all', function: 'mail', each: 'a', arguments: { a: ['late', 'early', 'seat'] } },
  ];
  const played = await playPayments({
    scripts,
    dags: [{ name: 'mails', nodes, edges: [] }],
    clients: [
      [calling('hold', 'h', 'lww')],
      [{ do: 'invoke', invocation: 'i', dag: 'mails', level: 'lww' }],
    ],
  });
  expect(played.paid).toEqual([1, 2, 100, 200]);
});

/**
 * `early` pays first, and then `seat` meets a lock, which restarts the run. In the next attempt `late` is the
 * faster one.
 */
async function playOvertaking(dag: Omit<NonNullable<Play['dags']>[number], 'name'>) {
  let starts = 0;
  const dawdle = (who: unknown) => work(who === 'late' ? 40 : ++starts === 1 ? 1 : 60);
  const scripts: Play['scripts'] = {
    *take(who) {
      yield* dawdle(who);
      return yield* draw('tickets');
    },
    *charge(ticket) {
      yield* pay(ticket);
    },
    *chargeLater(ticket, who) {
      yield* dawdle(who);
      yield* pay(ticket);
    },
    *ticket() {
      return yield* draw('tickets');
    },
    *calleePays(who) {
      yield* dawdle(who);
      yield* invoke('charge', { a: yield* draw('tickets'), b: null });
    },
    *calleeDraws(who) {
      yield* pay(yield* invoke('take', { a: who, b: null }));
    },
    *seat() {
      yield* work(20);
      yield* pay(100 * Number(yield* draw('seats')));
    },
    *hold() {
      yield* pay(100 * Number(yield* draw('seats')));
      yield* work(50);
    },
  };
  const played = await playPayments({
    scripts,
    dags: [{ ...dag, name: 'sale', nodes: [...dag.nodes, { id: 'seat', function: 'seat' }] }],
    clients: [
      [calling('hold', 'h', 'lww')],
      [{ do: 'invoke', invocation: 'i', dag: 'sale', level: 'lww' }],
    ],
  });
  expect(starts).toBeGreaterThan(1);
  const warnings = played.events.flatMap((event) => (event.kind === 'log' ? event.text : []));
  return { paid: played.paid, warnings };
}

const BUYERS = ['late', 'early'];
const eachBuyer = (name: string) => ({
  nodes: [{ id: 'all', function: name, each: 'a', arguments: { a: BUYERS } }],
  edges: [],
});

test.each([
  [
    'a later node pays',
    {
      nodes: BUYERS.flatMap((who) => [
        { id: who, function: 'take', arguments: { a: who } },
        { id: `${who}Pays`, function: 'charge' },
      ]),
      edges: BUYERS.map((who) => ({ from: who, to: `${who}Pays`, parameter: 'a' })),
    },
  ],
  ['its callee pays', eachBuyer('calleePays')],
  ['its callee draws', eachBuyer('calleeDraws')],
])('[FETCH7] a branch keeps its ticket over a restart if %s', async (_, dag) => {
  expect(await playOvertaking(dag)).toEqual({
    paid: [1, 2, 100, 200],
    warnings: [expect.stringContaining('"tickets" concurrently')],
  });
});

test('[FETCH7] branches that pay on one earlier update stay parallel after a restart', async () => {
  const played = await playOvertaking({
    nodes: [
      { id: 'ticket', function: 'ticket' },
      ...BUYERS.map((who) => ({ id: who, function: 'chargeLater', arguments: { b: who } })),
    ],
    edges: BUYERS.map((who) => ({ from: 'ticket', to: who, parameter: 'a' })),
  });
  expect(played).toEqual({ paid: [1, 1, 100, 200], warnings: [] });
});

test.each(allLevels)(
  '[FETCH7] branches pay once each through nodes without cloud, at %s',
  async (level) => {
    const scripts: Play['scripts'] = {
      *take(delayMs) {
        yield* work(Number(delayMs));
        return yield* draw('tickets');
      },
      *charge(ticket) {
        yield* pay(ticket);
      },
      // It takes the worker of `take`, so the session travels to `charge` in a trigger.
      *aside() {
        yield* work(1);
      },
    };
    const delays = [30, 20, 10, 1];
    const nodes = delays.flatMap((a) => [
      { id: `take${a}`, function: 'take', arguments: { a } },
      { id: `aside${a}`, function: 'aside' },
      { id: `charge${a}`, function: 'charge' },
    ]);
    const edges = delays.flatMap((a) =>
      ['aside', 'charge'].map((to) => ({ from: `take${a}`, to: `${to}${a}`, parameter: 'a' })),
    );
    const played = await playPayments({
      scripts,
      workers: times(12, (at) => ({ ...FAULT_FREE_SCENARIO.workers[0]!, id: `w${at + 1}` })),
      withoutCloud: ['charge'],
      dags: [{ name: 'sale', nodes, edges }],
      clients: [[{ do: 'invoke', invocation: 'i', dag: 'sale', level }]],
    });
    expect(played.paid).toEqual([1, 2, 3, 4]);
  },
);

test('[FETCH7] items that have both paid keep their order after a restart', async () => {
  const starts = { first: 0, idle: 0 };
  const scripts: Play['scripts'] = {
    // `last` follows `first` in the first attempt, and `idle` in the next.
    *mail(item) {
      if (item === 'first') yield* work(++starts.first === 1 ? 1 : 60);
      if (item === 'idle') yield* work(++starts.idle === 1 ? 900 : 1);
      else yield* pay(yield* draw('tickets'));
    },
    *seat() {
      yield* work(700);
      yield* pay(100 * Number(yield* draw('seats')));
    },
    *hold() {
      yield* pay(100 * Number(yield* draw('seats')));
      yield* work(750);
    },
  };
  const a = ['first', 'idle', 'last'];
  const nodes = [
    { id: 'all', function: 'mail', each: 'a', concurrency: 2, arguments: { a } },
    { id: 'seat', function: 'seat' },
  ];
  const played = await playPayments({
    scripts,
    // Two workers would share the list, each with a fixed part.
    workers: [{ ...FAULT_FREE_SCENARIO.workers[0]!, executors: 3 }],
    dags: [{ name: 'mails', nodes, edges: [] }],
    clients: [
      [calling('hold', 'h', 'lww')],
      [{ do: 'invoke', invocation: 'i', dag: 'mails', level: 'lww' }],
    ],
  });
  expect(played.paid).toEqual([1, 2, 100, 200]);
});

test('[FETCH7] items at a concurrency of 1 keep their order, though only the last has paid', async () => {
  const scripts: Play['scripts'] = {
    *book(item) {
      const ticket = yield* draw('tickets');
      if (item === 3) yield* pay(ticket);
    },
    *count() {
      yield* draw('visits');
    },
  };
  const nodes = [
    { id: 'all', function: 'book', each: 'a', concurrency: 1, arguments: { a: [1, 2, 3] } },
    { id: 'left', function: 'count' },
    { id: 'right', function: 'count' },
  ];
  const played = await playPayments({
    scripts,
    dags: [{ name: 'books', nodes, edges: [] }],
    clients: [[{ do: 'invoke', invocation: 'i', dag: 'books', level: 'lww' }]],
  });
  expect([played.paid, played.valueOf('visits')]).toEqual([[3], 2]);
});
