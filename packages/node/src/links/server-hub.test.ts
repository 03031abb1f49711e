import { createConnection } from 'node:net';
import type { EncodedEntry, LogEntry } from '@stormglass/contract';
import { CausalKnowledge, type LinkFrame, type LinkFrameOf } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SILENT_LOG } from '../log.ts';
import { monotonicNs, systemClock } from '../system-ports.ts';
import { turns } from '../turns.ts';
import { BACKLOG_LENGTH_MAX, EventOutbox } from './event-outbox.ts';
import { type Attachment, ServerHub } from './server-hub.ts';
import { listenAt, makeSocketDirectory } from './socket-directory.ts';
import { Link } from './link.ts';

const joined = (id: string): EncodedEntry => ({
  at: 1,
  kind: 'cluster.changed',
  text: JSON.stringify({ kind: 'cluster.changed', change: 'storage-joined', id }),
});

const frame = (first: number, events: EncodedEntry[]): LinkFrameOf<'events'> => ({
  type: 'events',
  first,
  count: events.length,
  lines: events
    .map(({ at, kind, invocation = '-', text }) => `${at} ${kind} ${invocation} ${text}`)
    .join('\n'),
});

/** Offers a frame, runs the deferred logging, and returns whether the hub accepted it. */
async function offer(hub: ServerHub, worker: Attachment, offered: LinkFrameOf<'events'>) {
  let isTaken = true;
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  hub.onEvents(worker, offered, () => {
    isTaken = false;
  });
  vi.runAllTimers();
  vi.useRealTimers();
  await turns.nextTurn();
  return isTaken;
}

async function newHub(): Promise<{
  hub: ServerHub;
  worker: Attachment;
  logged: LogEntry[];
  frames: LinkFrame[];
  farEnd: Promise<Link>;
}> {
  const logged: LogEntry[] = [];
  const clock = systemClock(monotonicNs());
  const hub = new ServerHub({ clock, log: SILENT_LOG, onEvent: (entry) => logged.push(entry) });
  const directory = await makeSocketDirectory();
  const frames: LinkFrame[] = [];
  const listener = { closed: () => undefined, refused: () => undefined };
  const { promise: farEnd, resolve } = Promise.withResolvers<Link>();
  const server = await listenAt(directory.socketPath('server'), (socket) => {
    resolve(new Link(socket, { ...listener, received: (one) => frames.push(one) }));
  });
  const link = new Link(createConnection(directory.socketPath('server')), {
    ...listener,
    received: () => undefined,
  });
  onTestFinished(async () => {
    link.close('The test is over');
    server.close();
    await directory.remove();
  });
  return { hub, worker: hub.attach('w1', 'w1.1', link, () => undefined), logged, frames, farEnd };
}

test('events of a worker are logged as they are, a dictionary entry named __proto__ included', async () => {
  const { hub, worker, logged } = await newHub();
  const text = JSON.stringify(
    JSON.parse(`{"kind": "cache.write", "worker": "w1", "invocation": "i", "attempt": 1,
      "key": "__proto__", "version": {"__proto__": 1}, "dependencies": {"__proto__": {"w1.1": 2}},
      "operation": "put", "bytes": 1}`),
  );
  const entry: EncodedEntry = { at: 5, kind: 'cache.write', invocation: 'i', text };
  expect(await offer(hub, worker, frame(0, [entry]))).toBe(true);
  expect(logged.map(({ at, kind, invocation }) => [at, kind, invocation])).toEqual([
    [5, 'cache.write', 'i'],
  ]);
  expect(logged[0]?.text()).toBe(text);
  expect(text).toContain('"dependencies":{"__proto__":{"w1.1":2}}');
});

test('events out of sequence are refused and change nothing', async () => {
  const { hub, worker, logged } = await newHub();
  expect(await offer(hub, worker, frame(1, [joined('too early')]))).toBe(false);
  expect(await offer(hub, worker, frame(0, [joined('first')]))).toBe(true);
  expect(await offer(hub, worker, frame(0, [joined('again')]))).toBe(false);
  expect(logged.map((entry) => entry.text())).toEqual([joined('first').text]);
});

test('[EXEC5] the server acknowledges the events that it has logged', async () => {
  const { hub, worker, frames } = await newHub();
  const long = joined('x'.repeat(BACKLOG_LENGTH_MAX / 64));
  let length = 0;
  for (let first = 0; first < 40; first += 1) {
    const next = frame(first, [long]);
    length += next.lines.length;
    expect(await offer(hub, worker, next)).toBe(true);
  }
  await expect.poll(() => frames.length).toBeGreaterThan(4);
  const acked = frames.map((sent) => (sent.type === 'events-ack' ? sent.length : 0));
  expect(acked.toSorted((a, b) => a - b)).toEqual(acked);
  expect(length - acked.at(-1)!).toBeLessThan(BACKLOG_LENGTH_MAX / 8);
});

