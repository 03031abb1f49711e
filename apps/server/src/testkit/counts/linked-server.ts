/**
 * The app with its history, and one worker behind a real link, all on this thread. Storage is in memory.
 */
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createIsolateHost, decodeForIsolates } from '@stormglass/functions';
import { Link, monotonicNs, runWorker, SILENT_LOG } from '@stormglass/node';
import { createWorkerRoles, type FunctionHost, SCHEDULER, workerSource } from '@stormglass/runtime';
import { makeTestApp } from '../test-app.ts';
import { startTestCluster, type TestCluster } from '../test-cluster.ts';

const [WORKER, EXECUTORS] = ['w1', ['w1/e1']];

/** Only isolated-vm still has the real time, and on a busy machine it would cut calls off. */
function hostWithoutSlices(): FunctionHost {
  const host = createIsolateHost({});
  const start = host.start.bind(host);
  return Object.assign(host, {
    start: ((call, listener) =>
      start({ ...call, sliceMs: undefined }, listener)) satisfies typeof start,
  });
}

async function joinWorker({ hub, client, ring }: TestCluster, folder: string): Promise<Socket> {
  const start = { serverPath: join(folder, 's'), listenPath: join(folder, 'w'), token: '' };
  const connected = once(createServer().listen(start.serverPath), 'connection');
  await runWorker({
    start,
    log: SILENT_LOG,
    exit: (code) => process.exit(code),
    createRoles: (setup, guard) => ({
      all: createWorkerRoles({
        ...setup,
        decodeValue: decodeForIsolates,
        createHost: () => guard(hostWithoutSlices()),
      }).all,
      stats: () => {
        throw new Error('Nobody sends a ping');
      },
    }),
  });
  const [socket] = await connected;
  const fail = (cause: unknown): never => {
    throw new Error('The link has failed', { cause });
  };
  const link = new Link(
    socket,
    { received: fail, closed: fail, refused: fail },
    { side: 'server', numbersValues: true },
  );
  hub.attach(WORKER, workerSource(WORKER, 1), link, () => undefined);
  const identity = { worker: WORKER, executors: EXECUTORS };
  link.send({
    ...identity,
    type: 'welcome',
    incarnation: 1,
    token: '',
    storageNodes: [...ring.nodes],
    family: await client.takeFamily(WORKER),
    startedAtNs: String(monotonicNs()),
    peers: [],
  });
  hub.transport.send(SCHEDULER, { ...identity, type: 'scheduler.worker', status: 'joined' });
  return socket;
}

export async function startLinkedServer(folder: string) {
  const totals = { messages: 0, logEntries: 0 };
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its link below
  const { sendMessage } = Link.prototype;
  Link.prototype.sendMessage = function (to, message) {
    totals.messages += 1;
    sendMessage.call(this, to, message);
  };
  const onEvent = (): void => void (totals.logEntries += 1);
  const cluster = await startTestCluster({ workers: 0, onEvent, atEnd: () => undefined });
  const socket = await joinWorker(cluster, folder);
  const history = { path: join(folder, 'runs.db'), bytesMax: 2 ** 28 };
  const { send } = await makeTestApp({ cluster, history });
  return { send, totals: () => ({ ...totals, bytes: socket.bytesRead + socket.bytesWritten }) };
}
