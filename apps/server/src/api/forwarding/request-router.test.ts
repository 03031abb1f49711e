/**
 * Routers on real ports, with real tunnels between them. The apps only say who they are.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { MachineLinks } from '@stormglass/node';
import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocketServer } from 'ws';
import { onRunOf } from '../../http/awaited-run.ts';
import { testCalls } from '../../testkit/test-calls.ts';
import { destinationsOf } from './destination.ts';
import { Forwarder } from './forwarder.ts';
import { RequestRouter } from './request-router.ts';

const HOST = '127.0.0.1';
const log = pino({ level: 'silent' });
const destinationOf = destinationsOf(
  [
    { method: 'GET', path: '/api/v1/keys/{key...}', on: 'any' },
    { method: 'PUT', path: '/api/v1/keys/{key...}', on: 'any' },
    { method: 'GET', path: '/api/v1/cluster', on: 'any', needsLease: false },
    { method: 'GET', path: '/readyz', on: 'any', needsLease: false },
    { method: 'GET', path: '/api/v1/dags' },
  ],
  true,
  () => false,
);

async function startMachine(id, cluster) {
  const links = await MachineLinks.listen({ host: HOST, port: 0, log });
  const peer = { id, incarnation: 1, address: `${HOST}:${links.port}`, state: 'ready' };
  const linked = new Set();
  links.open(peer, 'ab'.repeat(32), {
    onMessage: () => undefined,
    onLink: (other) => linked.add(other),
    onUnknownPeer: () => undefined,
  });
  const server = createServer();
  const state = {
    hasLease: true,
    received: 0,
    held: [],
    closings: [],
    storageMs: 0,
    running: new Set(),
    answers: new Map(),
  };
  const calls = testCalls(id, links);
  const call = (to, topic, body) => (state.closings.push(body), calls.call(to, topic, body));
  const router = new RequestRouter({
    server,
    onForwarded: () => undefined,
    machines: {
      self: id,
      peers: links,
      calls: { call, serve: calls.serve.bind(calls) },
      view: () => ({ machines: cluster.peers, holders: new Map([['controller', cluster.holder]]) }),
      hasLease: () => state.hasLease,
      waits: () => ({ engineMs: 0, storageMs: state.storageMs }),
      isRunning: (invocation) => state.running.has(invocation),
      isStopping: () => false,
    },
  });
  const serve = async (name, request, response) => {
    const body = await text(request).catch(() => '');
    if (request.headers['x-run']) onRunOf(request)(request.headers['x-run']);
    const answer = () => response.end(`${name} of ${id}${body && `: ${body}`}`);
    state.answers.set(request.headers['x-run'], answer);
    if (request.headers['x-hold'] === id) state.held.push(answer);
    else answer();
  };
  const route = (request, response) => {
    const name = destinationOf(request).by === 'controller' ? 'controller' : 'app';
    void serve(name, request, response);
  };
  router.useApp({ route, destinationOf });
  server.on('request', router.route).on('upgrade', router.upgrade);
  server.on('request', () => (state.received += 1));
  await once(server.listen(0, HOST), 'listening');
  const kill = () => {
    server.close().closeAllConnections();
    router.close();
    links.close();
  };
  onTestFinished(kill);
  const url = `http://${HOST}:${server.address().port}`;
  const control = () => {
    cluster.holder = { machine: id, term: cluster.holder.term + 1 };
    router.beginTerm();
  };
  const ask = async (path, init) => (await fetch(url + path, init)).text();
  return { peer, links, linked, server, router, state, url, kill, control, ask };
}

async function startCluster() {
  const cluster = { peers: [], holder: { machine: '', term: 0 } };
  const machines = await Promise.all(['m1', 'm2', 'm3'].map((id) => startMachine(id, cluster)));
  cluster.peers = machines.map(({ peer }) => peer);
  for (const { links } of machines) links.setPeers(cluster.peers);
  await expect.poll(() => machines.map(({ linked }) => linked.size)).toEqual([2, 2, 2]);
  machines[0].control();
  return machines;
}

test('a machine answers what it can, and passes the rest to the controller', async () => {
  const [, m2] = await startCluster();
  const signedIn = { cookie: `stormglass-${new URL(m2.url).port}=abc` };
  const answers = await Promise.all([
    m2.ask('/api/v1/keys/k'),
    m2.ask('/api/v1/keys/k', { headers: { cookie: 'balancer=7' } }),
    m2.ask('/assets/main.js', { headers: signedIn }),
    m2.ask('/readyz', { headers: signedIn }),
    m2.ask('/api/v1/cluster'),
    m2.ask('/api/v1/cluster', { headers: signedIn }),
    m2.ask('/api/v1/keys/k', { headers: signedIn }),
    m2.ask('/%61pi/v1/dags'),
    m2.ask('/openapi.json'),
    m2.ask('/api/v1/dags/d', { method: 'PUT', body: 'é'.repeat(200_000) }),
  ]);
  expect(answers).toEqual([
    ...Array.from({ length: 5 }, () => 'app of m2'),
    ...Array.from({ length: 4 }, () => 'controller of m1'),
    `controller of m1: ${'é'.repeat(200_000)}`,
  ]);
  expect((await fetch(`${m2.url}/api/v1/dags`)).headers.get('stormglass-machine')).toBe('m2');
});

test('a request that announces a trailer and cannot have one is passed on', async () => {
  const [, m2] = await startCluster();
  const socket = connect(m2.server.address().port, HOST);
  socket.write('GET /api/v1/dags HTTP/1.1\r\nhost: a\r\nconnection: close\r\ntrailer: sum\r\n\r\n');
  expect(await text(socket)).toContain('controller of m1');
});

test('a client can finish sending a body that the controller has refused unread', async () => {
  const [m1, m2] = await startCluster();
  m1.router.useApp({
    destinationOf,
    route: (_request, response) => void response.writeHead(413).end(),
  });
  const socket = connect(m2.server.address().port, HOST);
  const body = Buffer.alloc(32 * 1024 * 1024);
  socket.write(`PUT /api/v1/dags/d HTTP/1.1\r\nhost: a\r\ncontent-length: ${body.length}\r\n\r\n`);
  socket.write(body);
  socket.write('GET /api/v1/keys/k HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n');
  expect(await text(socket)).toMatch(/^HTTP\/1.1 413 .*app of m2$/su);
});

test('the tunnel for a WebSocket is closed if its client has gone while it was opened', async () => {
  const [socket, tunnel] = [new PassThrough(), new PassThrough()];
  const forwarder = new Forwarder({ openTunnel: () => Promise.resolve(tunnel) });
  const forwarded = forwarder.forwardUpgrade('m1', { rawHeaders: [] }, socket, Buffer.alloc(0));
  socket.destroy();
  expect([await forwarded, tunnel.destroyed]).toEqual([true, true]);
});

test('a WebSocket reaches the controller through another machine', async () => {
  const [m1, m2] = await startCluster();
  new WebSocketServer({ server: m1.server }).on('connection', (socket) =>
    socket.on('message', (data) => socket.send(`m1 got ${(data as Buffer).toString()}`)),
  );
  const socket = new WebSocket(`${m2.url}/api/v1/events`);
  await once(socket, 'open');
  socket.send('ping');
  expect((await once(socket, 'message'))[0].data).toBe('m1 got ping');
  m1.kill();
  await once(socket, 'close');
});

test('when the controller dies, a read and a new change go to the next, and a change in progress is in doubt', async () => {
  const [m1, m2, m3] = await startCluster();
  const headers = { 'x-hold': 'm1' };
  const read = m2.ask('/api/v1/dags', { headers });
  const change = fetch(`${m2.url}/api/v1/dags/d`, { method: 'PUT', body: 'old', headers });
  await expect.poll(() => m1.state.held.length).toBe(2);
  m1.kill();
  const refused = await change;
  expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '1']);
  expect((await refused.json()).detail).toContain('may have taken effect');
  const later = m2.ask('/api/v1/dags/d', { method: 'PUT', body: 'new' });
  await expect.poll(() => m2.state.received).toBe(3);
  m3.control();
  expect([await read, await later]).toEqual(['controller of m3', 'controller of m3: new']);
});

test('a controller that stops serves on while it has long requests, and then gets nothing new', async () => {
  const [m1, m2, m3] = await startCluster();
  const put = (body, headers) => m2.ask('/api/v1/dags/d', { method: 'PUT', body, headers });
  const first = put('first', { 'x-hold': 'm1' });
  await expect.poll(() => m1.state.held.length).toBe(1);
  const closed = m1.router.closeController(performance.now() + 60_000, 50);
  const second = put('second', { 'x-hold': 'm1' });
  await expect.poll(() => m1.state.held.length).toBe(2);
  m1.state.held[0]();
  // The second outlasts the closing, which is called off.
  await expect.poll(() => m1.state.closings.some((closing) => closing.isCalledOff)).toBe(true);
  expect(await put('third')).toBe('controller of m1: third');
  m1.state.held[1]();
  await closed;
  const last = put('last');
  await expect.poll(() => m2.state.received).toBe(4);
  m3.control();
  expect(await Promise.all([first, second, last])).toEqual([
    'controller of m1: first',
    'controller of m1: second',
    'controller of m3: last',
  ]);
});

test('a controller hands over while its calls run, once no other request needs it', async () => {
  const [m1, m2, m3] = await startCluster();
  const put = (by, body, headers) => by.ask('/api/v1/dags/d', { method: 'PUT', body, headers });
  const call = put(m2, 'call', { 'x-hold': 'm1', 'x-run': 'imk3x9a0b2c4de-m1' });
  const change = put(m2, 'change', { 'x-hold': 'm1', 'x-run': 'change' });
  const poll = m2.ask('/api/v1/dags', { headers: { 'x-hold': 'm1', 'x-run': 'poll' } });
  await expect.poll(() => m1.state.held.length).toBe(3);
  const end = vi.fn(async () => undefined);
  const handed = m1.router.handOver({ neededBy: () => [], end }, performance.now() + 60_000);
  expect(await put(m2, 'meanwhile')).toBe('controller of m1: meanwhile');
  expect(end).not.toHaveBeenCalled();
  m1.state.answers.get('change')();
  expect([await change, await handed]).toEqual(['controller of m1: change', true]);
  const later = [put(m2, 'later'), put(m1, 'own'), m1.ask('/api/v1/keys/k'), poll];
  m3.control();
  expect(await Promise.all(later)).toEqual([
    'controller of m3: later',
    'controller of m3: own',
    'app of m3',
    'controller of m3',
  ]);
  const closed = m1.router.closeController(performance.now() + 60_000);
  m1.state.answers.get('imk3x9a0b2c4de-m1')();
  expect(await closed.then(() => call)).toBe('controller of m1: call');
  expect(await put(m2, 'last')).toBe('controller of m3: last');
});

test('a controller keeps its term if the other machines have begun to stop while it waited', async () => {
  const [m1, m2, m3] = await startCluster();
  const put = (body, headers) => m2.ask('/api/v1/dags/d', { method: 'PUT', body, headers });
  const change = put('change', { 'x-hold': 'm1' });
  await expect.poll(() => m1.state.held.length).toBe(1);
  const end = vi.fn(async () => undefined);
  const handed = m1.router.handOver({ neededBy: () => [], end }, performance.now() + 60_000);
  for (const { peer } of [m2, m3]) peer.state = 'draining';
  m1.state.held[0]();
  expect([await change, await handed]).toEqual(['controller of m1: change', false]);
  expect(end).not.toHaveBeenCalled();
  expect(await put('later')).toBe('controller of m1: later');
});

test('without a lease only files and reports are answered, and the rest waits', async () => {
  const [m1] = await startCluster();
  m1.state.hasLease = false;
  const answered: string[] = [];
  const asked = ['/api/v1/keys/k', '/api/v1/dags'].map((path) =>
    m1.ask(path).then((answer) => answered.push(answer)),
  );
  await expect.poll(() => m1.state.received).toBe(2);
  for (const path of ['/healthz', '/api/v1/cluster', '/'])
    expect(await m1.ask(path)).toContain('m1');
  expect(answered).toEqual([]);
  m1.state.hasLease = true;
  await Promise.all(asked);
  expect(answered.toSorted()).toEqual(['app of m1', 'controller of m1']);
});

test('while storage holds a machine up, a request may keep waiting for a function or the controller', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const [m1, m2] = await startCluster();
  const hold = (path, by, run = '') => m2.ask(path, { headers: { 'x-hold': by, 'x-run': run } });
  const [stored, pure, committing, unleased] = ['', 'pure', 'committing', 'unleased'].map((run) =>
    hold('/api/v1/keys/k', 'm2', run),
  );
  const forwarded = hold('/api/v1/functions', 'm1');
  await expect.poll(() => [m1.state.held.length, m2.state.held.length]).toEqual([1, 4]);
  m2.state.running = new Set(['pure', 'committing', 'unleased']);
  m2.state.storageMs = 15_000;
  vi.advanceTimersByTime(60_000);
  expect(await stored).toContain('may still take effect');
  m1.state.held[0]();
  expect(await forwarded).toBe('controller of m1');
  m2.state.running.delete('committing');
  vi.advanceTimersByTime(15_000);
  expect(await committing).toContain('may still take effect');
  m2.state.running.delete('pure');
  vi.advanceTimersByTime(14_000);
  m2.state.answers.get('pure')();
  expect(await pure).toBe('app of m2');
  m2.state.hasLease = false;
  vi.advanceTimersByTime(15_000);
  expect(await unleased).toContain('may still take effect');
});
