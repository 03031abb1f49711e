import { fail, succeed } from '@stormglass/core';
import { CONTROLLER, memoryStore, type Store, StoreRefusal } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { Calls } from '../ports/calls.ts';
import type { Machines } from '../ports/machines.ts';
import { PeerUnreachable } from '../ports/peers.ts';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { Table } from './table.ts';

const SIZES = { prefix: 'table/sizes/', title: 'Sizes', schema: z.number() };
const FULL = { type: 'storage-full', detail: 'No room.' } as const;

/** Tables on one store. Their timers fire only when the test says so. */
function start(ownStore: Store = memoryStore()) {
  const { ports, endTimers, waiting: timers, warnings } = makeTestPorts();
  const view = { holders: new Map(), machines: [] };
  const handlers = new Map();
  const links = { breaks: 0, called: [] };
  const machinesOf = (self: string): Machines => {
    const peers = {
      serve: (topic, handler) => (handlers.set(self + topic, handler), () => undefined),
      call: async (to, topic, body) => {
        const isBroken = links.called.push(to) > 0 && links.breaks-- > 0;
        if (isBroken || !handlers.has(to + topic)) throw new PeerUnreachable();
        return handlers.get(to + topic)(body, self);
      },
    };
    const controller = () => view.holders.get(CONTROLLER)?.machine;
    return { self, view: () => view, controller, calls: new Calls(() => self, peers, ports) };
  };
  const make = (options: object, machines = machinesOf('m1')) => {
    const cluster = { space: 'main', ownStore, ports, machines };
    const table = new Table<number>(cluster, { ...SIZES, ...options });
    const life = new AbortController();
    const set = (changes: Record<string, number | undefined>) =>
      table.change(() => succeed(Object.entries(changes)));
    return { table, life, set, all: () => Object.fromEntries(table.sorted()) };
  };
  const open = async (options = {}) => {
    const made = make(options);
    await made.table.lead(made.life.signal);
    return made;
  };
  const join = (id: string, state = 'ready') => {
    view.machines.push({ id, incarnation: 1, state });
    const made = make({ copiedAs: 'sizes' }, machinesOf(id));
    const lead = () => {
      const term = (view.holders.get(CONTROLLER)?.term ?? 0) + 1;
      view.holders.set(CONTROLLER, { machine: id, term });
      return made.table.lead(made.life.signal);
    };
    return { ...made, lead, follow: () => made.table.follow(made.life.signal) };
  };
  /** Ten rounds are enough for the retries of these tests. */
  const settle = async () => {
    for (let round = 0; round < 10; round += 1) await endTimers();
  };
  return { ownStore, view, links, timers, warnings, open, join, settle };
}

test('changes are applied one at a time, and a damaged record is left out after a restart', async () => {
  const { open, ownStore, warnings } = start();
  const { table, set } = await open();
  await set({ a: 1, b: 2, c: 3 });
  const add = () => table.change(() => succeed([['a', table.get('a')! + 1]]));
  await Promise.all([add(), add(), set({ b: undefined })]);
  await ownStore.save([{ key: 'table/sizes/c', bytes: Uint8Array.of(9) }]);
  expect((await open()).all()).toEqual({ a: 3 });
  expect(warnings).toEqual(['a record in table/sizes/ is damaged and left out']);
});

test('a full disk refuses a change completely, but does not refuse a removal', async () => {
  const { open, ownStore } = start();
  const { table, set, all } = await open();
  await set({ a: 1, b: 2 });
  Object.assign(ownStore, { save: () => Promise.reject(new StoreRefusal(FULL)) });
  expect(await set({ a: undefined, c: 3 })).toEqual(fail(FULL));
  await expect(table.set('c', 3)).rejects.toThrow(StoreRefusal);
  expect(await set({ b: undefined })).toEqual(succeed(undefined));
  expect(all()).toEqual({ a: 1 });
});

test('a staged record becomes visible once another component’s write has saved it', async () => {
  const { open, ownStore } = start();
  const { table, all } = await open();
  const { entry, apply } = table.stage('a', 1);
  await ownStore.save([entry]);
  expect([all(), (await open()).all()]).toEqual([{}, { a: 1 }]);
  apply();
  expect(all()).toEqual({ a: 1 });
});

test('an optimistic change is visible on a full disk, and is written when there is room', async () => {
  const { open, ownStore, settle, timers, warnings } = start();
  const options = { isOptimistic: true, rankOf: (size: number) => size };
  const { table, all, life } = await open(options);
  await Promise.all([table.set('old', 1), table.set('revoked', 2)]);
  const { save } = ownStore;
  const fill = () =>
    Object.assign(ownStore, { save: () => Promise.reject(new StoreRefusal(FULL)) });
  fill();
  await Promise.all([table.move('old', 'new', 1), table.delete('revoked'), table.set('a', 3)]);
  await settle();
  expect([all(), (await open()).all()]).toEqual([{ new: 1, a: 3 }, { old: 1 }]);
  expect(warnings).toHaveLength(1);
  Object.assign(ownStore, { save });
  await settle();
  expect((await open(options)).table.values()).toEqual([1, 3]);
  expect(timers.size).toBe(0);

  fill();
  await table.set('b', 4);
  expect(timers.size).toBe(1);
  life.abort();
  expect(timers.size).toBe(0);
  Object.assign(ownStore, { save });
  await table.flush();
  expect((await open()).table.get('b')).toBe(4);
});

test('all copies have a change when it is acknowledged, even across a broken link and a new controller', async () => {
  const { open, join, view, links, settle } = start();
  await (await open()).set({ a: 1 });
  const [m1, m2, m3] = ['m1', 'm2', 'm3'].map((id) => join(id));
  for (const machine of [m1, m2, m3]) machine.follow();
  await settle();
  expect(m2.table.isCurrent).toBe(false);
  await m1.lead();
  await m2.table.whenCurrent();
  expect(m2.all()).toEqual({ a: 1 });
  await m1.set({ b: 2 });
  links.breaks = 3;
  const answered = m1.set({ a: undefined }).then(() => [m1, m2, m3].map(({ all }) => all()));
  await settle();
  expect(await answered).toEqual([{ b: 2 }, { b: 2 }, { b: 2 }]);

  // Saved, but never published.
  await (await open()).set({ c: 3 });
  view.machines.shift();
  await m2.lead();
  await settle();
  expect(m2.all()).toEqual({ b: 2, c: 3 });
  expect(m3.all()).toEqual({ b: 2, c: 3 });
  await m2.set({ b: undefined });
  expect(m3.all()).toEqual({ c: 3 });
});

test('a change does not wait for a joining machine, unless that has fetched the table', async () => {
  const { join, links } = start();
  const [m1, m2] = [join('m1'), join('m2', 'joining')];
  await m1.lead();
  await m1.set({ a: 1 });
  expect(links.called).toEqual([]);
  m2.follow();
  await m2.table.whenCurrent();
  await m1.set({ a: 2 });
  expect(m2.all()).toEqual({ a: 2 });
});
