/** Durable workflows: an order with a list, a branch and a wait, at three granularities of saving. */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  itemsOf,
  price,
  settle,
  type Order,
  type Receipt,
} from '../contestants/functions/orders.ts';
import { barOf, type Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import { callsPerSecond, quantile, timeBatch } from '../harness/measure.ts';
import { isStormglass, type Bar, type CountsPlot } from '../harness/plot.ts';
import { type Compared, comparisonTable } from '../report/comparison.ts';
import { figure, listOf } from '../report/wording.ts';
import { ITEMS_AT_ONCE, openStormglass, WAYS } from './workflow-stormglass.ts';
import {
  AT_WAIT,
  EACH_ITEM,
  GROUPS,
  openBehindRoutes,
  openRestate,
  type System,
  WHOLE_LIST,
  type Workflow,
} from './workflow-systems.ts';

const ITEMS = 100;
const WAIT_MS = 50;
/** The wait of the runs whose servers are killed, half-way through it. */
const LONG_WAIT_MS = 12_000;
/** The clocks of timers and functions differ, so a wait may look this much shorter than it was. */
const CLOCK_SLACK_MS = 10;

/** A turn lasts until its last run ends. After this long, a contestant takes no further turn. */
const MEASURED_MS_ENOUGH = 5_000;

/** A run has a hundred items, and the slowest contestant of a group ends 20, 10 or 5 a second. */
const WARM_UP_RUNS = { [AT_WAIT]: 300, [WHOLE_LIST]: 50, [EACH_ITEM]: 30 };

const plans = {
  quick: { rounds: 1, turnMs: 700, clients: 16 },
  whole: { rounds: 3, turnMs: 800, clients: 50 },
};

/** Throws unless the total is right, and the run has waited. */
export function checkReceipt(order: Order, receipt: Receipt): void {
  const { total } = settle(itemsOf(order).map(price));
  if (receipt.total !== total)
    throw new Error(`answered ${JSON.stringify(receipt)}, not a total of ${total}`);
  const waitedMs = receipt.shippedAtMs - receipt.billedAtMs;
  if (!(waitedMs >= order.waitMs - CLOCK_SLACK_MS))
    throw new Error(`waited ${waitedMs} ms, not ${order.waitMs}`);
}

let lastId = 0;
const newOrder = (waitMs: number): Order => ({ id: (lastId += 1), items: ITEMS, waitMs });

async function runOnce({ start, answer }: Workflow): Promise<void> {
  const order = newOrder(WAIT_MS);
  checkReceipt(order, await answer(await start(order)));
}

/**
 * Kills every process of the system while some runs wait, and others have stalled before their sums. All must
 * then end: the first with the bills from before, and the others with the prices that they had saved.
 */
async function checkResumption({ server, workflows }: System): Promise<void> {
  const untilMs = Date.now() + LONG_WAIT_MS;
  // These tell nobody when they have stalled, so they begin first.
  const stalled = await Promise.all(
    workflows.map(async ({ beforeSum, answer }) => {
      if (beforeSum === undefined) return [];
      const order = newOrder(WAIT_MS);
      const id = await beforeSum.start(order, untilMs);
      return [{ order, answer, id, check: beforeSum.check }];
    }),
  );
  const runs = await Promise.all(
    workflows.map(async ({ start, answer, untilWaiting }) => {
      const order = newOrder(LONG_WAIT_MS);
      const id = await start(order);
      await untilWaiting?.(id);
      return { order, answer, id };
    }),
  );
  await sleep(Math.max(0, untilMs - LONG_WAIT_MS / 2 - Date.now()));
  await server.killEverything();
  const killedAtMs = Date.now();
  await server.relaunch();
  for (const { order, answer, id } of runs) {
    const receipt = await answer(id);
    checkReceipt(order, receipt);
    if (receipt.billedAtMs > killedAtMs) throw new Error('after a kill, a run began again');
    if (receipt.shippedAtMs < killedAtMs) throw new Error('a run had ended before the kill');
  }
  for (const { order, answer, id, check } of stalled.flat()) {
    const receipt = await answer(id);
    checkReceipt(order, receipt);
    check(receipt, killedAtMs);
  }
}

type Rates = CountsPlot['counts'];

/** Each way beside the systems that keep as much, and one checkpoint also beside those that keep more. */
function casesOf(figures: Rates): Compared[] {
  const othersIn = (group: string, suffix = '') =>
    figures
      .filter((candidate) => candidate.group === group && !isStormglass(candidate.name))
      .map((rival) => ({ name: rival.name + suffix, value: rival.count }));
  return WAYS.map(({ label, group, name }) => {
    const own = figures.find((candidate) => candidate.group === group && candidate.name === name);
    if (own === undefined) throw new Error(`${name} was not measured`);
    const keepingMore = group === WHOLE_LIST ? othersIn(EACH_ITEM, ', which keeps each item') : [];
    return { name: label, value: own.count, beside: [...othersIn(group), ...keepingMore] };
  });
}

export const workflowsTables = (bars: readonly Bar[], rates: Rates): Table[] => [
  comparisonTable('Runs a second', casesOf(rates)),
  comparisonTable(
    'One run, ms beyond its wait',
    casesOf(bars.map((bar) => ({ ...bar, count: bar.median }))),
  ),
];

async function run(context: Context): Promise<Result> {
  const { rounds, turnMs, clients } = context.quick ? plans.quick : plans.whole;
  const systems = [
    await openStormglass(context, [WAIT_MS, LONG_WAIT_MS]),
    await openRestate(context),
    await openBehindRoutes(context, 'BullMQ', 'bullmq-orders', [AT_WAIT, EACH_ITEM]),
    await openBehindRoutes(context, 'Temporal (development server)', 'temporal-orders', [
      AT_WAIT,
      WHOLE_LIST,
    ]),
  ].filter((system) => system !== undefined);
  const isIn = ({ name }: { readonly name: string }): boolean => !context.isLeftOut(name);
  const remaining = (): Workflow[] =>
    GROUPS.flatMap((group) =>
      systems
        .flatMap(({ workflows }) => workflows)
        .filter((one) => one.group === group && isIn(one)),
    );

  context.progress('Killing each system during a wait');
  await context.inTurns(remaining(), 1, runOnce);
  // One at a time, or they would keep each other from reaching their waits before the kill.
  for (const system of systems.filter(isIn))
    await context.attempt(system.name, () => checkResumption(system));

  for (const [group, calls] of Object.entries(WARM_UP_RUNS)) {
    await context.warmUp(
      remaining()
        .filter((one) => one.group === group)
        .map((one) => ({ name: one.name, call: () => runOnce(one) })),
      { of: `runs of "${group}"`, calls, clients },
    );
  }
  context.progress(`${clients} concurrent runs`);
  const measuredMs = new Map<Workflow, number>();
  const ofMany = await context.inTurns(remaining(), rounds, async (workflow) => {
    const [beforeMs, startMs] = [measuredMs.get(workflow) ?? 0, performance.now()];
    if (beforeMs >= MEASURED_MS_ENOUGH) return [];
    const rate = await callsPerSecond(
      clients,
      (_, elapsedMs) => elapsedMs < turnMs,
      () => runOnce(workflow),
    );
    measuredMs.set(workflow, beforeMs + performance.now() - startMs);
    return [rate];
  });
  context.progress('One run at a time');
  const ofOne = await context.inTurns(remaining(), rounds, (workflow) =>
    timeBatch({ name: workflow.name, call: () => runOnce(workflow) }, turnMs),
  );

  const bars = remaining().map((workflow) => ({
    ...barOf(
      workflow.name,
      (ofOne.get(workflow) ?? []).flat().map((ms) => ms - WAIT_MS),
    ),
    group: workflow.group,
  }));
  const counts = remaining().map((workflow) => ({
    name: workflow.name,
    group: workflow.group,
    count: quantile(
      (ofMany.get(workflow) ?? []).flat().toSorted((a, b) => a - b),
      0.5,
    ),
  }));
  const resumed = listOf(systems.filter(isIn).map(({ name }) => name));
  return {
    workload:
      `A run prices the ${ITEMS} items of an order, adds them up, gives every second order a discount, waits ${WAIT_MS} ms and ships. ` +
      'Each system syncs the request to disk before it acknowledges it, the sum and the timer at the wait, and the answer before a client sees it. ' +
      `"${AT_WAIT}" saves nothing else, so a crash before the wait repeats all items. ` +
      `"${WHOLE_LIST}" also syncs all results together before the sum uses them, so only a crash inside the list repeats them. "${EACH_ITEM}" keeps the finished items through such a crash too.`,
    tables: workflowsTables(bars, counts),
    plots: [
      { kind: 'bars', title: `One run, beyond its wait of ${WAIT_MS} ms`, unit: 'ms', bars },
      { kind: 'counts', title: `${clients} concurrent runs`, unit: 'Runs a second', counts },
    ],
    differences: [
      'Saved at the wait, Stormglass calls a function for each item, in an isolate and traced, or loops in one. The items of such a list share entries into the isolate, which those of an async function would not. Restate loops in one step of a workflow, and BullMQ in one job that then delays itself.',
      'To save the list as a whole, Stormglass has a wait of 0 ms behind a call for each item, and Restate loops in a step of its own. That keeps less than a step for each item: a crash inside the list repeats all its items.',
      `To save each item, Restate has a step for each and BullMQ a child job. Stormglass runs ${ITEMS_AT_ONCE} items at a time. Each is a sub-DAG with a wait of 0 ms, or else looks its key up, puts its result and flushes. Flushes need lww; the steps of the others are no transaction either.`,
      'Restate (one partition) keeps a handler in memory during so short a wait. Redis syncs every write, and ticks 500 times a second, or BullMQ would wake up to 100 ms late.',
      'Temporal is its development server on SQLite, which syncs every commit, with one worker of its TypeScript SDK. That says little about a Temporal cluster on a database server. Its timers are set to fire within 10 ms, and not the default second.',
      'Temporal loops in one local activity. To save the list it has a local activity for each item, and saves their results together before the sum, which is an ordinary activity. Its client, like that of BullMQ, stands behind a Fastify route.',
      `A client starts a run with one request, and awaits it with another. With this wait, ${clients} clients cannot exceed ${figure((clients * 1_000) / WAIT_MS)} runs a second.`,
      `All processes of ${resumed} were killed during a longer wait. After a restart every run ended, with the sum from before.`,
      `That kill also met Stormglass between the list's checkpoint and the sum, and no item ran again. It met both other ways inside the list, and at most ${ITEMS_AT_ONCE} prices were computed again.`,
    ],
  };
}

export const workflows: Benchmark = { name: 'workflows', title: 'Durable workflows', run };
