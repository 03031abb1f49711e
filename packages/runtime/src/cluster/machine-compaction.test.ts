// Compactions during which machines fail and join, on the in-memory fake of PostgreSQL.
import { expect, test } from 'vitest';
import { readClusterState } from '../membership/cluster-state.ts';
import { MachineStage, type StagedMachine } from '../testkit/machine-stage.ts';

const KEYS = Array.from({ length: 12 }, (_, index) => `k${index}`);

/**
 * Three machines, with a tombstone for each key. The last machine renews its workers only when the test
 * allows it.
 */
async function withTombstones() {
  const stage = new MachineStage();
  const renewal = Promise.withResolvers<void>();
  const [a, b] = [await stage.start(), await stage.start()];
  const c = await stage.start({ renewWorkers: () => renewal.promise });
  const { client } = a.ready;
  await stage.result(Promise.all(KEYS.map((key) => client.put(key, '1'))));
  await stage.result(Promise.all(KEYS.map((key) => client.delete(key))));
  return { stage, a, b, c, renew: renewal.resolve };
}

async function remembered(stage: MachineStage, { ready }: StagedMachine): Promise<number> {
  const found = await stage.result(Promise.all(KEYS.map((key) => ready.client.get(key))));
  return found.filter((capsule) => capsule !== undefined).length;
}

/** Kills the machine as soon as the cluster state has reached the step. */
function killAt(stage: MachineStage, step: string, machine: StagedMachine): void {
  const { engine } = stage;
  stage.engine = {
    ...engine,
    change: async (change) => {
      const isDone = await engine.change(change);
      const reading = readClusterState(change);
      if (isDone && reading.status === 'read' && reading.state.compaction?.step === step)
        machine.kill();
      return isDone;
    },
  };
}

test.each(['pausing', 'settling', 'starting'])(
  '[MEMBER20] the other machines finish a compaction whose controller dies at the step %s',
  async (step) => {
    const { stage, a, b, renew } = await withTombstones();
    renew();
    killAt(stage, step, a);
    void a.ready.compactor.compact();
    await stage.until(() => b.machine.view().machines.length === 2);
    await stage.until(() => b.machine.view().isCompacting === false);
    expect(b.machine.view().generation).toBe(2);
    expect(await remembered(stage, b)).toBe(0);
    expect((await stage.result(b.ready.client.put('k0', '2'))).ok).toBe(true);
  },
);

test('[MEMBER20] a machine that joins during a compaction holds its writes until the end', async () => {
  const { stage, a, b, renew } = await withTombstones();
  const both = Promise.all([a, b].map(({ ready }) => ready.compactor.compact()));
  const late = await stage.start();
  const deleted = late.ready.client.put('new', '1').then(() => late.ready.client.delete('new'));
  await stage.advance(1_000);
  expect(await stage.result(a.ready.client.get('new'))).toBeUndefined();
  renew();
  const done = { ok: true, value: { generation: 2 } };
  expect(await stage.result(both)).toMatchObject([done, done]);
  expect((await stage.result(deleted)).ok).toBe(true);
  expect(await remembered(stage, late)).toBe(0);
  const nodes = await stage.result(a.ready.client.usageByNode('main'));
  expect(nodes.reduce((sum, { totals }) => sum + (totals?.tombstones ?? 0), 0)).toBe(1);
});

test('[MEMBER20] a compaction is abandoned if a machine does not become idle', async () => {
  const { stage, a } = await withTombstones();
  const result = await stage.result(a.ready.compactor.compact());
  expect(result).toMatchObject({ ok: false, failure: { type: 'unavailable' } });
  expect(a.machine.view().generation).toBe(1);
  expect(await remembered(stage, a)).toBe(KEYS.length);
  expect((await stage.result(a.ready.client.put('k0', '2'))).ok).toBe(true);
});

test('[MEMBER21] a late copy of a put does not bring back a key after a compaction', async () => {
  const { stage, a, b, renew } = await withTombstones();
  const copy = a.sent.find(
    ({ to, message }) => message.type === 'storage.merge' && b.roles.has(to),
  );
  renew();
  await stage.result(a.ready.compactor.compact());
  b.link!.listener.onMessage(a.ready.id, copy!.to, copy!.message);
  await stage.advance(100);
  expect(await remembered(stage, a)).toBe(0);
});

test('[MEMBER21] new workers get no push until the compaction has ended', async () => {
  const { stage, a, b, renew } = await withTombstones();
  const capsule = (await stage.result(a.ready.client.get('k0')))!;
  const isPassedOn = (generation: number): boolean => {
    const push = {
      type: 'cache.update',
      from: 'storage/s1',
      key: 'k0',
      capsule,
      generation,
    } as const;
    a.link!.listener.onMessage(b.ready.id, 'cache/w1', push);
    return a.sent.some(({ message }) => message === push);
  };
  const compacted = a.ready.compactor.compact();
  await stage.advance(1_000);
  expect(isPassedOn(1)).toBe(false);
  renew();
  await stage.result(compacted);
  expect(isPassedOn(2)).toBe(true);
});
