/** The workflow on Stormglass, in each way to save it, and the kills that show what a way keeps. */
import type { DagBody } from '@stormglass/client';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  bill,
  discount,
  itemsOf,
  price,
  ship,
  type Order,
  type Receipt,
} from '../contestants/functions/orders.ts';
import type { Context } from '../harness/context.ts';
import { AT_WAIT, EACH_ITEM, type System, WHOLE_LIST, type Workflow } from './workflow-systems.ts';

const ANSWER_MS_MAX = 60_000;
const POLL_MS = 100;
/** The default `concurrency` of a list. */
export const ITEMS_AT_ONCE = 8;

interface Way extends Pick<Workflow, 'name' | 'group'> {
  readonly saves: 'loop' | 'calls' | 'list' | 'checkpoints' | 'flushes';
  /** Its row in the tables. */
  readonly label: string;
}

export const WAYS: readonly Way[] = [
  {
    saves: 'calls',
    group: AT_WAIT,
    name: 'Stormglass',
    label: `${AT_WAIT}, a call for each item`,
  },
  {
    saves: 'loop',
    group: AT_WAIT,
    name: 'Stormglass, items in one function',
    label: `${AT_WAIT}, items in one function`,
  },
  {
    saves: 'list',
    group: WHOLE_LIST,
    name: 'Stormglass, one checkpoint',
    label: 'One checkpoint behind the list: a crash in it repeats all items',
  },
  {
    saves: 'checkpoints',
    group: EACH_ITEM,
    name: 'Stormglass, checkpoints',
    label: `A checkpoint in each item: a crash repeats up to ${ITEMS_AT_ONCE} items`,
  },
  {
    saves: 'flushes',
    group: EACH_ITEM,
    name: 'Stormglass, flushes',
    label: `A flush in each item, at lww: a crash repeats up to ${ITEMS_AT_ONCE} items, and all lookups`,
  },
];

/** This item is on disk when it returns, and a repeated one finds it. */
const flushing = (source: string): string => `async (item, cloud) => {
  const key = 'price:' + item.order + ':' + item.article;
  const saved = await cloud.get(key);
  if (saved !== undefined && saved !== null) return saved;
  const result = await (${source})(item, cloud);
  await cloud.put(key, result);
  await cloud.flush();
  return result;
}`;

const MEASURED = {
  take: `(order) => (${String(itemsOf)})(order)`,
  price: `(item) => (${String(price)})(item)`,
  flush: flushing(String(price)),
  bill: String(bill),
};

/** The same steps for a kill. One of them stalls, and each price tells when it was computed. */
const TIMED_PRICE = `async (item, cloud) => {
  if (item.isStalled) await cloud.sleep(Math.max(0, item.untilMs - Date.now()));
  return { price: (${String(price)})(item), atMs: Date.now(), untilMs: item.untilMs };
}`;
const KILLED: typeof MEASURED = {
  take: `(order) => (${String(itemsOf)})(order).map((item) =>
    ({ ...item, untilMs: order.untilMs, isStalled: item.article === order.stalledArticle }))`,
  price: TIMED_PRICE,
  flush: flushing(TIMED_PRICE),
  bill: `async (prices, cloud) => {
    await cloud.sleep(Math.max(0, prices[0].untilMs - Date.now()));
    const due = (${String(bill)})(prices.map((one) => one.price));
    return { ...due, pricedAtMs: prices.map((one) => one.atMs) };
  }`,
};

const CHECKPOINT = { id: 'save', wait: { timeoutMs: 0 } };

/** @param prefix begins the names of the functions that differ for a kill */
const itemDagOf = (prefix: string): DagBody => ({
  nodes: [
    { id: 'price', function: `${prefix}price` },
    CHECKPOINT,
    { id: 'pass', function: 'pass' },
  ],
  edges: [
    { from: 'price', to: 'save' },
    { from: 'price', to: 'pass', parameter: 'value' },
    { from: 'save', to: 'pass' },
  ],
});

/** The nodes up to the sum. */
function beginningOf(saves: Way['saves'], prefix: string) {
  if (saves === 'loop') return { nodes: [{ id: 'bill', function: 'billAll' }], edges: [] };
  const called =
    saves === 'checkpoints'
      ? { dag: `${prefix}item` }
      : { function: prefix + (saves === 'flushes' ? 'flush' : 'price') };
  const overCheckpoint = [
    { from: 'price', to: 'save' },
    { from: 'save', to: 'bill' },
  ];
  return {
    nodes: [
      { id: 'take', function: `${prefix}take` },
      { id: 'price', ...called, each: 'item' },
      ...(saves === 'list' ? [CHECKPOINT] : []),
      { id: 'bill', function: `${prefix}bill` },
    ],
    edges: [
      { from: 'take', to: 'price', parameter: 'item' },
      { from: 'price', to: 'bill', parameter: 'prices' },
      ...(saves === 'list' ? overCheckpoint : []),
    ],
  };
}

