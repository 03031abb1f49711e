/**
 * The cost of 10,000 open watches while nothing changes, and the time until a change reaches 1,000.
 */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { putTrigger, unwrap } from '@stormglass/client';
import { ApiClient } from '../harness/api-client.ts';
import { quantile } from '../harness/measure.ts';
import { readMetric } from '../harness/metrics.ts';
import { anonymousMb, cpuNs } from '../harness/process-usage.ts';
import { startStormglass } from '../harness/servers.ts';
import { afterRefusal } from '../harness/until-taken.ts';

const WATCHES = 10_000;
const PER_ROOM = 1_000;
const OPENED_TOGETHER = 20;
const CHANGES = 11;
/** Long enough for one comment on each connection. */
const IDLE_MS = 15_000;
const SOURCE =
  'export default (room, user, cloud) => cloud.watch([`room:${room}`, `user:${user}`])';

/** Resolves when the socket has brought a string that contains `part`. */
const whenReceived = (socket: Socket, part: string): Promise<void> =>
  new Promise((resolve) => {
    const onData = (chunk: Buffer): void => {
      if (!chunk.includes(part)) return;
      socket.off('data', onData);
      resolve();
    };
    socket.on('data', onData);
  });

async function openWatch(url: URL, user: number): Promise<Socket> {
  const { hostname, port } = url;
  const socket = connect(Number(port), hostname);
  const room = Math.floor(user / PER_ROOM);
  socket.write(`GET /rooms?room=${room}&user=${user} HTTP/1.1\r\nhost: ${hostname}\r\n\r\n`);
  const [head] = await once(socket, 'data');
  if (String(head).startsWith('HTTP/1.1 200')) return socket.resume();
  socket.destroy();
  if (!String(head).startsWith('HTTP/1.1 503')) throw new Error(String(head));
  await afterRefusal(100);
  return openWatch(url, user);
}

/** The cost of the server's own process. */
interface IdleCost {
  readonly cpuPercent: number;
  readonly mb: number;
}

export interface WatchesFigures {
  readonly open: number;
  readonly without: IdleCost;
  readonly idle: IdleCost;
  /** The time from a put until the last of its `watches` has it. */
  readonly change: {
    readonly watches: number;
    readonly medianMs: number;
    readonly longestMs: number;
  };
}

async function idleCostOf(pid: number): Promise<IdleCost> {
  // What came before still has V8 compile and collect, and the history take in runs.
  await sleep(IDLE_MS);
  const beforeNs = cpuNs(pid);
  await sleep(IDLE_MS);
  const cpuPercent = (cpuNs(pid) - beforeNs) / (IDLE_MS * 10_000);
  return { cpuPercent: Number(cpuPercent.toFixed(1)), mb: Math.round(anonymousMb(pid)) };
}

async function timeChange(api: ApiClient, sockets: readonly Socket[], value: string) {
  const received = Promise.all(sockets.map((socket) => whenReceived(socket, value)));
  const beganMs = performance.now();
  await Promise.all([api.putKey('room:0', value), received]);
  return performance.now() - beganMs;
}

export async function measureWatches(): Promise<WatchesFigures> {
  const server = await startStormglass();
  const api = new ApiClient(server.url);
  const sockets: Socket[] = [];
  try {
    await api.putFunction('room', SOURCE);
    const http = { method: 'GET', path: '/rooms', auth: 'none', stream: true } as const;
    const { url = '' } = await unwrap(putTrigger(api.client, 'room', { function: 'room', http }));
    const without = await idleCostOf(server.pid);
    while (sockets.length < WATCHES) {
      const users = Array.from({ length: OPENED_TOGETHER }, (_, n) => sockets.length + n);
      sockets.push(...(await Promise.all(users.map((user) => openWatch(new URL(url), user)))));
    }
    const idle = await idleCostOf(server.pid);
    const open = await readMetric(server.url, 'stormglass_watch_connections');
    console.table({ 'no watch': without, [`${open} watches`]: idle });
    const durations: number[] = [];
    for (let change = 0; change < CHANGES; change += 1) {
      await sleep(300);
      durations.push(await timeChange(api, sockets.slice(0, PER_ROOM), `change ${change}.`));
    }
    const sorted = durations.toSorted((a, b) => a - b);
    const medianMs = Math.round(quantile(sorted, 0.5));
    const longestMs = Math.round(quantile(sorted, 1));
    console.log(
      `From a put to the last of ${PER_ROOM} watches: ${medianMs} ms, at most ${longestMs}`,
    );
    return { open, without, idle, change: { watches: PER_ROOM, medianMs, longestMs } };
  } finally {
    for (const socket of sockets) socket.destroy();
    await api.close();
    await server.dispose();
  }
}
