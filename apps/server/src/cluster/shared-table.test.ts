import { type Machines, PeerUnreachable } from '@stormglass/control';
import { fail, must, succeed } from '@stormglass/core';
import { CONTROLLER, memoryStore, type Store, StoreRefusal } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as z from 'zod';
import { startTestMachines } from '../testkit/test-machines.ts';
import { SharedTable } from './shared-table.ts';

async function open(ownStore: Store, machines?: Machines, isCopy = false) {
  const warnings: string[] = [];
  const table = new SharedTable(
    {
      cluster: { space: 'main', ownStore, machines },
      isCopy,
      warn: (_error, message) => warnings.push(message),
    },
    { name: 'sizes', title: 'Sizes', schema: z.number() },
  );
  onTestFinished(() => table.close());
  await table.load();
  const set = (changes: Record<string, number | undefined>) =>
    table.change(() => succeed(Object.entries(changes)));
  return { table, set, warnings, all: () => Object.fromEntries(table.entries()) };
}

test('changes are decided in turn, and a damaged record is left out after a restart', async () => {
  const store = memoryStore();
  const { table, set } = await open(store);
  await set({ a: 1, b: 2, c: 3 });
  const add = () => table.change(() => succeed([['a', table.get('a')! + 1]]));
  await Promise.all([add(), add(), set({ b: undefined })]);
  await store.save([{ key: 'table/sizes/c', bytes: Uint8Array.of(9) }]);
  const restarted = await open(store);
  expect(restarted.all()).toEqual({ a: 3 });
  expect(restarted.warnings).toEqual(['a record in sizes is damaged and left out']);
});

test('a full disk refuses a change whole, but no removal', async () => {
  const store = memoryStore();
  await (await open(store)).set({ a: 1, b: 2 });
  const full = { type: 'storage-full', detail: 'No room.' } as const;
  const { set, all } = await open({ ...store, save: () => Promise.reject(new StoreRefusal(full)) });
  expect(await set({ a: undefined, c: 3 })).toEqual(fail(full));
  expect(await set({ b: undefined })).toEqual(succeed(undefined));
  expect(all()).toEqual({ a: 1 });
});

test('copies have a change when it is answered, over a broken link and a new controller', async () => {
  const started = await startTestMachines(3, { hasHistory: false });
  const [m1, m2, m3] = started.map(({ cluster }) => must(cluster.machines, 'it has joined'));
  const store = memoryStore();
  await (await open(store)).set({ a: 1 });
  const copies = await Promise.all([m1, m2, m3].map((one) => open(memoryStore(), one, true)));
  expect(copies[1]!.table.isCurrent).toBe(false);
  let breaks = 0;
  const call: Machines['peers']['call'] = (...args) =>
    breaks-- > 0 ? Promise.reject(new PeerUnreachable()) : m1!.peers.call(...args);
  const first = await open(store, { ...m1!, peers: { ...m1!.peers, call } });
  await copies[1]!.table.whenCurrent();
  expect(copies[1]!.all()).toEqual({ a: 1 });
  await first.set({ b: 2 });
  breaks = 3;
  await first.set({ a: undefined });
  expect(copies.map(({ all }) => all())).toEqual([{ b: 2 }, { b: 2 }, { b: 2 }]);

  // Saved, but never published.
  await (await open(store)).set({ c: 3 });
  await started[0]!.end();
  await expect.poll(() => [m2!.controller(), m3!.controller()]).not.toContain('m1');
  const next = await vi.waitUntil(() => [m2!, m3!].find((one) => one.controller() === one.self));
  await open(store, next);
  await expect.poll(() => copies[1]!.all()).toEqual({ b: 2, c: 3 });
  await expect.poll(() => copies[2]!.all()).toEqual({ b: 2, c: 3 });
});

test('a change does not wait for a joining machine, unless that has fetched the table', async () => {
  const [called, handlers] = [[], []];
  const machines = {
    view: () => ({
      protocol: 19,
      holders: new Map([[CONTROLLER, { term: 1 }]]),
      machines: [{ id: 'm2', incarnation: 1, state: 'joining' }],
    }),
    peers: {
      serve: (_topic, handler) => (handlers.push(handler), () => undefined),
      call: async (machine) => called.push(machine) > 0,
    },
  };
  const { set } = await open(memoryStore(), machines);
  await set({ a: 1 });
  expect(called).toEqual([]);
  handlers[0](null, 'm2');
  await set({ a: 2 });
  expect(called).toEqual(['m2']);
});

test('during an upgrade nothing changes, and no other machine is called', async () => {
  const view = () => ({ protocol: 18, holders: new Map([[CONTROLLER, { term: 1 }]]) });
  const machines = { view, peers: { serve: () => () => undefined } } as unknown as Machines;
  const [original, copy] = [
    await open(memoryStore(), machines),
    await open(memoryStore(), machines, true),
  ];
  expect(await original.set({ a: 1 })).toMatchObject({ failure: { type: 'unavailable' } });
  expect([original.all(), copy.table.isCurrent]).toEqual([{}, true]);
  expect([...original.warnings, ...copy.warnings]).toEqual([]);
});
