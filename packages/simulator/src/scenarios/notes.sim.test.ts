// Commits and changes leave notes in the storage nodes' outboxes. The tests stand in for the controller.
import { allLevels, valueOf } from '@stormglass/core';
import {
  HashRing,
  type InvocationAnswer,
  type InvocationRequest,
  type Note,
  type NoteCursor,
} from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, FIXED_DELAYS, type Scenario } from '../schedule/scenario.ts';
import { flush, get, invoke, merge, put, type Script, start, work } from '../world/script.ts';

const ring = new HashRing(FAULT_FREE_SCENARIO.storages);
const [here = '', there = ''] = FAULT_FREE_SCENARIO.storages.map((storage) =>
  Array.from({ length: 100 }, (_, index) => `k${index}`).find(
    (key) => ring.ownerOf('user', key) === storage,
  ),
);

let runs = 0;

const run = (
  { cluster }: SimulationHandle,
  name: string,
  fields: Partial<InvocationRequest> = {},
): Promise<InvocationAnswer> =>
  cluster.client.invoke({
    invocation: `i${(runs += 1)}`,
    target: { function: name },
    arguments: new Map(),
    trace: false,
    ...fields,
  });

/** Every note in the stores, as a new controller finds them. */
async function allNotes({ cluster }: SimulationHandle): Promise<Note[]> {
  const { client } = await cluster.connect();
  const found: Note[] = [];
  for (const node of client.notes.nodes) {
    let cursor: NoteCursor | undefined;
    do {
      const page = await client.notes.take(node, cursor);
      found.push(...page.notes);
      ({ cursor } = page);
    } while (cursor.after !== undefined);
  }
  return found;
}

function play(
  scripts: Record<string, Script>,
  steer: (handle: SimulationHandle) => Promise<void>,
  { seed = '1', ...more }: Partial<Scenario> & { seed?: string } = {},
): Promise<unknown> {
  const functions = Object.entries({ *target() {}, ...scripts }).map(([name, script]) => ({
    name,
    script,
    parameters: name === 'target' || name === 'show' ? ['given'] : [],
  }));
  const scenario = { ...FAULT_FREE_SCENARIO, functions, ...more };
  return runSimulation(seed, scenario, { steer, recordsRest: false });
}

const givenOf = (notes: readonly Note[]): unknown[] =>
  notes
    .map((note) => note.kind === 'start' && JSON.parse(note.values.get('given')!))
    .toSorted((a, b) => String(a).localeCompare(String(b)));

test('[NOTE1] a start shares the fate of its call’s writes', async () => {
  const scripts = {
    *fails() {
      yield* start('target', { given: 'failed' });
      throw new Error('No.');
    },
    *catches() {
      yield* get(here);
      const id = yield* start('target', { given: 'kept' });
      try {
        yield* invoke('fails', {});
      } catch {}
      return id;
    },
    *flushes() {
      yield* start('target', { given: 'flushed' });
      yield* flush();
      yield* start('target', { given: 'after the flush' });
      throw new Error('No.');
    },
  };
  await play(scripts, async (handle) => {
    await run(handle, 'fails');
    await run(handle, 'catches', { isDryRun: true });
    await run(handle, 'flushes', { consistency: 'lww', isDryRun: true });
    expect(await allNotes(handle)).toEqual([]);
    const { results, invocation: by } = await run(handle, 'catches', {
      consistency: 'causal',
      depth: 3,
    });
    const id = JSON.parse(results.get('catches')!);
    expect(await allNotes(handle)).toMatchObject([{ id, by, depth: 4, consistency: 'causal' }]);
    await run(handle, 'flushes', { consistency: 'lww' });
    expect(givenOf(await allNotes(handle))).toEqual(['flushed', 'kept']);
  });
});

test.each([
  ['nobody', { given: 1 }, undefined, /no function or DAG nobody/u],
  ['target', { other: 1 }, undefined, /no parameter other/u],
  ['target', { given: 1 }, 'tomorrow', /ISO 8601/u],
  ['target', { given: 1 }, '2999-01-01T00:00:00Z', /a year/u],
])(
  '[NOTE1] a start of %s with %j at %s is refused immediately',
  async (name, values, at, detail) => {
    await play({ starts: () => start(name, values, at) }, async (handle) => {
      expect((await run(handle, 'starts')).failure?.detail).toMatch(detail);
    });
  },
);

