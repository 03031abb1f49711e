/**
 * The figures of a DAG's traffic and the filters by node, on a history that is filled directly.
 */
import {
  draftIdOf,
  encodedEntry,
  type EventKind,
  type TrafficSelection,
} from '@stormglass/contract';
import { makeProgram, type RunFilter } from '@stormglass/control';
import { expect, onTestFinished, test, vi } from 'vitest';
import { BlockStore } from '../store/block-store.ts';
import { OpenBlock } from '../store/block.ts';
import { findCachedStates } from '../keys/cached-states.ts';
import { Database } from '../store/database.ts';
import { countRuns } from '../search/find-runs.ts';
import { newestWritesOf } from '../keys/newest-writes.ts';
import { marksOfRuns } from '../marks/run-marks.ts';
import { trafficFigures } from './traffic-figures.ts';
import { overviewFigures } from './traffic-overview.ts';

const EPOCH_MS = Date.UTC(2026, 0, 1);
const GRAPH = { nodes: ['load', 'save'], edges: [{ from: 'load', to: 'save' }] };

interface Run {
  readonly dag?: string;
  readonly kind?: 'dag' | 'function';
  readonly trigger?: string;
  readonly durationMs?: number;
  readonly isTraced?: boolean;
  readonly fails?: boolean;
  readonly attempts?: number;
  readonly outcome?: string;
  /** The version of `stock` that `load` reads; by default the stored one. */
  readonly reads?: number;
  readonly puts?: boolean;
  /** The paths of the calls that read and put `stock`; by default the nodes' own. */
  readonly reader?: string;
  readonly writer?: string;
  /** Further keys that `save` puts first. */
  readonly alsoPuts?: readonly string[];
  readonly waitedMs?: number;
  /** The key at which its commit was refused. */
  readonly refusedAt?: string;
  readonly lock?: { readonly key: string; readonly isOnlyRead?: boolean };
  /** The host of a request that it has repeated. */
  readonly repeats?: string;
  /** Further keys that `load` reads. */
  readonly alsoReads?: readonly string[];
  readonly draft?: string;
  readonly version?: number;
  readonly consistency?: string;
  /** Within its second. */
  readonly startMs?: number;
}

class WatchedStore extends BlockStore {
  readonly opened: number[] = [];

  override eventsOf(block: number): string {
    this.opened.push(block);
    return super.eventsOf(block);
  }

  override runsOf(block: number) {
    this.opened.push(block);
    return super.runsOf(block);
  }
}

const state = (lww: number) => ({ version: { lww }, etag: `e${lww}`, preview: `${lww}` });

const named = (name: string) => ({ id: name, name, version: 1 });

const programOf = ({ kind = 'dag', dag = 'shop', version = 1 }: Run) =>
  makeProgram(kind, { ...named(dag), version }, ['f', 'g'].map(named));

