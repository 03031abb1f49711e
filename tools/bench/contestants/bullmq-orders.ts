/**
 * The order on BullMQ, over a Redis that has every change on disk: one job that delays itself for the wait,
 * alone or as the parent of a job for each item.
 */
import { DelayedError, FlowProducer, Job, Queue, QueueEvents, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import {
  itemsOf,
  price,
  settle,
  ship,
  type Bill,
  type Item,
  type Order,
  type Saves,
} from './functions/orders.ts';
import { endRedis, redisPath } from './redis-server.ts';
import { addJsonRoute, listen } from './serve.ts';

interface Progress {
  readonly order: Order;
  readonly saves: Exclude<Saves, 'list'>;
  readonly due?: Bill;
}

const connection = { path: redisPath, maxRetriesPerRequest: null };
const options = { connection, concurrency: 100 };
const itemWorker = new Worker<Item, number>('items', async ({ data }) => price(data), options);
const orderWorker = new Worker<Progress>(
  'orders',
  async (job, token) => {
    const { order, saves, due } = job.data;
    if (due !== undefined) return ship(due);
    const prices =
      saves === 'items'
        ? Object.values(await job.getChildrenValues<number>())
        : itemsOf(order).map(price);
    // One connection keeps their order, so both can share a sync.
    await Promise.all([
      job.updateData({ ...job.data, due: settle(prices) }),
      job.moveToDelayed(Date.now() + order.waitMs, token),
    ]);
    throw new DelayedError();
  },
  options,
);
const orders = new Queue<Progress>('orders', { connection });
const flows = new FlowProducer({ connection });
const ends = new QueueEvents('orders', { connection });
const parts = [itemWorker, orderWorker, orders, flows, ends];
// BullMQ adds a listener for each job that is being added or awaited.
for (const part of parts) part.setMaxListeners(0);
await Promise.all(parts.map((part) => part.waitUntilReady()));

// An idle Redis ends a worker's blocking wait only at its next tick, by default up to 100 ms late.
const redis = new Redis(redisPath);
await redis.config('SET', 'hz', '500');
redis.disconnect();

const opts = { removeOnComplete: 10_000 };
addJsonRoute<{ request: Progress }>({
  path: '/api/v1/dags/start/invocations',
  handle: async ({ request: data }) => {
    if (data.saves === 'sum') return (await orders.add('order', data, opts)).id;
    const children = itemsOf(data.order).map((item) => ({
      name: 'price',
      queueName: 'items',
      data: item,
      // The parent keeps the result.
      opts: { removeOnComplete: true },
    }));
    return (await flows.add({ name: 'order', queueName: 'orders', data, opts, children })).job.id;
  },
});
addJsonRoute<{ order: { id: string } }>({
  path: '/api/v1/dags/answer/invocations',
  handle: ({ order }) => new Job(orders, 'order', {}, {}, order.id).waitUntilFinished(ends),
});

await listen(async () => {
  await Promise.all(parts.map((part) => part.close()));
  await endRedis();
});
