/** The workflow's contestants, each behind the same two requests: start a run, await its end. */
import type { DagBody } from '@stormglass/client';
import { Pool } from 'undici';
import { freePort } from '../../../packages/node/src/free-port.ts';
import {
  bill,
  discount,
  itemsOf,
  price,
  ship,
  type Order,
  type Receipt,
} from '../contestants/functions/orders.ts';
import type { ChildServer } from '../harness/child-server.ts';
import type { Context } from '../harness/context.ts';

export const AT_WAIT = 'Saved at the wait';
export const EACH_ITEM = 'Each item saved';
export const ONE_FUNCTION = 'Stormglass, items in one function';

/** One way to write the workflow on a system. */
export interface Workflow {
  readonly name: string;
  readonly group: typeof AT_WAIT | typeof EACH_ITEM;
  /** Resolves with the run's id when the request is on disk. */
  readonly start: (order: Order) => Promise<string>;
  readonly answer: (id: string) => Promise<Receipt>;
}

export interface System {
  readonly name: string;
  readonly server: ChildServer;
  readonly workflows: readonly Workflow[];
}

const ANSWER_MS_MAX = 60_000;

/** Stormglass saves no item by itself. This item is on disk when it returns, and a repeated one finds it. */
const SAVED_PRICE = `async (item, cloud) => {
  const key = 'price:' + item.order + ':' + item.article;
  const saved = await cloud.get(key);
  if (typeof saved === 'number') return saved;
  const result = (${String(price)})(item);
  await cloud.put(key, result);
  await cloud.flush();
  return result;
}`;

/** The nodes behind `bill`: the branch, the wait and the last step. */
const endOf = (waitMs: number) => ({
  nodes: [
    { id: 'discount', function: 'discount' },
    { id: 'hold', wait: { timeoutMs: waitMs } },
    { id: 'ship', function: 'ship' },
  ],
  edges: [
    { from: 'bill', to: 'discount', parameter: 'due', when: 'result.isLarge' },
    { from: 'bill', to: 'ship', parameter: 'due', when: 'else' },
    { from: 'discount', to: 'ship', parameter: 'due' },
    { from: 'bill', to: 'hold', when: 'else' },
    { from: 'discount', to: 'hold' },
    { from: 'hold', to: 'ship' },
  ],
});

/** @param each the function that is called for each item; without it, `bill` loops over the items */
function dagOf(waitMs: number, each: string | undefined): DagBody {
  const { nodes, edges } = endOf(waitMs);
  if (each === undefined) return { nodes: [{ id: 'bill', function: 'billAll' }, ...nodes], edges };
  return {
    nodes: [
      { id: 'take', function: 'take' },
      { id: 'price', function: each, each: 'item' },
      { id: 'bill', function: 'bill' },
      ...nodes,
    ],
    edges: [
      { from: 'take', to: 'price', parameter: 'item' },
      { from: 'price', to: 'bill', parameter: 'prices' },
      ...edges,
    ],
  };
}

/** @param waitsMs a DAG fixes its wait, so each of them gets DAGs of its own */
export async function openStormglass(
  context: Context,
  waitsMs: readonly number[],
): Promise<System> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  await api.register({
    take: `(order) => (${String(itemsOf)})(order)`,
    price: `(item) => (${String(price)})(item)`,
    savedPrice: SAVED_PRICE,
    bill: String(bill),
    billAll: `(order) => (${String(bill)})((${String(itemsOf)})(order).map(${String(price)}))`,
    discount: String(discount),
    ship: String(ship),
  });
  const answer = async (id: string): Promise<Receipt> => {
    const { status, result, error } = await api.awaitInvocation(id, ANSWER_MS_MAX);
    if (status !== 'succeeded') throw new Error(`the run is ${status}. ${error?.detail ?? ''}`);
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a result has no schema
    return result as Receipt;
  };
  const install = async (
    name: string,
    group: Workflow['group'],
    each?: string,
  ): Promise<Workflow> => {
    const nameOf = (waitMs: number): string => `order-${each ?? 'loop'}-${waitMs}`;
    for (const waitMs of waitsMs) await api.putDag(nameOf(waitMs), dagOf(waitMs, each));
    const first = each === undefined ? 'bill' : 'take';
    const start = (order: Order) => api.startDag(nameOf(order.waitMs), { [first]: { order } });
    return { name, group, start, answer };
  };
  const workflows = [
    await install('Stormglass', AT_WAIT, 'price'),
    await install(ONE_FUNCTION, AT_WAIT),
    await install('Stormglass', EACH_ITEM, 'savedPrice'),
  ];
  return { name: 'Stormglass', server, workflows };
}

const atBothGranularities = (
  name: string,
  start: (request: { order: Order; savesItems: boolean }) => Promise<string>,
  answer: Workflow['answer'],
): Workflow[] =>
  ([AT_WAIT, EACH_ITEM] as const).map((group) => ({
    name,
    group,
    start: (order) => start({ order, savesItems: group === EACH_ITEM }),
    answer,
  }));

export async function openRestate(context: Context): Promise<System | undefined> {
  const name = 'Restate';
  const port = await freePort();
  const server = await context.contestant(name, 'restate-orders', { INGRESS_PORT: String(port) });
  if (server === undefined) return undefined;
  const pool = new Pool(`http://127.0.0.1:${port}`, { headersTimeout: ANSWER_MS_MAX });
  context.defer(() => pool.destroy());
  const ask = async (path: string, json?: object): Promise<string> => {
    const { statusCode, body } = await pool.request(
      json === undefined
        ? { method: 'GET', path }
        : {
            method: 'POST',
            path,
            headers: { 'content-type': 'application/json' },
            body: JSON.stringify(json),
          },
    );
    const text = await body.text();
    if (statusCode >= 300) throw new Error(`${path} answered ${statusCode}: ${text}`);
    return text;
  };
  const workflows = atBothGranularities(
    name,
    async (request) => {
      await ask(`/orders/${request.order.id}/run/send`, request);
      return String(request.order.id);
    },
    async (id) => JSON.parse(await ask(`/restate/workflow/orders/${id}/attach`)),
  );
  return { name, server, workflows };
}

/** A system whose client library stands behind two Fastify routes. */
export async function openBehindRoutes(
  context: Context,
  name: string,
  file: 'bullmq-orders' | 'temporal-orders',
): Promise<System | undefined> {
  const server = await context.contestant(name, file);
  if (server === undefined) return undefined;
  const api = context.clientOf(server);
  const workflows = atBothGranularities(
    name,
    (request) => api.resultOfDag('start', { request }),
    (id) => api.resultOfDag('answer', { order: { id } }),
  );
  return { name, server, workflows };
}
