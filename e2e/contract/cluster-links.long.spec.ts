/**
 * Events, messages between functions, large commits and probes cross the links between machines.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { expect, test } from '@playwright/test';
import * as sdk from '@stormglass/client';
import { must } from '@stormglass/core';
import { ApiDriver } from '../drivers/api-driver.ts';
import { shareCluster } from '../fixtures/cluster-fixture.ts';
import type { StreamEvent } from '../drivers/raw-http.ts';
import { RawStream } from '../drivers/raw-stream.ts';
import type { ServerProcess } from '../drivers/server-process.ts';
import { expectCausalOrder } from './causal-order.ts';

const shared = shareCluster();

const KEYS = 40;
const WRITE = `export default async (prefix, count, value, cloud) => {
  for (let at = 0; at < count; at += 1) await cloud.put(prefix + at, value)
  return count
}`;
const SPREAD: sdk.DagBody = { nodes: [{ id: 'write', function: 'write' }] };
const LISTEN = `export default async (key, cloud) => {
  await cloud.put(key, cloud.id)
  await cloud.flush()
  for (;;) {
    const { from, message } = await cloud.recv()
    await cloud.send(from, message * 2)
    if (message === 0) return 'over'
  }
}`;
const TALK = `export default async (address, numbers, cloud) => {
  try {
    await Promise.all(numbers.map((number) => cloud.send(address, number)))
  } catch (error) {
    return error.code
  }
  const answers = []
  while (answers.length < numbers.length) answers.push((await cloud.recv()).message)
  return answers
}`;

/** The controller first. */
async function machinesInOrder(): Promise<[ServerProcess, ServerProcess, ServerProcess]> {
  const { cluster } = shared();
  const controller = await cluster.controller();
  const [second, third] = cluster.running.filter((machine) => machine !== controller);
  return [controller, must(second, 'three run'), must(third, 'three run')];
}

/** Runs a DAG that writes keys of every running machine, and returns its id and its checked trace. */
async function spread(api: ApiDriver, prefix: string) {
  const { cluster } = shared();
  const write = { prefix, count: KEYS, value: 1 };
  const { invocation } = await api.invokeDag('spread', { write }, { consistency: 'causal' });
  const events = await api.trace(invocation);
  expectCausalOrder(events, SPREAD);
  const placeOf = (kind: string): number => events.findIndex((event) => event.kind === kind);
  const merges = events
    .slice(placeOf('function.finished'), placeOf('invocation.finished'))
    .filter(({ kind }) => kind === 'storage.merged');
  expect(merges, 'every merge is between the ends of the function and of the run').toHaveLength(
    KEYS,
  );
  const { storage } = await cluster.status();
  const holders = merges.map((merge) => storage.find(({ id }) => id === merge['storage'])?.machine);
  expect(new Set(holders).size).toBe(cluster.running.length);
  return { invocation, events };
}

/** The workers that a new viewer sees running. */
async function workersInImage({ url }: ServerProcess): Promise<readonly string[]> {
  using stream = await RawStream.open(url);
  stream.subscribe({ image: true });
  await stream.until('an image', ({ frames }) => frames.some(({ type }) => type === 'image'));
  const { view } = stream.frames.find(({ type }) => type === 'image') as unknown as {
    view: { workers: Record<string, { id: string; status: string }> };
  };
  return Object.values(view.workers)
    .flatMap(({ id, status }) => (status === 'running' ? id : []))
    .toSorted();
}

const outlineOf = (events: readonly StreamEvent[]) => events.map(({ kind, key }) => [kind, key]);

test('C10: somebody without the key is refused, and the cluster continues', async () => {
  const { cluster } = shared();
  const before = await cluster.status();
  expect(before.machines).toHaveLength(3);
  for (const { address } of before.machines ?? []) {
    const { hostname: host, port } = new URL(`tcp://${address}`);
    const guessing = connectTls({
      host,
      port: Number(port),
      pskCallback: () => ({ identity: 'stormglass', psk: Buffer.alloc(32) }),
    });
    await expect(once(guessing, 'secureConnect')).rejects.toThrow('alert');
    await once(connect(Number(port), host).resume().end('hello\n'), 'close');
  }
  await cluster.api(1).putKey('after the stranger', 1);
  expect((await cluster.status()).epoch).toBe(before.epoch);
});

test('a commit whose writes all depend on each other crosses the links', async () => {
  const { cluster } = shared();
  await cluster.api().putFunction('write', WRITE, { timeoutMs: 60_000 });
  // Enough for a commit in parts. `machine-links.test.ts` proves that the bytes do not grow with its square.
  const large = { prefix: 'large:', count: 300, value: 7 };
  // Machines that have just started may need over 15 s on busy cores. A caller who waits then gets 503.
  const { body } = await cluster
    .api(1)
    .http.send<{ invocation: string }>(
      'POST',
      '/api/v1/functions/write/invocations',
      { arguments: large, consistency: 'causal' },
      { prefer: 'respond-async' },
    );
  expect(await cluster.api(1).awaitInvocation(body.invocation)).toMatchObject({ result: 300 });
  expect((await cluster.api(2).key('large:299')).value).toBe(7);
});

