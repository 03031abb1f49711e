// The resolver against a name server on a loopback port. The system's own resolver is never asked.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { NameResolver } from './name-resolver.ts';

const TYPE_A = 1;
const NO_SUCH_NAME = 3;

/** Knows the last byte of a loopback address for some names, and is silent about those with `silent`. */
async function startNameServer(known: Record<string, number>) {
  const socket = createSocket('udp4');
  const asked: string[] = [];
  socket.on('message', (query, { port, address }) => {
    const labels: string[] = [];
    let at = 12;
    for (; query[at] !== 0; at += query[at]! + 1)
      labels.push(query.toString('latin1', at + 1, at + 1 + query[at]!).toLowerCase());
    const [name, isA] = [labels.join('.'), query.readUInt16BE(at + 1) === TYPE_A];
    if (isA) asked.push(name);
    if (name.startsWith('silent') || (name.startsWith('only-a') && !isA)) return;
    const last = known[name];
    const record = isA && last ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 127, 0, 0, last] : [];
    const head = [0x81, 0x80 + (last ? 0 : NO_SUCH_NAME), 0, 1, 0, record.length && 1, 0, 0, 0, 0];
    const parts = [query.subarray(0, 2), Buffer.from(head), query.subarray(12, at + 5)];
    socket.send(Buffer.concat([...parts, Buffer.from(record)]), port, address);
  });
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void socket.close());
  return { asked, servers: [`127.0.0.1:${socket.address().port}`] };
}

async function start(known: Record<string, number>, resolvConf = '') {
  const { asked, servers } = await startNameServer(known);
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-names-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = { hosts: join(folder, 'hosts'), resolvConf: join(folder, 'resolv.conf') };
  writeFileSync(files.resolvConf, resolvConf);
  const timers = new Map<() => void, number>();
  const after = (delayMs: number, wake: () => void) => {
    timers.set(wake, delayMs);
    return () => void timers.delete(wake);
  };
  const ofSystem: string[] = [];
  const askSystem = (name: string) => {
    ofSystem.push(name);
    return name.startsWith('hangs')
      ? new Promise<never>(() => undefined)
      : Promise.resolve(['127.0.0.99']);
  };
  const { resolve } = new NameResolver({ servers, files, askSystem, timers: { after } });
  /** Ends the timers of up to this length. */
  const pass = (ms: number) => {
    for (const [wake, delayMs] of [...timers]) if (delayMs <= ms && timers.delete(wake)) wake();
  };
  return { resolve, asked, ofSystem, files, pass };
}

test('silent names hold up no other, are asked once for all who wait, and end at the deadline', async () => {
  const { resolve, asked, ofSystem, pass } = await start({ 'well.test': 2 });
  const waiting = Array.from({ length: 20 }, (_, n) =>
    resolve(`silent${n % 5}.test`).catch(String),
  );
  expect(await resolve('well.test')).toEqual(['127.0.0.2']);
  expect(asked.filter((name) => name === 'silent0.test')).toHaveLength(1);
  pass(10_000);
  for (const end of await Promise.all(waiting)) expect(end).toContain('within 10 s');
  expect(ofSystem).toEqual([]);
  await resolve('well.test');
  expect(asked.filter((name) => name === 'well.test')).toHaveLength(2);
});

test('the file of hosts comes first, and is read again when it changes', async () => {
  const { resolve, files, pass } = await start({ db: 2 });
  writeFileSync(files.hosts, '# 127.0.0.9 db\n127.0.0.3 other DB # old\n::1\tdb\n');
  expect(await resolve('db')).toEqual(['127.0.0.3', '::1']);
  writeFileSync(files.hosts, '');
  pass(1_000);
  expect(await resolve('db')).toEqual(['127.0.0.2']);
});

test('search domains come before a name with few dots, and after one with many', async () => {
  const known = { 'api.shop.svc.test': 2, 'api.shop': 3, 'a.b.c': 4, 'a.b.c.svc.test': 5 };
  const { resolve, asked } = await start(known, 'search ns.test svc.test\noptions ndots:2\n');
  const found = [await resolve('api.shop'), await resolve('a.b.c'), await resolve('api.shop.')];
  expect(found).toEqual([['127.0.0.2'], ['127.0.0.4'], ['127.0.0.3']]);
  expect(asked).toEqual(['api.shop.ns.test', 'api.shop.svc.test', 'a.b.c', 'api.shop']);
});

test('an answer for one family is enough', async () => {
  const { resolve, pass } = await start({ 'only-a.test': 2 });
  let found;
  void resolve('only-a.test').then((addresses) => (found = addresses));
  await expect.poll(() => pass(250) ?? found).toEqual(['127.0.0.2']);
});

test('the system is asked for the names that DNS does not know, one at a time', async () => {
  const { resolve, asked, ofSystem, pass } = await start({ 'well.test': 2 });
  expect(await resolve('printer.local')).toEqual(['127.0.0.99']);
  const hanging = ['hangs1.test', 'hangs2.test'].map((name) => resolve(name).catch(String));
  await expect.poll(() => ofSystem).toHaveLength(2);
  expect(await resolve('well.test')).toEqual(['127.0.0.2']);
  expect([asked.length, ofSystem.length]).toEqual([4, 2]);
  pass(10_000);
  for (const end of await Promise.all(hanging)) expect(end).toContain('within 10 s');
});
