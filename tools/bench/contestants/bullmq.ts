/**
 * Two chained jobs of BullMQ over a Redis that has every job on disk.
 */
import { FlowProducer, QueueEvents, Worker, type ConnectionOptions } from 'bullmq';
import { endRedis, redisPath } from './redis-server.ts';
import { addComposition, listen } from './serve.ts';

const connection: ConnectionOptions = { path: redisPath, maxRetriesPerRequest: null };
const options = { connection, concurrency: 32 };
const increment = new Worker<{ x: number }, number>(
  'increment',
  async ({ data }) => data.x + 1,
  options,
);
const square = new Worker<object, number>(
  'square',
  async (job) => {
    const [value = Number.NaN] = Object.values(await job.getChildrenValues<number>());
    return value * value;
  },
  options,
);
const flows = new FlowProducer({ connection });
// BullMQ adds a listener for each job that is being added.
flows.setMaxListeners(0);
const ends = new QueueEvents('square', { connection });
await Promise.all([increment, square, ends].map((part) => part.waitUntilReady()));

// Keep recent jobs, so that `waitUntilFinished` still finds a job that has already ended.
const opts = { removeOnComplete: 1_000 };
addComposition(async (x) => {
  const { job } = await flows.add({
    name: 'square',
    queueName: 'square',
    opts,
    children: [{ name: 'increment', queueName: 'increment', data: { x }, opts }],
  });
  return Number(await job.waitUntilFinished(ends));
});

await listen(async () => {
  await Promise.all([increment, square, ends, flows].map((part) => part.close()));
  await endRedis();
});