test('[NOTE1] a start has the same id in every attempt', async () => {
  const ids: unknown[] = [];
  function* starts() {
    ids.push(yield* start('target', { given: 1 }), yield* start('target', { given: 2 }));
    yield* work(20);
  }
  await play({ starts }, async (handle) => {
    const answer = run(handle, 'starts');
    await handle.wait(10);
    for (const worker of ['w1', 'w2']) handle.cluster.crashWorker(worker, 1);
    expect((await answer).attempts).toBeGreaterThan(1);
    expect(ids.slice(-2)).toEqual(ids.slice(0, 2));
    expect(new Set((await allNotes(handle)).map(({ id }) => id))).toEqual(new Set(ids));
    expect(new Set(ids).size).toBe(2);
  });
});

test('[NOTE1] [NOTE2] whenever the server dies, there are notes exactly if there are writes', async () => {
  function* orders() {
    yield* put(here, 1);
    yield* put(there, 1);
    yield* start('target', { given: 1 });
  }
  const outcomes = new Set<number>();
  for (let step = 0; step < 24; step += 1) {
    const steer = async (handle: SimulationHandle): Promise<void> => {
      await handle.cluster.client.notes.watch('main', [{ trigger: 't', prefix: 'k' }]);
      void run(handle, 'orders');
      await handle.wait(step * 0.15);
      handle.server.crash(1);
      const notes = await allNotes(handle);
      const { size } = handle.cluster.stored();
      expect(notes.map(({ kind }) => kind).toSorted()).toEqual(
        size === 0 ? [] : ['change', 'change', 'start'],
      );
      outcomes.add(size);
    };
    await play({ orders }, steer, { seed: `${step}`, sharesMachine: step % 2 === 0 });
  }
  expect(outcomes).toEqual(new Set([0, 2]));
});

test('[NOTE2] [NOTE3] each change replaces its key’s note, which only its own removal ends', async () => {
  const scripts = { counts: () => merge('order:n', { kind: 'counter', add: 1 }) };
  await play(
    scripts,
    async (handle) => {
      const { client } = handle.cluster;
      const remove = (note: Note) =>
        handle.cluster.client.notes.remove(client.ownerOf(note.kind === 'change' ? note.key : ''), [
          note,
        ]);
      const takeOnly = async (): Promise<Note> => {
        const notes = await allNotes(handle);
        expect(notes).toHaveLength(1);
        return notes[0]!;
      };
      await client.put('order:before', '1');
      await client.notes.watch('main', [{ trigger: 't', prefix: 'order:' }]);
      await client.put('other', '1');
      await client.in('ann').put('order:1', '1');
      await client.write({ key: 'order:1', value: '1' }, { key: 'once', digests: new Map() });
      const first = await takeOnly();
      expect(first).toMatchObject({ key: 'order:1', trigger: 't', depth: 1 });
      expect(first.by).toBeUndefined();
      await client.write({ key: 'order:1', value: '2', ttlMs: 500 });
      await remove(first);
      await remove(await takeOnly());
      expect(await allNotes(handle)).toEqual([]);
      await handle.wait(1_000);
      await remove(await takeOnly());
      await client.delete('order:before');
      await remove(await takeOnly());
      await client.delete('order:before');
      const { invocation: by } = await run(handle, 'counts', { depth: 2 });
      handle.server.compact();
      await handle.wait(1_000);
      handle.cluster.crashStorage(client.ownerOf('order:n'), 1);
      expect(await takeOnly()).toMatchObject({ key: 'order:n', by, depth: 3 });
      await remove(await takeOnly());
      await run(handle, 'counts');
      await remove(await takeOnly());
      await handle.cluster.client.notes.watch('main', []);
      await run(handle, 'counts');
      expect(await allNotes(handle)).toEqual([]);
    },
    { sharesMachine: true },
  );
});

test('[NOTE3] a removal spares a newer note that is on its way to the disk', async () => {
  const steer = async (handle: SimulationHandle): Promise<void> => {
    const { client } = handle.cluster;
    await client.notes.watch('main', [{ trigger: 't', prefix: here }]);
    await client.put(here, '0');
    const beside = Array.from({ length: 100 }, (_, at) => `beside${at}`).find(
      (key) => client.ownerOf(key) === client.ownerOf(here),
    )!;
    await client.put(beside, '0');
    // A save and a load each take 50 µs. Behind the save of another key, one put outlasts the
    // removal's load. The next begins during that load.
    for (let leadUs = -325; leadUs < 100; leadUs += 50) {
      const old = await allNotes(handle);
      const after = (us: number) => handle.wait((400 + us) / 1_000);
      await Promise.all([
        after(0).then(() => client.notes.remove(client.ownerOf(here), old)),
        after(leadUs - 10).then(() => client.put(beside, `${leadUs}`)),
        after(leadUs).then(() => client.put(here, `${leadUs}`)),
      ]);
      const left = await allNotes(handle);
      expect(left, `${leadUs}`).toMatchObject([{ key: here }]);
      expect(left).not.toEqual(old);
    }
  };
  await play({}, steer, FIXED_DELAYS);
});

