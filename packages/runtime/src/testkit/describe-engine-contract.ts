/**
 * Contract tests for the Engine port, and for the Store port on top of it. `open` must return an empty
 * database.
 */
import { afterEach, describe, expect, test } from 'vitest';
import { EngineStores } from '../membership/engine-stores.ts';
import { type Batch, CONTROLLER, type Engine, type EngineChange } from '../ports/engine.ts';
import type { Timers } from '../ports/timers.ts';
import { describeStoreContract } from './describe-store-contract.ts';

type OpenEngine = () => Promise<{ readonly engine: Engine; readonly dispose: () => Promise<void> }>;

const timers: Timers = {
  after: (delayMs, wake) => {
    const timer = setTimeout(wake, delayMs);
    return () => clearTimeout(timer);
  },
  inLaterTurn: (step) => void setImmediate(step),
  atTurnEnd: (step) => void setImmediate(step),
};

/** The first argument is the store, term and batch number. A key whose value is `undefined` is removed. */
export function batchOf(
  [store, term, batch]: readonly [string, number, number],
  texts: Readonly<Record<string, string | undefined>>,
): Batch {
  const entries = Object.entries(texts).flatMap(([key, text]) =>
    text === undefined ? [] : [{ key, bytes: new TextEncoder().encode(text) }],
  );
  const removed = Object.keys(texts).filter((key) => texts[key] === undefined);
  return { store, term, batch, entries, removed };
}

/** Makes a change in the current epoch, unless `parts` names another. */
export async function changeEngine(engine: Engine, parts: Partial<EngineChange>): Promise<boolean> {
  const { epoch, state } = await engine.view();
  return engine.change({ epoch, state, ended: [], joined: [], moved: [], ...parts });
}

const move = (engine: Engine, term: number, ...stores: string[]): Promise<boolean> =>
  changeEngine(engine, { moved: stores.map((store) => ({ store, term })) });

export async function textsIn(engine: Engine, store: string): Promise<Record<string, string>> {
  const { entries } = await engine.scan(store, { prefix: '', limit: 100 });
  return Object.fromEntries(
    entries.map(({ key, bytes }) => [key, new TextDecoder().decode(bytes)]),
  );
}

const storesOver = (engine: Engine): EngineStores =>
  new EngineStores({
    engine,
    timers,
    nowMs: () => performance.now(),
    onWritesLost: (detail) => expect.unreachable(detail),
  });

