// The rules of the database client, tested against a database whose statements the test answers one by one.
import { assert, describe, expect, test } from 'vitest';
import { type MemoryEngine, memoryEngine } from '../memory/memory-engine.ts';
import { type Engine, EngineFailure, type EngineOutcome } from '../ports/engine.ts';
import { type Store, StoreRefusal } from '../ports/store.ts';
import { batchOf, changeEngine, textsIn } from '../testkit/describe-engine-contract.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import { EngineStores } from './engine-stores.ts';

const MEBIBYTE = 1024 * 1024;

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

interface Statement {
  readonly kind: string;
  /** The stores that the statement names. For a save, each is followed by `#` and the batch number. */
  readonly names: readonly string[];
  /** Applies the statement, and returns the function that sends its reply. */
  readonly run: (on?: Engine) => Promise<() => Promise<void>>;
  readonly fail: (outcome: EngineOutcome) => Promise<void>;
}

/** The outcome of a promise so far. */
function watch(promise: Promise<unknown>): { outcome: unknown } {
  const watched: { outcome: unknown } = { outcome: 'pending' };
  const note = (outcome: unknown): void => {
    watched.outcome = outcome instanceof Uint8Array ? new TextDecoder().decode(outcome) : outcome;
  };
  promise.then((value) => note(value ?? 'done'), note);
  return watched;
}

const save = (store: Store, texts: Record<string, string>): { outcome: unknown } =>
  watch(store.save(batchOf(['', 0, 0], texts).entries));

class Stage {
  primary: MemoryEngine = memoryEngine();
  readonly statements: Statement[] = [];
  /** The stores that were fenced, and the details of lost writes. */
  readonly reports: string[] = [];
  readonly measured: string[] = [];
  readonly #time = new RoleStage();
  readonly stores = new EngineStores({
    engine: {
      ...this.primary,
      save: (batches) =>
        this.#ask(
          'save',
          batches.map(({ store, batch }) => `${store}#${batch}`),
          (on) => on.save(batches),
        ),
      load: (keys) =>
        this.#ask(
          'load',
          keys.map(({ store }) => store),
          (on) => on.load(keys),
        ),
      scan: (store, range) => this.#ask('scan', [store], (on) => on.scan(store, range)),
      confirm: (store) => this.#ask('confirm', [store], (on) => on.confirm(store)),
    },
    timers: this.#time.ports.timers,
    nowMs: () => this.#time.ports.clock.nowUs() / 1000,
    onWritesLost: (detail) => this.reports.push(detail),
    meter: {
      onSave: (durationMs) => this.measured.push(`save ${durationMs} ms`),
      onLoad: (count) => this.measured.push(`load ${count}`),
    },
  });

  async open(name: string, term = 1): Promise<Store> {
    await changeEngine(this.primary, { moved: [{ store: name, term }] });
    return this.stores.open(name, term, { onFenced: () => this.reports.push(`${name} fenced`) });
  }

  async advance(durationMs: number): Promise<void> {
    await settled();
    this.#time.advance(durationMs);
    await settled();
  }

  /** Takes the oldest unanswered statement, and checks that it has this kind and these names. */
  async next(kind: string, ...names: string[]): Promise<Statement> {
    await settled();
    const statement = this.statements.shift();
    assert.deepEqual([statement?.kind, statement?.names], [kind, names]);
    return statement!;
  }

  async answer(kind: string, ...names: string[]): Promise<void> {
    const reply = await (await this.next(kind, ...names)).run();
    await reply();
  }

  #ask<T>(kind: string, names: readonly string[], run: (on: Engine) => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.statements.push({
        kind,
        names,
        run: async (on = this.primary) => {
          const answer = await run(on);
          return () => {
            resolve(answer);
            return settled();
          };
        },
        fail: (outcome) => {
          reject(new EngineFailure(outcome, outcome));
          return settled();
        },
      });
    });
  }
}

