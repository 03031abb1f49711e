// Large buffers are freed as soon as they are spent, so these tests compare every byte that arrives.
import { createHash, randomBytes } from 'node:crypto';
import { duplexPair } from 'node:stream';
import { EMPTY_CLOCK, emptySession, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import { expect, onTestFinished, test } from 'vitest';
import { SILENT_LOG } from '../log.ts';
import { connectSockets } from '../testkit/connect-sockets.ts';
import { Link } from './link.ts';
import { MachineLinks } from './machine-links.ts';

/** Lengths around those of a chunk, a joined write and a value with a number, and beyond a writer's 4 MB. */
const LENGTHS = [3e6, 5, 32_768, 65_530, 9, 65_536, 262_140, 262_200, 100, 5e6, 1, 7e5, 7e5, 20];
const META = { writer: 'w1.1', timestamp: 1, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };

const drawTexts = () =>
  LENGTHS.map(
    (length, n) => `"${randomBytes(Math.ceil(length / 2)).toString('hex')}${'é'.repeat(n % 2)}"`,
  );
const digestOf = (text: string) => createHash('sha256').update(text).digest('hex');
const valueOf = (capsule) => capsule.writes[0].value;
const updateOf = (capsule) => ({ type: 'cache.update', from: 'storage/s1', key: 'k', capsule });

/** Resolves with the digests of the first texts that `add` gets. */
function collect(count: number) {
  const { promise, resolve, reject } = Promise.withResolvers<string[]>();
  const digests: string[] = [];
  const add = (text: string) => digests.push(digestOf(text)) === count && resolve(digests);
  return { add, fail: reject, digests: promise };
}

function inMemory() {
  const [near, far] = duplexPair();
  return { near, far, dispose: () => void near.destroy() };
}

test.each([
  ['sockets', connectSockets],
  ['a stream in memory', inMemory],
])('large and small writes reach a server and come back whole, over %s', async (_, connect) => {
  const { near, far, dispose } = await connect();
  onTestFinished(dispose);
  const texts = drawTexts();
  const [atServer, atWorker] = [collect(texts.length), collect(2 * texts.length)];
  const linkOf = (stream, side, { fail }, received) =>
    new Link(stream, { received, closed: fail, refused: fail }, { side, numbersValues: true });
  const server = linkOf(near, 'server', atServer, ({ message }) => {
    const capsule = message.session.writes.get('k');
    atServer.add(valueOf(capsule));
    server.sendMessage('cache/w1', updateOf(capsule));
    // Under another key the value has no number, so large frames cross in both directions concurrently.
    server.sendMessage('cache/w1', { ...updateOf(capsule), key: 'other' });
  });
  const worker = linkOf(far, 'worker', atWorker, ({ message }) =>
    atWorker.add(valueOf(message.capsule)),
  );
  for (const value of texts) {
    const writes = new Map([['k', registerOf({ ...META, value })]]);
    const session = { ...emptySession('i', 1, 'lww'), writes };
    worker.sendMessage('scheduler', {
      type: 'scheduler.sink',
      invocation: 'i',
      attempt: 1,
      node: 'f',
      session,
    });
  }
  const sent = texts.map(digestOf);
  expect(await atServer.digests).toEqual(sent);
  expect(await atWorker.digests).toEqual(sent.flatMap((digest) => [digest, digest]));
});

test('large and small values cross between two machines whole, in both directions concurrently', async () => {
  const machines = await Promise.all(
    ['m1', 'm2'].map(async (id) => {
      const links = await MachineLinks.listen({
        host: '127.0.0.1',
        port: 0,
        log: SILENT_LOG,
        silenceMs: 60_000,
      });
      onTestFinished(() => links.close());
      const peer = { id, incarnation: 1, address: `127.0.0.1:${links.port}` };
      const [arrived, linked] = [collect(LENGTHS.length), Promise.withResolvers()];
      links.open(peer, 'ab'.repeat(32), {
        onMessage: (_from, _to, { capsule }) => arrived.add(valueOf(capsule)),
        onLink: linked.resolve,
        onUnknownPeer: () => undefined,
      });
      return { links, peer, arrived, linked: linked.promise, texts: drawTexts() };
    }),
  );
  for (const { links } of machines) links.setPeers(machines.map(({ peer }) => peer));
  await Promise.all(machines.map(({ linked }) => linked));
  const pairs = [machines, machines.toReversed()];
  for (const [{ links, texts }, { peer }] of pairs) {
    for (const value of texts)
      links.send(peer.id, 'cache/w1', updateOf(registerOf({ ...META, value })));
  }
  for (const [{ texts }, { arrived }] of pairs)
    expect(await arrived.digests).toEqual(texts.map(digestOf));
});
