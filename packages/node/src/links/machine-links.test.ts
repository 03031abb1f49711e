import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { EMPTY_CLOCK, registerOf } from '@stormglass/core';
import type { MachinePeer, RoleMessage } from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { SILENT_LOG } from '../log.ts';
import { MachineLinks } from './machine-links.ts';
import { PeerUnreachable } from '@stormglass/control/peers';

const KEY = 'ab'.repeat(32);
const HOST = '127.0.0.1';
const receipt = (request: number): RoleMessage => ({
  type: 'executor.receipt',
  request,
  delivered: true,
});

async function machine(id: string, { incarnation = 1, key = KEY, silenceMs = 4_000 } = {}) {
  const problems: unknown[] = [];
  const log = { ...SILENT_LOG, warn: ({ reason }: { reason?: unknown }) => problems.push(reason) };
  const links = await MachineLinks.listen({ host: HOST, port: 0, log, silenceMs });
  onTestFinished(() => links.close());
  const peer: MachinePeer = { id, incarnation, address: `${HOST}:${links.port}` };
  const seen = { messages: [] as unknown[], links: [] as string[], unknownPeers: 0, problems };
  links.open(peer, key, {
    onMessage: (from, to, message) => seen.messages.push([from, to, message]),
    onLink: (other, isUp) => seen.links.push(`${other} ${isUp ? 'up' : 'down'}`),
    onUnknownPeer: () => (seen.unknownPeers += 1),
  });
  return { links, peer, seen };
}
type Machine = Awaited<ReturnType<typeof machine>>;

async function linked(a: Machine, b: Machine, peers = [a.peer, b.peer]): Promise<void> {
  a.links.setPeers(peers);
  b.links.setPeers(peers);
  await expect.poll(() => a.seen.links.at(-1)).toBe(`${b.peer.id} up`);
  await expect.poll(() => b.seen.links.at(-1)).toBe(`${a.peer.id} up`);
}

async function pair(options?: { silenceMs: number }): Promise<[Machine, Machine]> {
  const both = await Promise.all([machine('m1', options), machine('m2', options)]);
  await linked(...both);
  return both;
}

/** Stands between a machine and those who dial it. While it is cut, it passes nothing and closes nothing. */
async function wireTo({ links, peer }: Machine) {
  const wire = { isCut: false, bytes: [] as Buffer[], peer };
  const pass = (from: Socket, to: Socket): void => {
    onTestFinished(() => void from.destroy());
    from.on('error', () => undefined).on('close', () => wire.isCut || to.destroy());
    from.on('data', (chunk: Buffer) => {
      wire.bytes.push(chunk);
      if (!wire.isCut) to.write(chunk);
    });
  };
  const server = createServer((near) => {
    const far = connect(links.port, HOST);
    pass(near, far);
    pass(far, near);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, HOST), 'listening');
  wire.peer = { ...peer, address: `${HOST}:${(server.address() as { port: number }).port}` };
  return wire;
}

test('[PEER2] messages, notices and calls arrive in their order, and nobody between can read them', async () => {
  const [a, b] = await Promise.all([machine('m1'), machine('m2')]);
  const wire = await wireTo(b);
  await linked(a, b, [a.peer, wire.peer]);
  b.links.serve('note', (body, from) => b.seen.messages.push([from, body]));
  a.links.send('m2', 'executor/w17/e1', receipt(1));
  a.links.notify('m2', 'note', new Map([['a secret', 1]]));
  a.links.send('m2', 'executor/w17/e1', receipt(2));
  expect(await a.links.call('m2', 'note', 'last')).toBe(4);
  expect(b.seen.messages).toEqual([
    ['m1', 'executor/w17/e1', receipt(1)],
    ['m1', new Map([['a secret', 1]])],
    ['m1', 'executor/w17/e1', receipt(2)],
    ['m1', 'last'],
  ]);
  expect(Buffer.concat(wire.bytes).includes('a secret')).toBe(false);
  b.links.send('m1', 'client', receipt(3));
  await expect.poll(() => a.seen.messages).toEqual([['m2', 'client', receipt(3)]]);
  expect(await b.links.call('m2', 'note', 'to itself')).toBe(5);
});

test('the writes of a commit that all depend on each other cross with one copy of their dependencies', async () => {
  const [a, b] = await Promise.all([machine('m1'), machine('m2')]);
  const wire = await wireTo(b);
  await linked(a, b, [a.peer, wire.peer]);
  const keys = Array.from({ length: 1_000 }, (_, at) => `large:${at}`);
  const dependencies = new Map(keys.map((key) => [key, new Map([['w1', 1]])]));
  const write = { writer: 'w1.1', timestamp: 1, context: EMPTY_CLOCK, value: '7', dependencies };
  const writes = keys.map((key, at) => [key, registerOf({ ...write, counter: at + 1 })]);
  b.links.serve('last', () => b.seen.messages.length);
  a.links.send('m2', 'storage/s1', { type: 'storage.commit', writes });
  expect(await a.links.call('m2', 'last', 0)).toBe(1);
  const [[, , arrived]] = b.seen.messages;
  expect(arrived.writes).toHaveLength(keys.length);
  expect(arrived.writes.at(-1)).toEqual(writes.at(-1));
  expect(Buffer.concat(wire.bytes).length).toBeLessThan(200 * keys.length);
});