test('[NOTE2] a watch recalls the replicas of its keys', async () => {
  await play({ counts: () => merge(here, { kind: 'counter', add: 1 }) }, async (handle) => {
    const { client } = handle.cluster;
    await run(handle, 'counts');
    expect((await client.replicas(here, 2))?.holders).toHaveLength(2);
    await client.notes.watch('main', [{ trigger: 't', prefix: here }]);
    const after = await client.replicas(here, 2);
    expect([after?.holders.length, after?.why]).toEqual([1, expect.stringMatching(/trigger/u)]);
  });
});

test('[NOTE3] a reader gets every note of a burst, and waits for the next one', async () => {
  function* starts() {
    yield* put(here, 1);
    for (let given = 0; given < 2_100; given += 1) yield* start('target', { given });
  }
  await play({ starts }, async (handle) => {
    const { notes } = handle.cluster.client;
    let { cursor } = await notes.take('s1', undefined);
    const ids = new Set<string>();
    void run(handle, 'starts');
    do {
      const page = await notes.take('s1', cursor);
      for (const { id } of page.notes) ids.add(id);
      ({ cursor } = page);
    } while (cursor.after !== undefined);
    expect(ids.size).toBe(2_100);
    await notes.watch('main', [{ trigger: 't', prefix: '' }]);
    const next = notes.take('s1', cursor);
    await handle.cluster.client.put(here, '2');
    expect((await next).notes).toMatchObject([{ key: here }]);
  });
});

test('[NOTE3] clearing a space removes its notes and watches', async () => {
  await play({}, async (handle) => {
    const { client } = handle.cluster;
    for (const space of ['ann', 'ben']) {
      await client.notes.watch(space, [{ trigger: space, prefix: '' }]);
      await client.in(space).put('k', '1');
    }
    await client.in('ann').clear();
    await client.in('ann').put('k', '1');
    expect(await allNotes(handle)).toMatchObject([{ trigger: 'ben' }]);
  });
});

test('[NOTE4] a started run’s put replaces one from a clock that is ahead', async () => {
  const workers = [{ id: 'w1', executors: 1, clock: { skewMs: -500, driftPpm: 0 } }];
  const steer = async (handle: SimulationHandle): Promise<void> => {
    await handle.cluster.client.put(here, '1');
    await run(handle, 'puts', { depth: 1 });
    expect(valueOf(handle.cluster.stored().get(here)!)).toBe('2');
  };
  await play({ puts: () => put(here, 2) }, steer, { workers });
});

test.each(allLevels)('[NOTE4] %s: a started run reads past a stale cache', async (consistency) => {
  const scripts = {
    reads: () => get(here),
    // oxlint-disable-next-line require-yield -- a script is a generator
    *show(given: unknown) {
      return given;
    },
  };
  const change = { ref: here, change: JSON.stringify({ key: here }) };
  const shown = new Map([['show', new Map([['given', change]])]]);
  const steer = async (handle: SimulationHandle): Promise<void> => {
    const { cluster } = handle;
    const resultOf = async (name: string, fields: Partial<InvocationRequest>) =>
      JSON.parse((await run(handle, name, { consistency, ...fields })).results.get(name)!);
    const withoutPush = async (value: string | null): Promise<void> => {
      cluster.network.cut('s1', 'w1');
      await cluster.client.write({ key: here, value });
      await handle.wait(5);
      cluster.network.heal('s1', 'w1');
    };
    await cluster.client.put(here, '1');
    expect(await resultOf('reads', {})).toBe(1);
    await withoutPush('2');
    expect(await resultOf('reads', { consistency: 'lww' })).toBe(1);
    expect(await resultOf('reads', { depth: 1 })).toBe(2);
    await withoutPush('3');
    expect(await resultOf('show', { depth: 1, arguments: shown })).toEqual({ key: here, value: 3 });
    await withoutPush(null);
    expect(await resultOf('show', { depth: 1, arguments: shown })).toEqual({ key: here });
  };
  await play(scripts, steer, { workers: FAULT_FREE_SCENARIO.workers.slice(0, 1) });
});