test('a long value that another machine has replaced is found immediately', async () => {
  const api = shared().cluster.api(1);
  for (let at = 0; at < 6; at += 1) {
    const { key, etag } = await api.putKey(`long:${at}`, 'a'.repeat(500));
    await api.putKey(key, 'b');
    const found = await api.http.send('POST', '/api/v1/key-lookups', { keys: [{ key, etag }] });
    expect(found.body).toMatchObject({ states: [{ key, etag }] });
  }
});

test('functions on two machines exchange messages, until one machine dies', async () => {
  const [controller, second, third] = await machinesInOrder();
  const [talker, listener] = [new ApiDriver(second.url), new ApiDriver(third.url)];
  await talker.putFunction('listen', LISTEN, { consistency: 'lww', timeoutMs: 60_000 });
  await talker.putFunction('talk', TALK);
  const listen = async (key: string) => {
    const ended = listener.invokeFunction('listen', { key }).catch(() => undefined);
    await expect.poll(() => talker.findKey(key)).toBeDefined();
    return { ended, address: (await talker.key(key)).value };
  };
  const talk = async (address: unknown, numbers: readonly number[]) =>
    (await talker.invokeFunction('talk', { address, numbers })).result;

  const first = await listen('first');
  expect(await talk(first.address, [3, 2, 1, 0])).toEqual([6, 4, 2, 0]);
  expect((await first.ended)?.result).toBe('over');
  expect(await talk(first.address, [1])).toBe('receiver-gone');

  const next = await listen('next');
  await third.killEverything();
  expect(await talk(next.address, [1])).toBe('unavailable');
  await shared().cluster.whenSettled();
  const { workers } = await shared().cluster.status();
  await expect
    .poll(() => workersInImage(controller))
    .toEqual(workers.map(({ id }) => id).toSorted());
});

test('C12: a run over all machines is one trace in causal order, even after the controller died', async () => {
  const { cluster } = shared();
  const [controller, second, third] = await machinesInOrder();
  const api = new ApiDriver(second.url);
  await api.putFunction('write', WRITE);
  await api.putDag('spread', SPREAD);

  using stream = await RawStream.open(third.url);
  stream.subscribe({ since: stream.helloSeq });
  const before = await spread(api, 'before:');
  const isOfRun = ({ invocation }: StreamEvent): boolean => invocation === before.invocation;
  await stream.until(
    'the run',
    ({ events }) => events.filter(isOfRun).length >= before.events.length,
  );
  expect(stream.events.filter(isOfRun).slice(0, before.events.length)).toEqual(before.events);
  // A pin is answered when the store has it, and the blocks before it.
  await sdk.unwrap(sdk.pinInvocation(api.client, before.invocation, true));

  await controller.killEverything();
  const write = { prefix: 'gap:', count: 0, value: 1 };
  const inTheGap = await api.invokeDag('spread', { write });
  await cluster.whenSettled();

  await spread(api, 'after:');
  expectCausalOrder(await api.trace(inTheGap.invocation), SPREAD);
  const kept = await new ApiDriver(third.url).trace(before.invocation);
  expect(outlineOf(kept).slice(0, before.events.length)).toEqual(outlineOf(before.events));
  const { workers } = await cluster.status();
  await expect.poll(() => workersInImage(third)).toEqual(workers.map(({ id }) => id).toSorted());
});

test('while all links are up, a schedule skips the times during a slow function', async () => {
  const http = shared().cluster.roaming();
  await http.putFunction('slow', 'export default (scheduledAt, cloud) => cloud.sleep(3000)');
  const trigger = { function: 'slow', schedule: { everyMs: 1_000 } };
  await http.send('PUT', '/api/v1/triggers/slow', trigger);
  const dueMsOf = async ({ invocation }: { invocation: string }) => {
    const { body } = await http.get<sdk.InvocationStatus>(
      `/api/v1/invocations/${invocation}?wait=60000`,
    );
    return Date.parse(String(body.arguments?.['scheduledAt']));
  };
  const newestGapMs = async () => {
    const { body } = await http.get<sdk.InvocationPage>('/api/v1/invocations?trigger=slow&limit=2');
    const [newest = 0, before = newest] = await Promise.all(body.invocations.map(dueMsOf));
    return newest - before;
  };
  await expect.poll(newestGapMs).toBeGreaterThan(1_000);
  await http.send('DELETE', '/api/v1/triggers/slow');
});