test('a call fails without a link, a handler or a result, and when its link breaks', async () => {
  const [a, b] = await pair();
  b.links.serve('throws', () => Promise.reject(new Error('on purpose')));
  b.links.serve('unpackable', () => Symbol('no data'));
  b.links.serve('stop', () => b.links.close());
  await expect(a.links.call('m3', 'any', 1)).rejects.toThrow('no link to m3');
  await expect(a.links.call('m2', 'unknown', 1)).rejects.toThrow('There is no handler for unknown');
  await expect(a.links.call('m2', 'throws', 1)).rejects.toThrow('on purpose');
  await expect(a.links.call('m2', 'unpackable', 1)).rejects.toThrow('Unknown type');
  await expect(a.links.call('m2', 'stop', 1)).rejects.toBeInstanceOf(PeerUnreachable);
  expect(a.links.send('m2', 'client', receipt(1))).toBe(false);
  expect(a.seen.links).toEqual(['m2 up', 'm2 down']);
});

test('what a machine sent just before it closed arrives', async () => {
  const [a, b] = await pair();
  a.links.send('m2', 'client', receipt(1));
  a.links.close();
  await expect.poll(() => b.seen.links.at(-1)).toBe('m1 down');
  expect(b.seen.messages).toHaveLength(1);
});

test.each([
  ['m1', 'm2'],
  ['m2', 'm1'],
])('%s hears of the unknown peer %s, and links once that is a member', async (oldId, newId) => {
  const [old, joiner] = await Promise.all([machine(oldId), machine(newId)]);
  joiner.links.setPeers([old.peer]);
  await expect.poll(() => old.seen.unknownPeers).toBe(1);
  expect([...old.seen.links, ...joiner.seen.links]).toEqual([]);
  await linked(old, joiner);
});

test('[PEER2] nothing of an ended incarnation is delivered, and its tunnels are destroyed', async () => {
  const [a, b] = await pair();
  b.links.onTunnel((tunnel) => tunnel.resume());
  const tunnel = await a.links.openTunnel('m2');
  const next = await machine('m2', { incarnation: 2 });
  b.links.send('m1', 'client', receipt(1));
  await linked(a, next);
  next.links.send('m1', 'client', receipt(2));
  await expect.poll(() => a.seen.messages).toEqual([['m2', 'client', receipt(2)]]);
  expect(tunnel.destroyed).toBe(true);
});

test('a tunnel carries bytes both ways, also those that were sent with its acceptance', async () => {
  const [a, b] = await pair();
  a.links.onTunnel((tunnel, from) => {
    tunnel.write(`to ${from}: `);
    tunnel.pipe(tunnel);
  });
  const tunnel = await b.links.openTunnel('m1');
  tunnel.end('echo');
  expect(await text(tunnel)).toBe('to m2: echo');
});

test.each(['m1', 'm2'])(
  '[PEER1] no link comes up while the address of %s leads elsewhere',
  async (id) => {
    const [a, b, other] = await Promise.all([machine('m1'), machine('m2'), machine('m3')]);
    const peers = [a.peer, b.peer].map((peer) =>
      peer.id === id ? { ...peer, address: other.peer.address } : peer,
    );
    a.links.setPeers(peers);
    b.links.setPeers(peers);
    await expect.poll(() => a.seen.problems.join()).toContain('This address leads to m3');
    expect([...a.seen.links, ...b.seen.links]).toEqual([]);
  },
);

test('[PEER1] who lacks the key is refused, and the members continue', async () => {
  const [a, b] = await pair();
  const outsider = await machine('m1', { incarnation: 2, key: 'cd'.repeat(32) });
  outsider.links.setPeers([b.peer]);
  await expect.poll(() => outsider.seen.problems).not.toEqual([]);
  const keyless = connectTls({ host: HOST, port: b.links.port });
  await expect(once(keyless, 'secureConnect')).rejects.toThrow('handshake failure');
  const plain = connect(b.links.port, HOST).resume();
  plain.write('GET / HTTP/1.1\r\n\r\n');
  await once(plain, 'close');
  b.links.serve('ask', () => 'yes');
  expect(await a.links.call('m2', 'ask', 1)).toBe('yes');
  expect(b.seen).toMatchObject({ unknownPeers: 0, links: ['m1 up'] });
  expect(outsider.seen.links).toEqual([]);
});

test('[PEER3] both ends notice a link that has gone silent, and it comes back', async () => {
  const options = { silenceMs: 400 };
  const [a, b] = await Promise.all([machine('m1', options), machine('m2', options)]);
  const wire = await wireTo(b);
  await linked(a, b, [a.peer, wire.peer]);
  wire.isCut = true;
  a.links.onLink(() => (wire.isCut = b.seen.links.length === 1));
  b.links.onLink(() => (wire.isCut = a.seen.links.length === 1));
  const both = () => [a.seen.links, b.seen.links];
  await expect.poll(both).toEqual([
    ['m2 up', 'm2 down', 'm2 up'],
    ['m1 up', 'm1 down', 'm1 up'],
  ]);
  expect(a.seen.problems[0]).toBe('Nothing was received for 400 ms');
});

test('[PEER3] a process that was busy for longer than the silence keeps its links', async () => {
  const [a, b] = await pair({ silenceMs: 200 });
  b.links.serve('ask', () => 'yes');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400);
  expect(await a.links.call('m2', 'ask', 1)).toBe('yes');
  expect(a.seen.links).toEqual(['m2 up']);
});

test('the backlog counts what the other machine has not read', async () => {
  const [a, b] = await pair();
  b.links.serve('data', () => undefined);
  for (let count = 0; count < 3; count += 1) a.links.notify('m2', 'data', Buffer.alloc(2 ** 20));
  expect(a.links.backlogBytes('m2')).toBeGreaterThan(3 * 2 ** 20);
  await expect.poll(() => a.links.backlogBytes('m2')).toBe(0);
});

test('a port that is taken is refused with the remedy', async () => {
  const { links } = await machine('m1');
  const second = MachineLinks.listen({ host: HOST, port: links.port, log: SILENT_LOG });
  await expect(second).rejects.toThrow(/EADDRINUSE.*Set CLUSTER_PORT/u);
});
