import { createConnection } from 'node:net';
import type { EncodedEntry, LogEntry } from '@stormglass/contract';
import type { LinkFrame, LinkFrameOf } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SILENT_LOG } from '../log.ts';
import { monotonicNs, systemClock } from '../system-ports.ts';
import { turns } from '../turns.ts';
import { BACKLOG_LENGTH_MAX } from './event-outbox.ts';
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
}> {
  const logged: LogEntry[] = [];
  const clock = systemClock(monotonicNs());
  const hub = new ServerHub({ clock, log: SILENT_LOG, onEvent: (entry) => logged.push(entry) });
  const directory = await makeSocketDirectory();
  const frames: LinkFrame[] = [];
  const listener = { closed: () => undefined, refused: () => undefined };
  const server = await listenAt(directory.socketPath('server'), (socket) => {
    new Link(socket, { ...listener, received: (one) => frames.push(one) });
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
  return { hub, worker: hub.attach('w1', 'w1.1', link, () => undefined), logged, frames };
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
  await vi.waitFor(() => expect(frames.length).toBeGreaterThan(4));
  const acked = frames.map((one) => (one.type === 'events-ack' ? one.length : 0));
  expect(acked.toSorted((a, b) => a - b)).toEqual(acked);
  expect(length - acked.at(-1)!).toBeLessThan(BACKLOG_LENGTH_MAX / 8);
});

test('the backlog of a worker counts what it has not read, and is nothing for other addresses', async () => {
  const { hub, frames } = await newHub();
  const { send, backlogBytes } = hub.transport;
  send('cache/w1', { type: 'storage.forget', cache: 'x'.repeat(8_000_000) });
  expect(backlogBytes('cache/w1')).toBeGreaterThan(8_000_000);
  expect([backlogBytes('cache/w2'), backlogBytes('gateway')]).toEqual([0, 0]);
  await vi.waitFor(() => expect(frames).toHaveLength(1), { timeout: 10_000 });
  await vi.waitFor(() => expect(backlogBytes('cache/w1')).toBe(0));
});
