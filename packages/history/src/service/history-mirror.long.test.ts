// A history in the controller's store, with real files and threads: each `open` is a new controller.
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodedEntry } from '@stormglass/contract';
import { makeProgram } from '@stormglass/control';
import { EMPTY_CLOCK, etagOf, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import { memoryStore, type Store, StoreRefusal } from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { scanRecords } from '../store/history-records.ts';
import { HistoryThread } from './history-thread.ts';
import { RunHistory } from './history.ts';

const EPOCH_MS = Date.UTC(2026, 0, 1);
const MB = 1024 * 1024;
const ALL = { targets: [] };
const idOf = (ordinal: number): string => `r${String(ordinal).padStart(9, '0')}`;

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'history-mirror-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function open(store: Store, { bytesMax = 8 * MB, folder = newFolder() } = {}) {
  const path = join(folder, 'history', 'history.sqlite');
  const recorded: string[] = [];
  const conditions: string[] = [];
  const history = new RunHistory({
    epochMs: EPOCH_MS,
    engine: { store, nowMs: () => EPOCH_MS + 1_000 },
    thread: new HistoryThread(),
    onRecorded: (ids) => recorded.push(...ids),
    onCondition: (detail) => detail && conditions.push(detail),
  });
  await history.open({ path, bytesMax });
  onTestFinished(() => history.close());
  let seq = 0;
  const reader = () => history.reader()!;
  /** Adds a block with one run, which reads `key`. */
  const run = (key = 'k', output = '1') => {
    const ordinal = history.lastOrdinal + 1;
    const id = idOf(ordinal);
    const firstBlock = history.addStart(id, ordinal);
    const kind = 'cache.read';
    const text = JSON.stringify({
      ...{ kind, invocation: id, attempt: 1, node: 'n', worker: 'w1', executor: 'w1/e1', key },
      ...{ outcome: 'hit', version: {}, rule: 'lww/local', because: '', held: [] },
      ...{ bytes: 1, durationUs: 1, siblings: 1 },
    });
    seq += 1;
    history.addEvent(seq, encodedEntry({ at: ordinal, kind, invocation: id, text }, 'w1'));
    history.addRun({
      ...{ id, ordinal, firstBlock, startedAtMs: EPOCH_MS, consistency: 'lww', attempts: 1 },
      program: makeProgram('dag', { id: 'd', name: 'd', version: 1 }, []),
      ...{ status: 'succeeded', durationUs: 1, workers: ['w1'], isTraced: true, isAccepted: true },
      ...{ session: '', arguments: '{}', outputField: 'result', output: [output] },
    });
    reader();
    return { id, firstBlock };
  };
  /** Reads all pages, since a search that takes long returns what it has. */
  const ids = async (filter = {}): Promise<string[]> => {
    const { runs, reached } = await reader().list({ ...ALL, ...filter }, 1_000);
    const older = reached === 0 ? [] : await ids({ ...filter, before: reached });
    return [...runs.map(({ id }) => id), ...older];
  };
  return { history, path, recorded, conditions, reader, run, ids };
}

/** A store whose calls of one kind wait at a gate. */
function gated(store: Store, isHeld: { scan?: (after?: string) => boolean; save?: boolean }) {
  const gate = Promise.withResolvers<void>();
  onTestFinished(() => gate.resolve());
  const held: Store = {
    ...store,
    scan: async (range) => {
      if (isHeld.scan?.(range.after) === true) await gate.promise;
      return store.scan(range);
    },
    save: async (...batch) => {
      if (isHeld.save === true) await gate.promise;
      return store.save(...batch);
    },
  };
  return { held, release: gate.resolve };
}

test('the next controller has the runs, traces, pins and replaced values, and continues from them', async () => {
  const store = memoryStore();
  const first = await open(store);
  const [runA, runB] = [first.run('a'), first.run('b')];
  const write = { writer: 'w1.1', timestamp: 1, context: EMPTY_CLOCK };
  const value = JSON.stringify('x'.repeat(5_000));
  const replaced = registerOf({ ...write, dependencies: NO_DEPENDENCIES, value });
  first.history.addReplaced('a', replaced);
  const past = await first.history.pastValue('a', etagOf(replaced));
  await first.reader().pin(runB.id, true);
  await first.reader().pin(runA.id, true);
  await first.reader().pin(runB.id, false);
  const trace = await first.reader().trace(runB, true);

  const next = await open(store);
  const three = next.run('b');
  expect(await next.ids()).toEqual([idOf(3), runB.id, runA.id]);
  expect(await next.ids({ read: 'a' })).toEqual([runA.id]);
  expect(await next.ids({ pinned: true })).toEqual([runA.id]);
  expect(await next.reader().trace(runB, true)).toEqual(trace);
  expect(past).toContain('xxx');
  expect(await next.history.pastValue('a', etagOf(replaced))).toBe(past);
  // Both logs began at 1, and `at` still counts from the generation's start.
  expect((await next.reader().trace(three, false)).epochMs).toBe(EPOCH_MS);
  expect([...first.conditions, ...next.conditions]).toEqual([]);
});

