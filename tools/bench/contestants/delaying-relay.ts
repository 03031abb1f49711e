/**
 * A thread that stands for the network between one client and a server's Unix socket. It listens on loopback,
 * and posts its port. Each chunk of a request waits for a whole round trip, and replies pass immediately. So
 * a request must fit into one chunk, and wait for the reply to the one before.
 */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { pipeline, Transform } from 'node:stream';
import { parentPort, workerData } from 'node:worker_threads';
import { freePort } from '../../../packages/node/src/free-port.ts';

if (parentPort === null) throw new Error('redis-relay.ts starts this as a thread.');
const { path, delayMs }: { readonly path: string; readonly delayMs: number } = workerData;

const neverNotified = new Int32Array(new SharedArrayBuffer(4));

const delayed = (): Transform =>
  new Transform({
    transform(chunk: Buffer, _encoding, done) {
      // A timer cannot wait for less than a millisecond, and a loop would take a core.
      Atomics.wait(neverNotified, 0, 0, delayMs);
      done(null, chunk);
    },
  });

const relay = createServer({ noDelay: true }, (client) => {
  // An error ends both connections, which the client reports.
  pipeline(client, delayed(), connect(path), client, () => undefined);
});
const port = await freePort();
await once(relay.listen(port, '127.0.0.1'), 'listening');
parentPort.postMessage(port);
