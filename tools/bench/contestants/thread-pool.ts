/**
 * Fastify with `WORKERS` threads, which take calls in the order of their arrival. With `QUEUE_LENGTH` it
 * refuses a call when that many wait; without, it takes all.
 */
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { churn } from './functions/churn.ts';

interface Arguments {
  readonly seed: number;
  readonly steps: number;
}

interface Call {
  readonly args: Arguments;
  readonly hasCaller: () => boolean;
  readonly answer: (result: number) => void;
}

async function serve(): Promise<void> {
  const { app, listen } = await import('./serve.ts');
  const lengthMax = Number(process.env['QUEUE_LENGTH'] ?? Infinity);
  const idle = Array.from(
    { length: Number(process.env['WORKERS']) },
    () => new Worker(import.meta.filename),
  );
  const waiting: Call[] = [];

  function dispatch(): void {
    while (waiting[0]?.hasCaller() === false) waiting.shift();
    const [call] = waiting;
    const thread = call && idle.pop();
    if (call === undefined || thread === undefined) return;
    waiting.shift();
    thread.once('message', (result: number) => {
      idle.push(thread);
      dispatch();
      call.answer(result);
    });
    thread.postMessage(call.args, []);
  }

  app.post<{ Body: { arguments: Arguments } }>(
    '/api/v1/functions/churn/invocations',
    ({ body, socket }, reply) => {
      if (waiting.length >= lengthMax) return void reply.code(503).send({ type: 'overloaded' });
      waiting.push({
        args: body.arguments,
        hasCaller: () => !socket.destroyed,
        answer: (result) => void reply.send({ result }),
      });
      dispatch();
    },
  );
  await listen();
}

if (isMainThread) await serve();
else
  parentPort?.on('message', ({ seed, steps }: Arguments) =>
    parentPort?.postMessage(churn(seed, steps), []),
  );