describe('saves', () => {
  test('[ENG1] stores share statements, two at a time, with at most one batch per store', async () => {
    const stage = new Stage();
    const [s1, s2, s3, s4] = [
      await stage.open('s1'),
      await stage.open('s2'),
      await stage.open('s3'),
      await stage.open('s4'),
    ];
    const first = [save(s1, { a: '1' }), save(s2, { a: '1' }), save(s1, { a: '2' })];
    const firstSave = await stage.next('save', 's1#1', 's2#1');
    const later = save(s1, { a: '3' });
    save(s3, { a: '1' });
    await stage.next('save', 's3#1');
    save(s4, { a: '1' });
    await stage.advance(7);
    expect(stage.statements).toEqual([]);
    await (
      await firstSave.run()
    )();
    expect([...first, later].map(({ outcome }) => outcome)).toEqual([
      'done',
      'done',
      'done',
      'pending',
    ]);
    expect(await textsIn(stage.primary, 's1')).toEqual({ a: '2' });
    await stage.next('save', 's4#1', 's1#2');
    expect(stage.measured).toEqual(['save 7 ms']);
  });

  test('[ENG1] a statement has at most 64 MiB, unless one save is larger', async () => {
    const stage = new Stage();
    const [s1, s2] = [await stage.open('s1'), await stage.open('s2')];
    const bytes = new Uint8Array(33 * MEBIBYTE);
    for (const store of [s1, s1, s2]) void store.save([{ key: 'a', bytes }]);
    await stage.answer('save', 's1#1');
    await stage.next('save', 's2#1');
    await stage.next('save', 's1#2');
    expect(stage.statements).toEqual([]);
  });

  test('[ENG1] a removal goes with the next statement, or alone after a moment', async () => {
    const stage = new Stage();
    const [s1, s2] = [await stage.open('s1'), await stage.open('s2')];
    const first = watch(s1.remove(['a']));
    await stage.advance(1);
    expect(stage.statements).toEqual([]);
    save(s2, { a: '1' });
    await stage.answer('save', 's1#1', 's2#1');
    expect(first.outcome).toBe('done');
    void s1.remove(['b']);
    const flushed = watch(stage.stores.flushed('s1'));
    await stage.advance(20);
    expect(flushed.outcome).toBe('pending');
    await stage.answer('save', 's1#2');
    expect(flushed.outcome).toBe('done');
  });

  test('[ENG2] a batch without a reply is sent again unchanged, and its late first try changes nothing', async () => {
    const stage = new Stage();
    const store = await stage.open('s1');
    const first = save(store, { a: 'old' });
    const late = await stage.next('save', 's1#1');
    await late.fail('unknown');
    const second = save(store, { a: 'new' });
    await stage.advance(100);
    await stage.answer('save', 's1#1');
    expect([first.outcome, second.outcome]).toEqual(['done', 'pending']);
    await stage.answer('save', 's1#2');
    await late.run();
    expect(await textsIn(stage.primary, 's1')).toEqual({ a: 'new' });
  });

  test('[ENG3] a full engine refuses a batch, unless an earlier try of it may have counted', async () => {
    const stage = new Stage();
    const [s1, s2] = [await stage.open('s1'), await stage.open('s2')];
    const inDoubt = save(s1, { a: 'in doubt' });
    await (await stage.next('save', 's1#1')).fail('unknown');
    await stage.advance(100);
    await (await stage.next('save', 's1#1')).fail('full');
    const refused = save(s2, { a: 'refused' });
    await (await stage.next('save', 's2#1')).fail('full');
    expect(inDoubt.outcome).toBe('pending');
    expect(refused.outcome).toBeInstanceOf(StoreRefusal);
    expect([s2.reserve?.(1)?.type, s2.reserve?.(0)]).toEqual(['storage-full', undefined]);
    await stage.advance(1_000);
    await stage.answer('save', 's1#1');
    expect([inDoubt.outcome, s2.reserve?.(1)]).toEqual(['done', undefined]);
    save(s2, { b: 'next' });
    await stage.answer('save', 's2#1');
    expect(await textsIn(stage.primary, 's2')).toEqual({ b: 'next' });
  });

  test('[ENG6] tied batches wait for each other, and are sent together at every try', async () => {
    const stage = new Stage();
    const deposed = stage.primary.copy();
    const [s1, s2] = [await stage.open('s1'), await stage.open('s2')];
    save(s2, { a: 'earlier' });
    await (await stage.next('save', 's2#1')).fail('unknown');
    const { entries, removed } = batchOf(['', 0, 0], { a: 'tied' });
    const tied = watch(
      stage.stores.group.save([s1, s2].map((store) => ({ store, entries, removed }))),
    );
    await stage.advance(100);
    await stage.answer('save', 's2#1');
    await (
      await (await stage.next('save', 's1#1', 's2#2')).run(deposed)
    )();
    await stage.answer('confirm', 's1');
    await stage.advance(100);
    await stage.answer('confirm', 's2');
    await stage.advance(100);
    expect(tied.outcome).toBe('pending');
    await stage.answer('save', 's1#1', 's2#2');
    expect([tied.outcome, await textsIn(stage.primary, 's2')]).toEqual(['done', { a: 'tied' }]);
  });

  test('[ENG4] a refusal by a deposed primary costs only another try', async () => {
    const stage = new Stage();
    const deposed = stage.primary.copy();
    const saved = save(await stage.open('s1'), { a: '1' });
    await (
      await (await stage.next('save', 's1#1')).run(deposed)
    )();
    await stage.answer('confirm', 's1');
    await stage.advance(100);
    await stage.answer('save', 's1#1');
    expect([saved.outcome, stage.reports]).toEqual(['done', []]);
  });

  test('[ENG4] a fenced or closed store resolves no save and sends nothing', async () => {
    const stage = new Stage();
    const [fenced, closed] = [await stage.open('s1'), await stage.open('s2')];
    const asked = [save(fenced, { a: '1' }), save(closed, { a: '1' })];
    await changeEngine(stage.primary, { moved: [{ store: 's1', term: 2 }] });
    const statement = await stage.next('save', 's1#1', 's2#1');
    await closed.close();
    await (
      await statement.run()
    )();
    await stage.answer('confirm', 's1');
    for (const store of [fenced, closed])
      asked.push(save(store, { b: '2' }), watch(store.load('a')), watch(store.count('')));
    await stage.advance(1_000);
    expect(new Set(asked.map(({ outcome }) => outcome))).toEqual(new Set(['pending']));
    expect([stage.reports, stage.statements]).toEqual([['s1 fenced'], []]);
  });

  test('[ENG4] an engine that has lost an acknowledged batch is reported, and nothing more is saved', async () => {
    const stage = new Stage();
    const [s1, s2] = [await stage.open('s1'), await stage.open('s2')];
    const behind = stage.primary.copy();
    save(s1, { a: '1' });
    await stage.answer('save', 's1#1');
    stage.primary = behind;
    save(s1, { a: '2' });
    await stage.answer('save', 's1#2');
    await stage.answer('confirm', 's1');
    save(s2, { a: '1' });
    await stage.advance(1_000);
    expect(stage.reports).toEqual([expect.stringContaining('has lost writes')]);
    expect(stage.statements).toEqual([]);
  });
});

