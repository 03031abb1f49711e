// A start, a join and a takeover read only the work in progress, not all stored data.
import { expect, test } from 'vitest';
import type { Gateway } from '../gateway/gateway.ts';
import { TALLY_KEY } from '../storage/records/tally-record.ts';
import { MachineStage, type StagedMachine } from '../testkit/machine-stage.ts';

const settings = { storageNodes: 2, tokenDigest: '' };
const NODES = ['s1', 's2'];

class Stage extends MachineStage {
  /** The number of records that scans and counts have visited, plus the keys that were loaded. */
  rows = 0;

  constructor() {
    super();
    const { engine } = this;
    this.engine = {
      ...engine,
      load: (keys) => {
        this.rows += keys.length;
        return engine.load(keys);
      },
      scan: async (store, range) => {
        const page = await engine.scan(store, range);
        this.rows += page.entries.length;
        return page;
      },
      count: async (store, prefix) => {
        const counted = await engine.count(store, prefix);
        this.rows += counted.keys;
        return counted;
      },
    };
  }

  /** The rows that the work reads, including its background work in the next six minutes. */
  async rowsOf(work: () => Promise<unknown>): Promise<number> {
    const before = this.rows;
    await work();
    await this.advance(360_000);
    return this.rows - before;
  }

  all<T>(count: number, work: (index: number) => Promise<T>): Promise<T[]> {
    return this.result(Promise.all(Array.from({ length: count }, (_, index) => work(index))));
  }

  async totalsOf({ ready }: StagedMachine) {
    const nodes = await this.result(ready.client.usageByNode('main'));
    const sum = (of: (node: (typeof nodes)[number]) => number): number =>
      nodes.reduce((all, node) => all + of(node), 0);
    return {
      keys: sum(({ keys }) => keys),
      tombstones: sum(({ totals }) => totals.tombstones),
      bytes: sum(({ bytes }) => bytes),
    };
  }
}

/** Keys with idempotency records, keys that expire, tombstones, and the keys and tombstones of a space. */
async function fill(stage: Stage, client: Gateway, size: number): Promise<void> {
  await stage.all(size, async (n) => {
    await client.write({ key: `k${n}`, value: '1' }, { key: `request ${n}`, digests: new Map() });
    await client.write({ key: `expiring${n}`, value: '1', ttlMs: 1e9 });
    await client.in('ann').put(`k${n}`, '1');
    for (const space of ['main', 'ann']) {
      await client.in(space).put(`gone${n}`, '1');
      await client.in(space).delete(`gone${n}`);
    }
  });
}

async function rowsAt(size: number) {
  const stage = new Stage();
  const first = await stage.start({ settings });
  await fill(stage, first.ready.client, size);
  const totals = await stage.totalsOf(first);
  expect(totals).toMatchObject({ keys: 2 * size, tombstones: 2 * size });
  const maintenance = await stage.rowsOf(() => stage.result(first.ready.client.put('k0', '2')));
  let second!: StagedMachine;
  const join = await stage.rowsOf(async () => (second = await stage.start({ settings })));
  const takeOver = await stage.rowsOf(async () => first.kill());
  expect(second.nodes.toSorted()).toEqual(NODES);
  expect(await stage.totalsOf(second)).toEqual(totals);
  expect(await stage.result(second.ready.client.usageOf('ann'))).toMatchObject({ keys: size });
  await stage.result(second.machine.leave());
  let third!: StagedMachine;
  const start = await stage.rowsOf(async () => (third = await stage.start({ settings })));
  expect(await stage.totalsOf(third)).toMatchObject({ keys: 2 * size, tombstones: 0 });
  // A start reads each tombstone once more, in the background, in order to remove it.
  return { maintenance, join, takeOver, start: start - 2 * size };
}

test('[STO53] with a hundred times the records, a start, a join and a take-over read no more rows', async () => {
  const [small, large] = [await rowsAt(5), await rowsAt(500)];
  // Each node reads the first page of its index of expiries, which the small store does not fill.
  const page = 16;
  expect(large.maintenance).toBe(small.maintenance);
  expect(large.join).toBeLessThanOrEqual(small.join + page);
  expect(large.takeOver).toBeLessThanOrEqual(small.takeOver + page);
  expect(large.start).toBeLessThanOrEqual(small.start + NODES.length * page);
});

test('[STO54] a store without a tally is counted concurrently with writes, and across several terms', async () => {
  const stage = new Stage();
  const first = await stage.start({ settings });
  await stage.all(6_000, (n) => first.ready.client.put(`k${n}`, '1'));
  const { bytes } = await stage.totalsOf(first);
  await stage.result(first.machine.leave());
  for (const store of NODES) {
    const { term, batch } = await stage.engine.confirm(store);
    await stage.engine.save([{ store, term, batch: batch + 1, entries: [], removed: [TALLY_KEY] }]);
  }
  const second = await stage.start({ settings });
  const { client } = second.ready;
  expect((await stage.totalsOf(second)).keys).toBeLessThan(6_000);
  // The keys lie both before and after the count's current position, and some change while their page is
  // being read.
  let [rounds, isJoining] = [0, false];
  const change = (round: number): Promise<unknown>[] =>
    Array.from({ length: 10 }, (_, n) => [
      client.delete(`k${n * 600 + round}`),
      client.put(`k${n}.${round}`, '1'),
      client.put(`k${n}:${round}`, '1'),
    ]).flat();
  const { scan } = stage.engine;
  stage.engine.scan = async (store, range) => {
    // A node that is taking over accepts no writes.
    const isCount = range.prefix === '' && !isJoining;
    if (isCount) await Promise.all(change((rounds += 1)));
    const page = await scan(store, range);
    if (isCount) await Promise.all(change((rounds += 1)));
    return page;
  };
  await stage.advance(300);
  isJoining = true;
  await stage.start({ settings });
  isJoining = false;
  await stage.advance(5_000);
  const totals = await stage.totalsOf(second);
  expect(rounds).toBeGreaterThan(4);
  expect(totals).toMatchObject({ keys: 6_000 + 10 * rounds, tombstones: 10 * rounds });
  expect(totals.bytes / bytes).toBeGreaterThan(0.5);
});

test('[MEMBER24] a joining machine has its share only when its nodes serve, and the other machines learn why', async () => {
  const stage = new Stage();
  const first = await stage.start({ settings });
  const second = await stage.start({ settings, takesNodesLater: true });
  const { scan } = stage.engine;
  const gate = Promise.withResolvers<void>();
  stage.engine.scan = (store, range) => gate.promise.then(() => scan(store, range));
  await stage.result(second.machine.takeNodes());
  const reported = () => first.machine.view().machines.map(({ takingOver }) => takingOver);
  expect([second.nodes, second.machine.hasShare()]).toEqual([['s2'], false]);
  expect(reported()).toEqual([undefined, ['s2']]);
  gate.resolve();
  await stage.advance(1_000);
  expect([second.machine.hasShare(), reported()]).toEqual([true, [undefined, undefined]]);
});