test('the blocks of each controller have a later epoch than those before', async () => {
  const store = memoryStore();
  for (let term = 1; term <= 2; term += 1) {
    const { run, history } = await open(store);
    run();
    await history.close();
  }
  const blocks = await scanRecords(store, 'block', undefined);
  const clocks = blocks.map(({ row: [, epochMs, driftMs] }) => [epochMs, driftMs]);
  expect(clocks).toEqual([
    [EPOCH_MS + 1, -1],
    [EPOCH_MS, 0],
  ]);
});

test('a run counts as recorded only when the store has it', async () => {
  const { held, release } = gated(memoryStore(), { save: true });
  const { run, ids, recorded } = await open(held);
  const { id } = run();
  expect(await ids()).toEqual([id]);
  expect(recorded).toEqual([]);
  release();
  await expect.poll(() => recorded).toEqual([id]);
});

test('while old blocks are loaded, recent runs are answered and a list waits', async () => {
  const store = memoryStore();
  const first = await open(store);
  const runs = Array.from({ length: 600 }, () => first.run());
  await first.history.close();

  let pages = 0;
  const scan = (after?: string) => after?.includes('block') === true && (pages += 1) > 1;
  const { held, release } = gated(store, { scan });
  const next = await open(held);
  const answered: string[] = [];
  const list = next.ids().finally(() => answered.push('list'));
  const old = next
    .reader()
    .known([idOf(1)])
    .finally(() => answered.push('old'));
  const added = next.run();
  expect(await next.reader().known([idOf(590), added.id, idOf(700)])).toEqual([
    idOf(590),
    added.id,
  ]);
  expect((await next.reader().trace(runs[589]!, false)).kinds).toEqual(['cache.read']);
  expect(answered).toEqual([]);
  release();
  expect(await old).toEqual([idOf(1)]);
  expect(await list).toHaveLength(601);
});

test('the store stays within the budget, even when the next controller has a smaller one', async () => {
  const store = memoryStore();
  const first = await open(store, { bytesMax: 2 * MB });
  const large = () => first.run('k', JSON.stringify(randomBytes(100_000).toString('base64')));
  const pinned = large();
  await first.reader().pin(pinned.id, true);
  for (let count = 0; count < 39; count += 1) large();
  const { runs, forgotten } = await first.history.status();
  await first.history.close();
  expect(forgotten).toBeGreaterThan(20);
  expect(store.bytes()).toBeLessThan(2 * MB);

  const same = await open(store, { bytesMax: 2 * MB });
  expect(await same.history.status()).toMatchObject({ runs, forgotten });
  await same.history.close();
  const smaller = await open(store, { bytesMax: MB });
  await expect.poll(() => store.bytes()).toBeLessThan(MB);
  expect(await smaller.reader().find(pinned.id)).toMatchObject({ isPinned: true });
});

test('what a full engine has refused is saved when it has room again', async () => {
  const store = memoryStore();
  let isFull = true;
  const refusal = new StoreRefusal({ type: 'storage-full', detail: 'The engine is full' });
  const first = await open({
    ...store,
    save: (...batch) => (isFull ? Promise.reject(refusal) : store.save(...batch)),
  });
  first.run('a');
  await expect.poll(() => first.conditions.join()).toContain('The engine is full');
  isFull = false;
  first.run('b');
  await first.history.close();
  expect(await (await open(store)).ids({ read: 'a' })).toEqual([idOf(1)]);
});

test('a file that is there already is not read, and none is left behind', async () => {
  const folder = newFolder();
  const other = new RunHistory({ epochMs: 1, onRecorded: () => {}, onCondition: () => {} });
  await other.open({ path: join(folder, 'history', 'history.sqlite'), bytesMax: MB });
  const source = await open(memoryStore());
  const run = await source.reader().find(source.run().id);
  other.addRun({ ...run!, output: ['1'] });
  await other.close();

  const { history, ids, path, conditions } = await open(memoryStore(), { folder });
  expect([await ids(), conditions]).toEqual([[], []]);
  await history.close();
  expect(existsSync(path)).toBe(false);
});

test('with ten times the runs a take-over reads no more records, and new values follow the stored ones', async () => {
  const write = { writer: 'w1.1', timestamp: 1, context: EMPTY_CLOCK };
  const state = registerOf({ ...write, dependencies: NO_DEPENDENCIES, value: '1' });
  const readAt = async (size: number): Promise<number> => {
    const store = memoryStore();
    const first = await open(store);
    for (let count = 0; count < size; count += 1) {
      first.history.addResponse(first.run().id, 1, `${count}`);
      first.history.addReplaced(`k${count % 40}`, state);
    }
    await first.history.close();
    let blocks = 0;
    const next = await open({
      ...store,
      scan: async (range) => {
        const page = await store.scan(range);
        if (range.prefix.includes('block')) blocks += page.length;
        return page;
      },
    });
    const { id } = next.run();
    next.history.addResponse(id, 1, 'new');
    next.history.addReplaced('k0', state);
    expect(await next.reader().known([id, idOf(size)])).toHaveLength(2);
    await next.history.close();
    const last = await open(store);
    const responses = [id, idOf(1), idOf(size)].map((run) => last.history.response(run, '1'));
    expect(await Promise.all(responses)).toEqual(['new', '0', `${size - 1}`]);
    return blocks;
  };
  expect(await readAt(500)).toBe(await readAt(50));
});
