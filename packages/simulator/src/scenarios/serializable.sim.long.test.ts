// Validated commits while storage nodes are taken over, machines die and the cluster is compacted.
import { expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { hostsOf, type MachineFault } from '../schedule/machines-plan.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import { CALM_SCENARIO, type ClientStep, type InvokeStep } from '../schedule/scenario.ts';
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
import { fetchUrl, update, work } from '../world/script.ts';

const SERIAL = 'serializable';
const SEEDS = times(8, (index) => index + 1);

/** Buyers, transfers, audits, claims and counts at once. Every rule that they show must hold. */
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
    const network = { ...CALM_SCENARIO.network, duplicateShare: 0.05 };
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
    nodes: name
      .split('')
      .map((key) => ({ id: key, function: 'reserveAndPay', arguments: { key } })),
    edges: [{ from: name.charAt(0), to: name.charAt(1) }],
  }));
  const clients = dags.map(({ name: dag }): ClientStep[] => [
    { do: 'invoke', invocation: `order-${dag}`, dag, level: 'lww', idempotencyKey: `order-${dag}` },
  ]);
  const scenario = { ...CALM_SCENARIO, functions: orderFunctions, dags, clients };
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
    { level: 'warn', text: expect.stringContaining('"tickets" side by side') },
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