describe('reads', () => {
  test('[ENG5] the loads of a turn share a statement, which is repeated until it is answered', async () => {
    const stage = new Stage();
    const [s1, s2] = [await stage.open('s1'), await stage.open('s2')];
    save(s2, { a: 'found' });
    await stage.answer('save', 's2#1');
    const loads = [watch(s1.load('a')), watch(s2.load('a'))];
    await (await stage.next('load', 's1', 's2')).fail('unknown');
    await stage.advance(100);
    await stage.answer('load', 's1', 's2');
    expect(loads.map(({ outcome }) => outcome)).toEqual(['done', 'found']);
    expect(stage.measured).toContain('load 2');
  });

  test.each(['load', 'scan'])(
    "[ENG5] a %s does not believe a deposed primary's old data",
    async (kind) => {
      const stage = new Stage();
      const store = await stage.open('s1');
      const deposed = stage.primary.copy();
      save(store, { a: 'saved' });
      await stage.answer('save', 's1#1');
      const scan = async () => (await store.scan({ prefix: '', limit: 5 }))[0]?.bytes;
      const read = watch(kind === 'load' ? store.load('a') : scan());
      await (
        await (await stage.next(kind, 's1')).run(deposed)
      )();
      await stage.answer('confirm', 's1');
      await stage.advance(100);
      await stage.answer(kind, 's1');
      expect([read.outcome, stage.reports]).toEqual(['saved', []]);
    },
  );

  test('[ENG5] a load shows a batch only once that batch is acknowledged', async () => {
    const stage = new Stage();
    const store = await stage.open('s1');
    save(store, { a: 'visible' });
    const acknowledge = await (await stage.next('save', 's1#1')).run();
    const [written, other] = [watch(store.load('a')), watch(store.load('b'))];
    await stage.answer('load', 's1', 's1');
    expect([written.outcome, other.outcome]).toEqual(['pending', 'done']);
    await acknowledge();
    expect(written.outcome).toBe('visible');
  });

  test('a scan of many megabytes takes several statements', async () => {
    const stage = new Stage();
    const store = await stage.open('s1');
    void store.save(['a', 'b', 'c'].map((key) => ({ key, bytes: new Uint8Array(3 * MEBIBYTE) })));
    await stage.answer('save', 's1#1');
    const scanned = store.scan({ prefix: '', limit: 100 });
    await stage.answer('scan', 's1');
    await stage.answer('scan', 's1');
    expect((await scanned).map(({ key }) => key)).toEqual(['a', 'b', 'c']);
  });
});
