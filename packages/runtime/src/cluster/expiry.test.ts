// Keys that expire while machines come and go, on the in-memory fake of PostgreSQL.
import { hasValue, must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { EXPIRY_PREFIX } from '../storage/records/store-key.ts';
import { MachineStage } from '../testkit/machine-stage.ts';

const keysOf = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`);

/** The records of the expiry index in all stores. */
async function indexed({ engine }: MachineStage): Promise<number> {
  const counts = keysOf('s', 7).map((store) => engine.count(store, EXPIRY_PREFIX));
  return (await Promise.all(counts)).reduce((sum, { keys }) => sum + keys, 0);
}

test('[STO31] [STO32] keys expire after a take-over without being read, and leave nothing in the index or the quota', async () => {
  const stage = new MachineStage();
  const [a, b] = [await stage.start(), await stage.start()];
  const { client } = a.ready;
  const space = must(
    keysOf('s', 50).find((id) => b.nodes.includes(client.in(id).ownerOf('k'))),
    'a space on b',
  );
  await stage.result(
    Promise.all([
      ...keysOf('soon', 200).map((key) => client.write({ key, value: '1', ttlMs: 1_000 })),
      ...keysOf('late', 20).map((key) => client.write({ key, value: '1', ttlMs: 15_000 })),
      client.in(space).write({ key: 'k', value: '1', ttlMs: 1_000 }),
    ]),
  );
  await stage.result(Promise.all([client.put('soon0', '2'), client.delete('late0')]));
  expect(await indexed(stage)).toBe(219);
  b.kill();
  const keysLeft = async () => {
    const usageOf = await stage.result(client.usageOfAll(['main', space]));
    return [usageOf('main').keys, usageOf(space).keys, await indexed(stage)];
  };
  await stage.advance(8_000);
  expect(await keysLeft()).toEqual([20, 0, 19]);
  await stage.advance(8_000);
  expect(await keysLeft()).toEqual([1, 0, 0]);
});

test('[STO32] between two sweeps an expired value is neither listed nor served', async () => {
  const stage = new MachineStage();
  const { client } = (await stage.start({ settings: { storageNodes: 1, tokenDigest: '' } })).ready;
  await stage.result(client.write({ key: 'first', value: '1', ttlMs: 100 }));
  await stage.result(client.write({ key: 'second', value: '1', ttlMs: 130 }));
  const listed = async () => (await stage.result(client.scan({ prefix: '', limit: 9 }))).entries;
  await stage.advance(120);
  expect(await listed()).toHaveLength(1);
  await stage.advance(20);
  expect(await indexed(stage)).toBe(1);
  expect(await listed()).toEqual([]);
  expect(hasValue(await stage.result(client.get('second')))).toBe(false);
});