export function describeEngineContract(name: string, open: OpenEngine): void {
  describeStoreContract(`over the engine ${name}`, async () => {
    const { engine, dispose } = await open();
    await move(engine, 1, 's1', 's2');
    await engine.save([batchOf(['s2', 1, 1], { a: 'of another store', 'p/0': '' })]);
    const stores = storesOver(engine);
    return {
      store: stores.open('s1', 1, { onFenced: () => expect.unreachable('s1 is fenced') }),
      dispose: () => {
        stores.close();
        return dispose();
      },
    };
  });

  describe(`Engine: ${name}`, () => {
    const opened: (() => Promise<void>)[] = [];
    const openEngine = async (): Promise<Engine> => {
      const { engine, dispose } = await open();
      opened.push(dispose);
      return engine;
    };
    afterEach(async () => {
      await Promise.all(opened.splice(0).map((dispose) => dispose()));
    });

    test('a new engine has no state, no member, and no store in a term', async () => {
      const engine = await openEngine();
      expect(await engine.view()).toMatchObject({ epoch: 0, state: '', members: [] });
      const none = { term: 0, batch: 0 };
      expect(await engine.confirm('s1')).toEqual(none);
      expect(await engine.load([{ store: 's1', key: 'a' }])).toEqual([none]);
      expect(await engine.scan('s1', { prefix: '', limit: 1 })).toEqual({ ...none, entries: [] });
      expect(await engine.count('s1', '')).toEqual({ ...none, keys: 0, bytes: 0 });
      expect(await engine.save([batchOf(['s1', 1, 1], { a: 'early' })])).toEqual([false]);
    });

    test('a scan of keys alone has those of any other', async () => {
      const engine = await openEngine();
      await move(engine, 1, 's1');
      await engine.save([
        batchOf(['s1', 1, 1], { a: '', 'p/a': '1', 'p/b': '2', 'p/c': '3', q: '' }),
      ]);
      const keysOf = async (limit: number, after?: string) => {
        const found = await engine.scan('s1', { prefix: 'p/', limit, after, isKeysOnly: true });
        return [found.term, ...found.entries.map(({ key }) => key)];
      };
      expect(await keysOf(2)).toEqual([1, 'p/a', 'p/b']);
      expect(await keysOf(2, 'p/b')).toEqual([1, 'p/c']);
      expect(await keysOf(2, 'p/c')).toEqual([1]);
    });

    test('equal scans of several stores concurrently each get their own keys and term', async () => {
      const engine = await openEngine();
      await move(engine, 1, 's1');
      await move(engine, 2, 's2');
      await engine.save([
        batchOf(['s1', 1, 1], { a: '', b: '', c: '' }),
        batchOf(['s2', 2, 1], { d: '' }),
      ]);
      const range = { prefix: '', limit: 2, isKeysOnly: true, isDescending: true };
      const found = await Promise.all(
        ['s2', 's3', 's1', 's2'].map((store) => engine.scan(store, range)),
      );
      expect(found.map(({ term, entries }) => [term, ...entries.map(({ key }) => key)])).toEqual([
        [2, 'd'],
        [0],
        [1, 'c', 'b'],
        [2, 'd'],
      ]);
    });

    test('of changes from one epoch exactly one takes effect, and whole', async () => {
      const engine = await openEngine();
      const rivals = ['m1', 'm2', 'm3'];
      const won = await Promise.all(
        rivals.map((id) => {
          const moved = [{ store: id, term: 1 }];
          return engine.change({ epoch: 0, state: id, ended: [], joined: [`${id}.1`], moved });
        }),
      );
      expect(won.filter(Boolean)).toHaveLength(1);
      const winner = rivals[won.indexOf(true)];
      const members = [{ member: `${winner}.1`, beat: 0, report: '' }];
      expect(await engine.view()).toMatchObject({ epoch: 1, state: winner, members });
      for (const id of rivals) expect((await engine.confirm(id)).term).toBe(id === winner ? 1 : 0);
    });

    test('[ENG6] the batches of a tie count all or not at all, whatever else the statement has', async () => {
      const engine = await openEngine();
      await move(engine, 1, 's1', 's2', 's3', 's4', 's5');
      await move(engine, 2, 's2');
      const batches = [1, 1, 2, 2, undefined].map((tie, index) => ({
        ...batchOf([`s${index + 1}`, 1, 1], { a: 'new' }),
        tie,
      }));
      expect(await engine.save(batches)).toEqual([false, false, true, true, true]);
      expect(await engine.confirm('s1')).toEqual({ term: 1, batch: 0 });
      expect([await textsIn(engine, 's1'), await textsIn(engine, 's4')]).toEqual([
        {},
        { a: 'new' },
      ]);
    });

    test('a beat rises, keeps its report, and tells the membership', async () => {
      const engine = await openEngine();
      await changeEngine(engine, { state: 'two', joined: ['m1.1', 'm2.1'] });
      await engine.beat('m1.1', 'first');
      await engine.beat('m1.1', 'second "é"');
      const view = await engine.beat('m2.1', '');
      expect(view).toMatchObject({ epoch: 1, state: 'two', nowMs: expect.any(Number) });
      expect(view?.members).toHaveLength(2);
      expect(view?.members).toContainEqual({ member: 'm1.1', beat: 2, report: 'second "é"' });
    });

    test('a member is ended only with its last beat, and then beats no more', async () => {
      const engine = await openEngine();
      await changeEngine(engine, { joined: ['m1.1', 'm2.1'] });
      await engine.beat('m1.1', '');
      const end = (beat: number): Promise<boolean> =>
        changeEngine(engine, {
          ended: [
            { member: 'm1.1', beat },
            { member: 'm2.1', beat: 0 },
          ],
          joined: ['m1.2'],
          moved: [{ store: CONTROLLER, term: 7 }],
        });
      expect(await end(0)).toBe(false);
      expect((await engine.view()).members).toHaveLength(2);
      expect(await engine.confirm(CONTROLLER)).toEqual({ term: 0, batch: 0 });
      expect(await end(1)).toBe(true);
      expect(await engine.beat('m1.1', '')).toBeUndefined();
      expect((await engine.view()).members).toEqual([{ member: 'm1.2', beat: 0, report: '' }]);
      expect(await engine.confirm(CONTROLLER)).toEqual({ term: 7, batch: 0 });
    });

    test('a batch counts if it is the next or the last one, and no other', async () => {
      const engine = await openEngine();
      await move(engine, 1, 's1');
      const first = batchOf(['s1', 1, 1], { a: 'one', b: 'one' });
      const second = batchOf(['s1', 1, 2], { a: 'two', b: undefined });
      expect(await engine.save([second])).toEqual([false]);
      expect(await engine.save([first])).toEqual([true]);
      expect(await engine.save([first])).toEqual([true]);
      expect(await engine.save([second])).toEqual([true]);
      expect(await engine.save([first])).toEqual([false]);
      expect(await textsIn(engine, 's1')).toEqual({ a: 'two' });
      expect(await engine.confirm('s1')).toEqual({ term: 1, batch: 2 });
    });

    test('a new term keeps the records and refuses the old term, store by store', async () => {
      const engine = await openEngine();
      await move(engine, 1, 's1', 's2');
      await engine.save([batchOf(['s1', 1, 1], { a: 'kept' })]);
      await move(engine, 2, 's1');
      const batches = [
        batchOf(['s1', 1, 1], { a: undefined, b: 'fenced' }),
        batchOf(['s2', 1, 1], { a: 'other' }),
      ];
      expect(await engine.save(batches)).toEqual([false, true]);
      expect(await textsIn(engine, 's1')).toEqual({ a: 'kept' });
      const keys = [
        { store: 's2', key: 'a' },
        { store: 's1', key: 'b' },
        { store: 's2', key: 'a' },
      ];
      const loaded = await engine.load(keys);
      expect(loaded.map(({ term, batch, bytes }) => [term, batch, bytes?.length])).toEqual([
        [1, 1, 5],
        [2, 0, undefined],
        [1, 1, 5],
      ]);
    });

    test.each([false, true])(
      "an old term's batch beside the new one's has no effect (old first: %s)",
      async (isOldFirst) => {
        const engine = await openEngine();
        await move(engine, 1, 's1');
        await engine.save([batchOf(['s1', 1, 1], { kept: 'kept' })]);
        await move(engine, 2, 's1');
        const old = batchOf(['s1', 1, 1], { both: 'old', old: 'old', kept: undefined });
        const next = batchOf(['s1', 2, 1], { both: 'new' });
        const counted = await engine.save(isOldFirst ? [old, next] : [next, old]);
        expect(counted).toEqual([!isOldFirst, isOldFirst]);
        expect(await textsIn(engine, 's1')).toEqual({ both: 'new', kept: 'kept' });
      },
    );

    test('a store that has moved is given up, and its save gets no answer', async () => {
      const engine = await openEngine();
      await move(engine, 1, 's1');
      const stores = storesOver(engine);
      const fenced = Promise.withResolvers<string>();
      const old = stores.open('s1', 1, { onFenced: () => fenced.resolve('fenced') });
      await old.save(batchOf(['s1', 1, 1], { a: 'first' }).entries);
      await move(engine, 2, 's1');
      const next = stores.open('s1', 2, { onFenced: () => expect.unreachable('term 2 is fenced') });
      const late = old.save(batchOf(['s1', 1, 2], { a: 'late' }).entries);
      await next.save(batchOf(['s1', 2, 1], { b: 'next' }).entries);
      expect(await Promise.race([late, fenced.promise])).toBe('fenced');
      stores.close();
      expect(await textsIn(engine, 's1')).toEqual({ a: 'first', b: 'next' });
    });
  });
}