test('the backlog of a worker counts what it has not read, and is nothing for other addresses', async () => {
  const { hub, frames } = await newHub();
  const { send, backlogBytes } = hub.transport;
  send('cache/w1', { type: 'storage.forget', cache: 'x'.repeat(8_000_000) });
  expect(backlogBytes('cache/w1')).toBeGreaterThan(8_000_000);
  expect([backlogBytes('cache/w2'), backlogBytes('gateway')]).toEqual([0, 0]);
  await vi.waitFor(() => expect(frames).toHaveLength(1));
  await expect.poll(() => backlogBytes('cache/w1')).toBe(0);
});

test('a relay gets what is for no role or worker here, also from a worker', async () => {
  const { hub, frames, farEnd } = await newHub();
  const message = { type: 'storage.forget', cache: 'any' } as const;
  const arrived: string[] = [];
  hub.relayWith({ sendOut: (to) => arrived.push(`out ${to}`) > 0, backlogBytes: () => 5 });
  hub.transport.add({
    address: 'storage/s1',
    receive: () => arrived.push('s1'),
    close: () => undefined,
  });
  hub.transport.send('cache/w1', message);
  hub.transport.send('cache/w17', message);
  for (const to of ['storage/s1', 'storage/s2', 'executor/w17/e1'])
    (await farEnd).sendMessage(to, message);
  await expect
    .poll(() => arrived)
    .toEqual(['out cache/w17', 's1', 'out storage/s2', 'out executor/w17/e1']);
  await expect.poll(() => frames).toMatchObject([{ to: 'cache/w1' }]);
  expect(hub.transport.backlogBytes('storage/s2')).toBe(5);
});

test('relayed mail is dropped while its worker does not read', async () => {
  const { hub } = await newHub();
  hub.relayWith({ sendOut: () => true, backlogBytes: () => 0 });
  const mail = { request: 1, from: '', sender: '', recipient: '', sequence: 1, settled: 0 };
  const message = 'x'.repeat(2 ** 20);
  for (let count = 0; count < 100; count += 1)
    hub.transport.send('executor/w1/e1', { type: 'executor.deliver', ...mail, message });
  expect(hub.transport.dropped).toBeGreaterThan(30);
  expect(hub.transport.backlogBytes('executor/w1/e1')).toBeLessThan(65 * 2 ** 20);
});

test('a step in event order waits for the events of a worker that this process knows of', async () => {
  const { hub, logged, farEnd } = await newHub();
  const before = Promise.withResolvers<number>();
  const receive = (): void => hub.inEventOrder(() => before.resolve(logged.length));
  hub.transport.add({ address: 'storage/s1', receive, close: () => undefined });
  const message = { type: 'storage.forget', cache: 'any' } as const;
  (await farEnd).send({
    type: 'message',
    to: 'storage/s1',
    message,
    causes: new Map([['w1.1', 1]]),
  });
  (await farEnd).send(frame(0, [joined('the cause')]));
  expect(await before.promise).toBe(1);
});

test('events wait for a cause that only an earlier message of their worker has carried', async () => {
  const { hub, worker, logged, farEnd } = await newHub();
  const other = hub.attach('w2', 'w2.1', (await newHub()).worker.link, () => undefined);
  const arrived = Promise.withResolvers();
  hub.transport.add({ address: 'storage/s1', receive: arrived.resolve, close: () => undefined });
  const message = { type: 'storage.forget', cache: 'any' } as const;
  (await farEnd).send({
    type: 'message',
    to: 'storage/s1',
    message,
    causes: new Map([['w2.1', 1]]),
  });
  await arrived.promise;
  await offer(hub, worker, frame(0, [joined('effect')]));
  await offer(hub, other, frame(0, [joined('cause')]));
  expect(logged.map((entry) => entry.event())).toMatchObject([{ id: 'cause' }, { id: 'effect' }]);
});

test('[EXEC5] workers thin their traces while the joint log is behind', async () => {
  const { hub, frames } = await newHub();
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: () => undefined,
    atTurnEnd: () => undefined,
  });
  for (const isBehind of [true, false]) {
    hub.setLogBehind(isBehind);
    await expect.poll(() => frames).toHaveLength(1);
    const { length, isLogBehind } = frames.pop() as LinkFrameOf<'events-ack'>;
    outbox.onAcknowledged(length, isLogBehind);
    expect(outbox.isListening('cache.read')).toBe(!isBehind);
    expect(outbox.isListening('events.omitted')).toBe(true);
  }
});