function resultOf<T>(steps: Generator<undefined, T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** A history with one block for each second. */
class History {
  readonly store = new WatchedStore(new Database(':memory:', 2 ** 30));
  #block = new OpenBlock(1);
  #seq = 0;
  #runs = 0;
  #stored = 1;

  constructor() {
    this.merge(1);
  }

  emit(kind: EventKind, fields: { invocation?: string | undefined }, second = this.#block.id - 1) {
    this.#seq += 1;
    const text = JSON.stringify({ kind, ...fields });
    const { invocation } = fields;
    const at = second * 1e6 + this.#seq;
    this.#block.addEvent(this.#seq, encodedEntry({ at, kind, invocation, text }, 'w1'));
  }

  merge(lww: number, invocation?: string): void {
    const { version, ...shown } = state(lww);
    const before = lww === 1 ? {} : { before: { lww: lww - 1 }, replaces: `e${lww - 1}` };
    const merge = { storage: 's1', key: 'stock', incoming: version, after: version, siblings: 1 };
    this.emit('storage.merged', { ...merge, ...shown, ...before, relation: 'new', invocation });
    this.#stored = lww;
  }

  /** Adds the run's record. The returned function adds its events. */
  record(run: Run): () => void {
    const { durationMs = 1, isTraced = true, fails = false, attempts = 1, startMs = 0 } = run;
    const { draft, consistency = 'lww' } = run;
    this.#runs += 1;
    const id = `r${String(this.#runs).padStart(6, '0')}`;
    const firstBlock = this.#block.id;
    this.#block.addStart(id);
    this.#block.addRun({
      ...{ id, ordinal: this.#runs, firstBlock },
      startedAtMs: EPOCH_MS + (firstBlock - 1) * 1_000 + startMs,
      draft: draft === undefined ? undefined : { sent: draft, details: '{}' },
      program: programOf(run),
      trigger: run.trigger,
      waitedMs: run.waitedMs,
      ...{ consistency, status: fails ? 'failed' : 'succeeded', attempts, isTraced },
      ...{ durationUs: durationMs * 1_000, workers: ['w1'], isAccepted: false, session: '' },
      ...{ arguments: '{}', outputField: 'result', output: ['1'] },
    });
    return () => isTraced && this.#trace(id, run);
  }

  #trace(invocation: string, run: Run): void {
    const { fails, outcome = 'hit', reads = this.#stored, durationMs = 1 } = run;
    const emit = (kind: EventKind, fields: object) =>
      this.emit(kind, { invocation, ...{ attempt: 1, worker: 'w1', ...fields } });
    const status = fails ? 'failed' : 'succeeded';
    // Users' values may look like the fields that are searched for.
    const result = '{"node":"save","status":"failed","outcome":"hit"}';
    if (run.refusedAt !== undefined)
      emit('commit.refused', { key: run.refusedAt, found: {}, because: 'changed' });
    if (run.lock !== undefined)
      emit('invocation.started', {
        ...{ dag: 'shop', dagVersion: 1, consistency: 'serializable', schedule: {} },
        lock: { ...run.lock, waitedUs: 5 },
      });
    emit('function.started', { node: 'load', function: 'f', arguments: { node: 'save' } });
    for (const key of ['stock', ...(run.alsoReads ?? [])])
      emit('cache.read', {
        ...{
          node: run.reader ?? 'load',
          key,
          outcome,
          ...state(reads),
          preview: result,
          siblings: 1,
        },
        ...{ rule: 'lww/local', because: '', held: [], bytes: 1, durationUs: 1 },
      });
    emit('function.finished', { node: 'load', durationUs: 500, status: 'succeeded', result });
    emit('function.triggered', {
      from: 'load',
      to: 'save',
      bytes: 1,
      readSet: {},
      dependencies: {},
    });
    emit('function.started', { node: 'save', function: 'g' });
    for (const key of [...(run.alsoPuts ?? []), ...(run.puts ? ['stock'] : [])])
      emit('cache.write', {
        ...{
          node: run.writer ?? 'save',
          key,
          version: { lww: this.#stored + 1 },
          dependencies: {},
        },
        ...{ operation: 'put', bytes: 1 },
      });
    emit('function.finished', { node: 'save', durationUs: durationMs * 1_000, status });
    if (run.puts) this.merge(this.#stored + 1, invocation);
    if (run.repeats !== undefined) {
      emit('fetch.finished', { node: 'save', method: 'POST', url: '', bytes: 0, durationUs: 1 });
      emit('log', { level: 'warn', text: '', repeatedRequest: { host: run.repeats } });
    }
    emit('invocation.finished', { status });
  }

  /** Adds the runs, and ends the second. */
  second(runs: readonly Run[] = []): this {
    for (const run of runs) this.record(run)();
    const { id } = this.#block;
    const clocks = { epochMs: EPOCH_MS, closedMs: EPOCH_MS + id * 1_000 - 1, driftMs: 0 };
    this.store.append(this.#block.close({ ...clocks, lastOrdinal: this.#runs }));
    this.#block = new OpenBlock(id + 1);
    return this;
  }

  traffic(
    seconds = 60,
    isRepeated = true,
    graph: Parameters<typeof trafficFigures>[2] = GRAPH,
    selection: TrafficSelection = {},
  ) {
    const nowMs = EPOCH_MS + (this.#block.id - 1) * 1_000;
    const query = {
      ...selection,
      dag: 'shop',
      program: programOf({}).text,
      last: nowMs / 1_000 - 1,
      seconds,
      nowMs,
      isRepeated,
    };
    return resultOf(trafficFigures(this.store, query, graph));
  }

  overview(seconds = 60) {
    const nowMs = EPOCH_MS + (this.#block.id - 1) * 1_000;
    const [dags, functions] = [['shop', 'other', 'idle'].map(named), ['f', 'g'].map(named)];
    return resultOf(
      overviewFigures(this.store, { seconds, nowMs, dags, functions, triggers: ['door'] }),
    );
  }
}

const times = (count: number, runOf: (at: number) => Run = () => ({})) =>
  Array.from({ length: count }, (_, at) => runOf(at));

const mixed = () =>
  new History()
    .second([{ outcome: 'miss' }, { puts: true }, { dag: 'other' }])
    .second([{ outcome: 'upstream' }, { reads: 1 }, { fails: true, durationMs: 40 }]);

test('a hit has spared a trip at every level', () => {
  const history = new History().second([
    ...times(3),
    { outcome: 'miss' },
    { outcome: 'upstream' },
    { consistency: 'serializable' },
  ]);
  expect(history.traffic().spared).toEqual({ hits: 4, misses: 1, hitMs: 0.001, missMs: 0.001 });
  expect(new History().second([{ outcome: 'upstream' }]).traffic().spared).toBeUndefined();
});

test('a stale read counts only below serializable', () => {
  const readsAt = (consistency: string) =>
    new History().second([{ puts: true }, { reads: 1, consistency }]).traffic().nodes[0];
  expect(readsAt('causal')).toMatchObject({ hits: 1, stale: 1 });
  expect(readsAt('serializable')).toMatchObject({ hits: 2, stale: 0 });
});

test.each([
  ['causal', ['stock']],
  ['serializable', []],
])('the mark and the filter for stale reads agree at %s', (consistency, stale) => {
  const { store } = new History().second([{ puts: true }, { reads: 1, consistency }]).second();
  expect(marksOfRuns(store, store.runsOf(1)).at(-1)?.stale).toEqual(stale);
  expect(countRuns(store, { targets: [], stale: true }).runs).toBe(stale.length);
});

test('lock waits are counted, and the key with most refusals and waits is named', () => {
  const contentionOf = (...runs: Run[]) => new History().second(runs).traffic().contention;
  const setting = { lock: { key: 'a "b"', isOnlyRead: true } };
  expect(contentionOf({})).toBeUndefined();
  expect(contentionOf({ refusedAt: 'stock' })).toEqual({ key: 'stock', lockWaits: 0 });
  expect(contentionOf({ refusedAt: 'stock', lock: { key: 'stock' } }, setting)).toEqual({
    key: 'stock',
    lockWaits: 2,
  });
  expect(contentionOf(setting)).toEqual({ key: 'a "b"', lockWaits: 1, isOnlyRead: true });
});

test('counts the runs of one DAG by node, edge, key and second', () => {
  const traffic = mixed().traffic();
  expect(traffic).toMatchObject({ runs: 5, failed: 1, p95Ms: 40, judged: 5, untraced: 0 });
  expect(traffic.nodes).toEqual([
    {
      id: 'load',
      calls: 5,
      callsPerSecond: 1,
      errors: 0,
      p95Ms: 0.5,
      hits: 2,
      misses: 2,
      stale: 1,
    },
    { id: 'save', calls: 5, callsPerSecond: 1, errors: 1, p95Ms: 40, hits: 0, misses: 0, stale: 0 },
  ]);
  expect(traffic.edges).toEqual([{ from: 'load', to: 'save', calls: 5, callsPerSecond: 1 }]);
  expect(traffic.keys).toMatchObject([{ key: 'stock', reads: 5, updates: 1, lostUpdates: 0 }]);
  expect(traffic.series).toHaveLength(60);
  expect(traffic.series.slice(-2)).toMatchObject([
    { at: '2026-01-01T00:00:00.000Z', runs: 2, failed: 0, hits: 1, misses: 1, stale: 0 },
    { at: '2026-01-01T00:00:01.000Z', runs: 3, failed: 1, hits: 1, misses: 1, stale: 1 },
  ]);
  expect(mixed().traffic(1)).toMatchObject({ runs: 3, nodes: [{ callsPerSecond: 1 }, {}] });
});

test.each<[Partial<RunFilter>, number]>([
  [{ node: 'save' }, 5],
  [{ node: 'absent' }, 0],
  [{ node: 'save', nodeHad: 'error' }, 1],
  [{ node: 'load', nodeHad: 'error' }, 0],
  [{ node: 'load', nodeHad: 'hit' }, 2],
  [{ node: 'load', nodeHad: 'miss' }, 2],
  [{ node: 'save', nodeHad: 'miss' }, 0],
  [{ nodeHad: 'stale' }, 1],
  [{ node: 'save', nodeMinMs: 40 }, 1],
  [{ node: 'load', nodeMinMs: 40 }, 0],
])('the filter %j finds the runs that the figure counts', (filter, runs) => {
  const targets = [{ kind: 'dag' as const, ids: ['shop'] }];
  expect(countRuns(mixed().store, { targets, ...filter }, [])).toEqual({ runs, exact: true });
});

test('nested calls count at their top node, and each of two edges by itself', () => {
  const history = new History();
  history.record({});
  const emit = (kind: EventKind, fields: object) =>
    history.emit(kind, { invocation: 'r000001', ...fields });
  emit('function.started', { node: 'load', items: 3 });
  for (const [item, status] of ['succeeded', 'succeeded', 'failed'].entries()) {
    emit('function.started', { node: `load[${item}]` });
    emit('function.finished', { node: `load[${item}]`, durationUs: 1, status });
  }
  emit('function.finished', { node: 'load', durationUs: 500, status: 'failed' });
  emit('function.triggered', { from: 'load', to: 'save', taken: true, edges: [1] });
  emit('invocation.finished', { status: 'succeeded' });
  const edges = [{ from: 'load', to: 'save', branches: [0, 1] }];
  expect(history.second().traffic(60, true, { nodes: ['load'], edges })).toMatchObject({
    nodes: [{ calls: 3, errors: 1, p95Ms: 0.5 }],
    edges: [{ calls: 1, branches: [{ calls: 0 }, { calls: 1 }] }],
  });
});

test('p95 is that of all runs, not a mean of the seconds', () => {
  const history = new History()
    .second(times(97, (at) => ({ durationMs: at + 1, isTraced: false })))
    .second(times(3, () => ({ durationMs: 900, isTraced: false })));
  expect(history.traffic().p95Ms).toBe(95);
});

test('untraced runs are counted, and their nodes are unknown', () => {
  const history = new History().second([{ isTraced: false, fails: true }]);
  const traffic = history.traffic();
  expect(traffic).toMatchObject({ runs: 1, failed: 1, judged: 0, untraced: 1, keys: [] });
  expect(traffic.nodes).toEqual([{ id: 'load' }, { id: 'save' }]);
  expect(traffic.series.at(-1)?.hits).toBeUndefined();
  expect(history.second([{}]).traffic().nodes[0]).toMatchObject({ calls: 1, hits: 1 });
});

test('a run that failed before its first attempt is not taken for a call of the nodes', () => {
  const history = new History();
  history.record({ fails: true, attempts: 0 });
  const traffic = history.second([{}]).traffic();
  expect(traffic).toMatchObject({ runs: 2, failed: 1, judged: 2, nodes: [{ calls: 1 }, {}] });
});

test('a busy second is sampled, and weighs as much as its runs', () => {
  const traffic = new History()
    .second(times(1_000, (at) => ({ fails: at % 4 === 0 })))
    .second(times(10, () => ({ outcome: 'miss' })))
    .traffic(60, false);
  expect(traffic).toMatchObject({ runs: 1_010, failed: 250, judged: 210 });
  expect(traffic.nodes[0]).toMatchObject({ calls: 1_010, hits: 1_000, misses: 10, stale: 0 });
  expect(Math.abs((traffic.nodes[1]?.errors ?? 0) - 250)).toBeLessThan(75);
});

test('each cache has its own reads', () => {
  const { caches } = new History().second([{}, {}, { outcome: 'miss' }]).traffic();
  expect(caches).toEqual([{ worker: 'w1', hits: 2, misses: 1, stale: 0 }]);
});

test('the sample has the events of two runs of each of the newest seconds, and keeps to them', () => {
  const history = new History().second(times(500)).second([{ puts: true, alsoReads: ['a', 'b'] }]);
  const { sample = [] } = history.traffic();
  expect(sample.map(({ traced, runs }) => [traced, runs.length])).toEqual([
    [0, 0],
    [500, 2],
    [1, 1],
  ]);
  expect(sample[2]?.runs[0]?.events).toMatchObject([
    { kind: 'cache.read', node: 'load', worker: 'w1', key: 'stock', outcome: 'hit' },
    { kind: 'cache.read', key: 'a' },
    { kind: 'function.triggered', from: 'load', to: 'save' },
    { kind: 'cache.write', node: 'save', key: 'stock' },
    { kind: 'storage.merged', key: 'stock' },
  ]);
  expect(history.second().traffic().sample?.slice(0, 2)).toEqual(sample.slice(1));
});

test('a sampled commit is lost once a later put has buried it', () => {
  const history = new History().second([{ puts: true }]);
  const lostRuns = () =>
    history
      .traffic()
      .sample?.flatMap(({ runs }) => runs)
      .filter(({ events }) => events.some((event) => 'lost' in event))
      .map(({ invocation }) => invocation);
  expect(lostRuns()).toEqual([]);
  history.second([{ puts: true, reads: 1 }]);
  expect(lostRuns()).toEqual(['r000001']);
});

test('sampling invents no lost update', () => {
  const traffic = new History().second(times(400, () => ({ puts: true }))).traffic(60, false);
  expect(traffic.judged).toBe(200);
  expect(traffic.keys).toEqual([
    { key: 'stock', reads: 400, readsPerSecond: 80, updates: 400, lostUpdates: 0 },
  ]);
});

test('lost updates count for their key, and for the node whose put buried them', () => {
  const history = new History().second([{ puts: true }, { puts: true }]);
  expect(history.traffic().keys).toMatchObject([{ updates: 2, lostUpdates: 0 }]);
  const { keys, nodes } = history
    .second()
    .second([{ puts: true, reads: 1 }])
    .traffic();
  expect(keys).toMatchObject([{ updates: 3, lostUpdates: 2, lostUpdateRun: 'r000003' }]);
  expect(nodes.map((node) => node.lostUpdates)).toEqual([
    undefined,
    [{ key: 'stock', updates: 2 }],
  ]);
});

test.each([
  ['an item reads and puts', 'save[1]', 'save[1]', 1],
  ['an item puts what a node upstream read', 'load', 'save[1]', 1],
  ['a node puts what an item upstream read', 'load[0]', 'save', 1],
  ['a callee puts what its caller read', 'save', 'save/take[0]', 1],
  ['an item puts what only another item read', 'save[0]', 'save[1]', undefined],
])('the loss at the top node, when %s', (_, reader, writer, updates) => {
  const run = { puts: true, reads: 1, reader, writer };
  const { nodes } = new History().second([run, run]).traffic();
  expect(nodes[1]?.lostUpdates).toEqual(updates && [{ key: 'stock', updates }]);
});

test("a sampled run has each node's writes of ten keys, and always that of a lost update", () => {
  const alsoPuts = Array.from({ length: 30 }, (_, at) => `k${at >> 1}`);
  const run = { puts: true, reads: 1, alsoPuts };
  const { events = [] } = new History().second([run, run]).traffic().sample?.at(-1)?.runs[0] ?? {};
  expect(events.flatMap((event) => (event.kind === 'cache.write' ? event.key : []))).toEqual([
    ...[...new Set(alsoPuts)].slice(0, 10),
    'stock',
  ]);
  expect(events.at(-1)).toMatchObject({ kind: 'storage.merged', key: 'stock', lost: true });
});

test('each of hundreds of failures is named, so that all can count as settled', () => {
  const history = new History().second(times(450, () => ({ fails: true, isTraced: false })));
  expect(history.traffic().failedRuns).toHaveLength(450);
  expect(history.overview().dags[0]).toHaveProperty('failedRuns.length', 450);
});

test('p95 and the filter of its link leave out the time in waits', () => {
  const history = new History().second([
    { durationMs: 90_005, waitedMs: 90_000 },
    { durationMs: 40 },
  ]);
  expect(history.traffic().p95Ms).toBe(40);
  expect(countRuns(history.store, { targets: [], minWorkMs: 36 }).runs).toBe(1);
  expect(countRuns(history.store, { targets: [], minMs: 36 }).runs).toBe(2);
});

test('the newest seconds are judged even when the time for a viewer is up', () => {
  const history = new History().second([{ puts: true }]);
  history.traffic();
  for (const reads of [2, 3, 4]) history.second([{ puts: true, reads }]);
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 251));
  onTestFinished(() => clock.mockRestore());
  const { judged, keys } = history.traffic();
  expect(judged).toBe(4);
  expect(keys).toEqual([
    { key: 'stock', reads: 4, readsPerSecond: 0.8, updates: 4, lostUpdates: 0 },
  ]);
});

test('a draft and the newest version are counted apart, with their levels and restarts', () => {
  const history = new History().second([
    { puts: true, version: 2 },
    { puts: true, version: 2, reads: 1 },
    { puts: true, consistency: 'causal' },
    { puts: true, draft: '{"a":1}', attempts: 1, consistency: 'serializable' },
    { draft: '{"a":1}', attempts: 2, consistency: 'serializable' },
    { puts: true, draft: '{"b":1}' },
  ]);
  const of = (selection: TrafficSelection) => history.traffic(60, true, GRAPH, selection);
  expect(of({})).toMatchObject({
    ...{ runs: 3, outdated: 2, restarted: 0, keys: [{ updates: 3, lostUpdates: 1 }] },
    levels: [
      { consistency: 'lww', runs: 2 },
      { consistency: 'causal', runs: 1 },
    ],
  });
  expect(of({ newest: true })).toMatchObject({ runs: 1, keys: [{ updates: 1, lostUpdates: 0 }] });
  expect(of({ draft: draftIdOf({ a: 1 }) })).toMatchObject({
    ...{ runs: 2, restarted: 1, keys: [{ updates: 1, lostUpdates: 0 }] },
    levels: [{ consistency: 'serializable', runs: 2 }],
  });
});

test('updates overlap only if a run began before the one before it had ended', () => {
  const overlapping = (...starts: number[]) =>
    new History()
      .second(starts.map((startMs) => ({ puts: true, startMs, durationMs: 10.5 })))
      .traffic().keys[0]?.overlapping;
  expect(overlapping(0, 10, 20)).toBeUndefined();
  expect(overlapping(0, 5, 20, 21)).toBe(2);
});

test('each place holds the newest of the writes that it covers, or else a state', () => {
  const { store } = new History().second(times(7, () => ({ puts: true })));
  const held = (stored: number, ...cached: number[]) => {
    const caches = cached.map((lww, at) => ({ ...state(lww), worker: `w${at + 1}` }));
    const { versions } = newestWritesOf(store, [
      { key: 'stock', store: state(stored), caches },
    ])[0]!;
    return versions.map(({ version, write, stored: isStored, caches: workers }) =>
      [version['lww'], write ? 'write' : 'state', ...(isStored ? ['store'] : []), ...workers].join(
        ' ',
      ),
    );
  };
  expect(held(7, 7, 2)).toEqual([
    '2 write w2',
    '4 write',
    '5 write',
    '6 write',
    '7 write store w1',
  ]);
  // The caches are asked after the store, which by then has what they have.
  expect(held(3, 4)).toEqual(['1 write', '2 write', '3 write', '4 write store w1']);
  expect(held(99, 99, 98)).toEqual(['99 state store w1', '98 state w2']);
});

test('with lastTraffic the window stops at the last run, and loses none of its runs on the way', () => {
  const history = new History().second([{ puts: true }, { puts: true, reads: 1 }]);
  for (let second = 1; second < 10; second += 1) history.second([{ puts: true }]);
  const last = () => history.traffic(10, true, GRAPH, { lastTraffic: true });
  const counted = { seconds: 10, runs: 11, keys: [{ updates: 11, lostUpdates: 1 }] };
  expect(last()).not.toHaveProperty('stoppedAt');
  for (let second = 0; second < 30; second += 1) {
    history.second([{ dag: 'other' }, { draft: '{}' }]);
    expect(last()).toMatchObject(counted);
  }
  expect(last().stoppedAt).toBe(new Date(EPOCH_MS + 9_000).toISOString());
  expect(last().sample?.flatMap(({ runs }) => runs)).toEqual([]);
  expect(history.traffic(10).runs).toBe(0);
  history.second([{}]);
  expect(last().runs).toBe(1);
  expect(last()).not.toHaveProperty('stoppedAt');
});

test('the versions of a key that has lost an update have the two writes of that race, however old', () => {
  const history = new History().second([{ puts: true }, { puts: true, reads: 1 }]);
  for (let second = 0; second < 10; second += 1) history.second(times(10, () => ({ puts: true })));
  const { lostUpdateRun } = history.traffic().keys[0] ?? {};
  const places = { key: 'stock', store: state(103), caches: [], lostUpdateRun };
  const { versions } = newestWritesOf(history.store, [places])[0]!;
  expect(versions.map(({ version, write }) => [version['lww'], write?.lost])).toEqual([
    [2, true],
    ...[3, 100, 101, 102, 103].map((lww) => [lww, undefined]),
  ]);
});

test('a second is provisional until late events have had their time, and is then not read again', () => {
  const history = new History();
  const addEvents = history.record({});
  expect(history.second([{}]).traffic()).toMatchObject({ runs: 2, judged: 1 });
  addEvents();
  const merge = { storage: 's1', key: 'stock', incoming: {}, after: { lww: 2 }, relation: 'new' };
  expect(history.second().traffic().series.at(-2)).toMatchObject({ hits: 2, provisional: true });
  history.emit('storage.merged', { ...merge, invocation: undefined }, 0);
  const settled = history.second().traffic().series.at(-3);
  expect(settled).toEqual({ ...settled, hits: 1, stale: 1, provisional: undefined });
  history.store.opened.length = 0;
  expect(history.second().traffic()).toMatchObject({ runs: 2, judged: 2 });
  expect(history.store.opened).toEqual([]);
});

test("a draft's figures list an updated key even if ten others are read more", () => {
  const alsoReads = Array.from({ length: 20 }, (_, at) => `price${at % 10}`);
  const run = { puts: true, alsoReads };
  const history = new History().second([run, { ...run, draft: '{}' }]);
  expect(history.traffic().keys).toHaveLength(10);
  const { keys } = history.traffic(60, true, GRAPH, { draft: draftIdOf('{}') });
  expect(keys.slice(10)).toMatchObject([{ key: 'stock', reads: 1, updates: 1 }]);
});

test('a cached state is as far behind as there are stored states after it', () => {
  const { store } = new History().second(times(4, () => ({ puts: true })));
  const query = { key: 'stock', stored: 'e4', cached: ['e2', 'e5', 'unknown'] };
  expect(Object.fromEntries(findCachedStates(store, query, EPOCH_MS + 1_000))).toEqual({
    e2: { preview: '2', behind: 2 },
    e5: { preview: '5', behind: undefined },
  });
});

test('the overview has a row for each DAG, function and trigger, however often it is asked', () => {
  const history = mixed().second([
    { trigger: 'door', fails: true },
    { kind: 'function', dag: 'g', trigger: 'door' },
  ]);
  const { dags, functions, triggers } = history.overview();
  expect(dags).toMatchObject([
    { name: 'shop', runs: 6, failed: 2, p95Ms: 40, hits: 3, misses: 2, stale: 1, judged: 6 },
    { name: 'other', runs: 1, failed: 0 },
    { name: 'idle', runs: 0, series: [] },
  ]);
  expect(dags[0]?.series.slice(-2)).toEqual([
    { runs: 5, failed: 1 },
    { runs: 1, failed: 1 },
  ]);
  expect(functions).toMatchObject([
    // Seven calls are in DAGs, and one is in the run of `g`.
    { name: 'f', runs: 0, calls: 8, errors: 0 },
    { name: 'g', runs: 1, calls: 8, errors: 2 },
  ]);
  expect(triggers).toMatchObject([{ name: 'door', runs: 2, failed: 1 }]);
  for (let second = 0; second < 6; second += 1) history.second().overview();
  expect(history.overview().dags[0]).toMatchObject({ runs: 6, failed: 2, hits: 3, judged: 6 });
  history.store.opened.length = 0;
  history.overview();
  expect(history.store.opened.filter((block) => block === 3)).toEqual([]);
  expect(history.overview(3).dags[0]?.runs).toBe(0);
});

test('the overview judges a quiet DAG beside a busy one, and knows nothing of untraced runs', () => {
  const history = new History().second([
    ...times(400),
    { dag: 'other', outcome: 'miss' },
    { dag: 'idle', isTraced: false },
  ]);
  const { dags, functions } = history.overview();
  expect(dags).toMatchObject([
    { runs: 400, judged: 67, hits: 400 },
    { runs: 1, judged: 1, misses: 1 },
    { runs: 1, judged: 0, untraced: 1 },
  ]);
  expect(dags[2]).not.toHaveProperty('hits');
  expect(functions[0]).toMatchObject({ calls: 401, estimated: true });
});

test('a repeated request marks its run, which the filter finds and the figures count', () => {
  const history = new History().second([{}, { repeats: 'pay' }, { dag: 'other', repeats: 'mail' }]);
  const { store } = history.second();
  expect(history.traffic().repeatedRequests).toBe(1);
  expect(history.overview().dags[0]?.repeatedRequests).toBe(1);
  expect(countRuns(store, { targets: [], 'repeated-request': true })).toMatchObject({ runs: 2 });
  expect(marksOfRuns(store, store.runsOf(1)).map((mark) => mark['repeated-request'])).toEqual([
    undefined,
    [{ host: 'pay' }],
    [{ host: 'mail' }],
  ]);
});
