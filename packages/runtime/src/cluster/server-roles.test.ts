// Starting the server's roles on stores that an earlier start has written.
import { compareTexts, type FunctionDefinition } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { Codec } from '../ports/codec.ts';
import type { Store } from '../ports/store.ts';
import type { Role } from '../ports/transport.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import { createServerRoles, type ServerRoles } from './server-roles.ts';

/** A store whose every reply takes many event-loop turns, like a real disk. */
function slowStore(entries: Map<string, Uint8Array>): Store {
  const turns = async (): Promise<void> => {
    for (let turn = 0; turn < 20; turn += 1) await new Promise((resolve) => setImmediate(resolve));
  };
  return {
    load: async (key) => {
      await turns();
      return entries.get(key);
    },
    save: async (saved, removed = []) => {
      await turns();
      for (const { key, bytes } of saved) entries.set(key, bytes);
      for (const key of removed) entries.delete(key);
    },
    remove: async (keys) => {
      for (const key of keys) entries.delete(key);
    },
    scan: async ({ prefix, after = '' }) => {
      await turns();
      return [...entries]
        .flatMap(([key, bytes]) => (key.startsWith(prefix) && key > after ? [{ key, bytes }] : []))
        .toSorted((a, b) => compareTexts(a.key, b.key));
    },
    count: async (prefix) => {
      await turns();
      return [...entries.keys()].filter((key) => key.startsWith(prefix)).length;
    },
    bytes: () => 0,
    close: async () => undefined,
  };
}

/** Encodes Maps as arrays of pairs, which `parse` alone would reject. */
const codecOf = <T>(parse: (value: unknown) => T): Codec<T> => ({
  encode: (value) =>
    new TextEncoder().encode(
      JSON.stringify(value, (_key, held: unknown) =>
        held instanceof Map ? { pairs: [...held] } : held,
      ),
    ),
  decode: (bytes) =>
    parse(
      JSON.parse(new TextDecoder().decode(bytes), (_key, held: { pairs?: [string, unknown][] }) =>
        held?.pairs === undefined ? held : new Map(held.pairs),
      ),
    ),
});

async function startOn(
  disks: ReadonlyMap<string, Map<string, Uint8Array>>,
  incarnation: number,
  laterMs = 0,
  onMessage?: (message: RoleMessage) => void,
): Promise<ServerRoles> {
  const stage = new RoleStage();
  stage.advance(laterMs);
  const { ports } = stage;
  const byAddress = new Map<string, Role>();
  const roles = createServerRoles({
    ports: {
      ...ports,
      transport: {
        send: (to, message) => {
          onMessage?.(message);
          byAddress.get(to)?.receive(message);
        },
      },
    },
    stores: new Map([...disks].map(([id, entries]) => [id, slowStore(entries)])),
    codecOf,
    incarnation,
    onStoreFailure: (_storage, cause) => {
      throw cause;
    },
    onDrained: () => undefined,
  });
  for (const role of roles.all) byAddress.set(role.address, role);
  await roles.start();
  return roles;
}

const definition = (name: string): FunctionDefinition => ({
  name,
  version: 0,
  language: 'javascript',
  source: '',
  javascript: '',
  parameters: [],
  timeoutMs: 1_000,
  memoryMb: 8,
});

test('stored definitions are loaded once the roles have started', async () => {
  const disks = new Map(['s1', 's2'].map((id) => [id, new Map<string, Uint8Array>()]));
  const first = await startOn(disks, 1);
  for (const name of ['f', 'g', 'h']) {
    const { failure } = await first.client.register({
      type: 'put-function',
      definition: definition(name),
    });
    expect(failure).toBeUndefined();
  }
  const dag = { name: 'd', nodes: [{ id: 'a', function: 'f' }], edges: [], version: 0 };
  expect((await first.client.register({ type: 'put-dag', dag })).failure).toBeUndefined();
  const { registry } = (await startOn(disks, 2)).client;
  expect(registry.functions().map(({ name }) => name)).toEqual(
    expect.arrayContaining(['f', 'g', 'h']),
  );
  expect(registry.dag('d')).toMatchObject({ version: 1 });
});

test('the registry keeps a change that was made with the clock set back', async () => {
  const disks = new Map([['s1', new Map<string, Uint8Array>()]]);
  const { client } = await startOn(disks, 1, 86_400_000);
  for (const name of ['f', 'g'])
    await client.register({ type: 'put-function', definition: definition(name) });
  await client.register({ type: 'delete-function', name: 'g' });
  const behind = (await startOn(disks, 2)).client;
  await behind.register({ type: 'delete-function', name: 'f' });
  await behind.register({ type: 'put-function', definition: definition('g') });
  expect((await startOn(disks, 3)).client.registry.functions()).toMatchObject([{ name: 'g' }]);
});

test('[GATE2] the gateway has a change of the registry before that change is acknowledged', async () => {
  const seen: (number | undefined)[] = [];
  const { client } = await startOn(new Map([['s1', new Map()]]), 1, 0, ({ type }) => {
    if (type === 'registered') seen.push(client.in('a').registry.function('f')?.version);
  });
  const put = { type: 'put-function', definition: definition('f') } as const;
  const remove = { type: 'delete-function', name: 'f' } as const;
  const dag = { name: 'd', nodes: [{ id: 'a', function: 'f' }], edges: [], version: 0 };
  const changes = [
    put,
    put,
    { type: 'put-dag', dag },
    remove,
    { type: 'delete-dag', name: 'd' },
    remove,
  ] as const;
  await Promise.all(changes.map((change) => client.in('a').register(change)));
  // The first delete is refused, because the DAG uses the function.
  expect(seen).toEqual([1, 2, 2, 2, 2, undefined]);
  expect(client.registry.functions()).toEqual([]);
});