function dagOf(saves: Way['saves'], waitMs: number, prefix = ''): DagBody {
  const { nodes, edges } = beginningOf(saves, prefix);
  return {
    nodes: [
      ...nodes,
      { id: 'discount', function: 'discount' },
      { id: 'hold', wait: { timeoutMs: waitMs } },
      { id: 'ship', function: 'ship' },
    ],
    edges: [
      ...edges,
      { from: 'bill', to: 'discount', parameter: 'due', when: 'result.isLarge' },
      { from: 'bill', to: 'ship', parameter: 'due', when: 'else' },
      { from: 'discount', to: 'ship', parameter: 'due' },
      { from: 'bill', to: 'hold', when: 'else' },
      { from: 'discount', to: 'hold' },
      { from: 'hold', to: 'ship' },
    ],
    ...(saves === 'flushes' && { consistency: 'lww' }),
  };
}

/** Throws unless the kill came before the sum, and has repeated no more items than the way's name says. */
export function checkKeptItems(
  { billedAtMs, pricedAtMs = [] }: Receipt,
  killedAtMs: number,
  repeatedMax: number,
): void {
  if (billedAtMs < killedAtMs) throw new Error('a run had its sum before the kill');
  const repeated = pricedAtMs.filter((atMs) => atMs > killedAtMs).length;
  if (pricedAtMs.length === 0 || repeated > repeatedMax)
    throw new Error(`after a kill, ${repeated} of ${pricedAtMs.length} items were priced again`);
}

/** @param waitsMs a DAG fixes its wait, so each of them gets DAGs of its own */
export async function openStormglass(
  context: Context,
  waitsMs: readonly [number, ...number[]],
): Promise<System> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  await api.register({
    ...MEASURED,
    billAll: `(order) => (${String(bill)})((${String(itemsOf)})(order).map(${String(price)}))`,
    pass: '(value) => value',
    discount: String(discount),
    ship: String(ship),
  });
  const killed = Object.entries(KILLED).map(([name, source]) => [`killed-${name}`, source]);
  await api.register(Object.fromEntries(killed), { timeoutMs: ANSWER_MS_MAX });
  for (const prefix of ['', 'killed-']) await api.putDag(`${prefix}item`, itemDagOf(prefix));
  const answer = async (id: string): Promise<Receipt> => {
    const { status, result, error } = await api.awaitInvocation(id, ANSWER_MS_MAX);
    if (status !== 'succeeded') throw new Error(`the run is ${status}. ${error?.detail ?? ''}`);
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a result has no schema
    return result as Receipt;
  };
  const untilWaiting = async (id: string): Promise<void> => {
    const { status, waits = [] } = await api.awaitInvocation(id, 0);
    if (waits.some(({ node }) => node === 'hold')) return;
    if (status !== 'running' && status !== 'suspended')
      throw new Error(`the run is ${status} before the kill`);
    await sleep(POLL_MS);
    await untilWaiting(id);
  };
  const workflows: Workflow[] = [];
  for (const { saves, name, group } of WAYS) {
    for (const ms of waitsMs) await api.putDag(`order-${saves}-${ms}`, dagOf(saves, ms));
    const first = saves === 'loop' ? 'bill' : 'take';
    const start = (order: Order) =>
      api.startDag(`order-${saves}-${order.waitMs}`, { [first]: { order } });
    if (group === AT_WAIT) {
      workflows.push({ name, group, start, answer, untilWaiting });
      continue;
    }
    await api.putDag(`killed-${saves}`, dagOf(saves, waitsMs[0], 'killed-'));
    const isWhole = group === WHOLE_LIST;
    const beforeSum: Workflow['beforeSum'] = {
      // Without a stalled item it is the sum that stalls.
      start: (order, untilMs) =>
        api.startDag(`killed-${saves}`, {
          take: { order: { ...order, untilMs, stalledArticle: isWhole ? -1 : order.items - 1 } },
        }),
      check: (receipt, atMs) => checkKeptItems(receipt, atMs, isWhole ? 0 : ITEMS_AT_ONCE),
    };
    workflows.push({ name, group, start, answer, untilWaiting, beforeSum });
  }
  return { name: 'Stormglass', server, workflows };
}
