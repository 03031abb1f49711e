/** The `join` of a key's traffic, on a history that is filled directly. */
import { encodedEntry, joinVersions, type VersionVector } from '@stormglass/contract';
import { makeProgram } from '@stormglass/control';
import { expect, test } from 'vitest';
import { BlockStore } from '../store/block-store.ts';
import { OpenBlock } from '../store/block.ts';
import { Database } from '../store/database.ts';
import { newestWritesOf } from './newest-writes.ts';

const KEY = 'stock';
const EPOCH_MS = Date.UTC(2026, 0, 1);
const PROGRAM = makeProgram('dag', { id: 'shop', name: 'shop', version: 1 }, []);

interface Put {
  /** The id of its run, and the name of its worker. */
  readonly id: string;
  /** The earlier puts that its get met as siblings. */
  readonly reads?: readonly string[];
  readonly second?: number;
  /** How many of the siblings its event lists. */
  readonly listed?: number;
}

/** Each put is a run of its own, which gets the key, puts it and commits. */
function joinAfter(...puts: readonly Put[]) {
  const block = new OpenBlock(1);
  const versions = new Map<string, VersionVector>();
  let stored: VersionVector = {};
  let seq = 0;
  for (const [index, { id, reads = [], second = 0, listed }] of puts.entries()) {
    const emit = (kind: 'cache.read' | 'cache.write' | 'storage.merged', fields: object) => {
      seq += 1;
      const text = JSON.stringify({ kind, invocation: id, key: KEY, ...fields });
      block.addEvent(seq, encodedEntry({ at: second * 1e6 + seq, kind, invocation: id, text }, id));
    };
    const values = reads.map((writer, timestamp) => ({
      ...{ writer, timestamp, bytes: 1, preview: `"${writer}"` },
      version: versions.get(writer) ?? {},
    }));
    const read = values.map(({ version }) => version).reduce(joinVersions, {});
    const version = { ...read, [id]: 1 };
    versions.set(id, version);
    block.addStart(id);
    const call = { node: 'sell', worker: id, attempt: 1, bytes: 1 };
    emit('cache.read', {
      ...{ ...call, version: read, siblings: values.length, outcome: 'hit', durationUs: 1 },
      ...{ rule: 'causal/admit', because: '', held: [] },
      values: values.length > 1 ? values.slice(0, listed) : undefined,
    });
    emit('cache.write', {
      ...call,
      version,
      operation: 'put',
      preview: `"${id}"`,
      dependencies: {},
    });
    const before = stored;
    stored = joinVersions(before, version);
    emit('storage.merged', {
      ...{ storage: 's1', before, incoming: version, after: stored, relation: 'concurrent' },
      ...{ etag: `e${index + 1}`, replaces: `e${index}`, incomingEtag: id, siblings: 1 },
    });
    block.addRun({
      ...{ id, ordinal: index + 1, firstBlock: 1, startedAtMs: EPOCH_MS, program: PROGRAM },
      ...{ consistency: 'causal', status: 'succeeded', attempts: 1, isTraced: true },
      ...{ durationUs: 1, workers: [id], isAccepted: false, session: '' },
      ...{ arguments: '{}', outputField: 'result', output: ['1'] },
    });
  }
  const store = new BlockStore(new Database(':memory:', 2 ** 30));
  const clocks = { epochMs: EPOCH_MS, closedMs: EPOCH_MS + 60_000, driftMs: 0 };
  store.append(block.close({ ...clocks, lastOrdinal: puts.length }));
  return newestWritesOf(store, [{ key: KEY, caches: [] }])[0]?.join;
}

/** `a` and `b` race, and `c` reads both. */
const PAIR: readonly Put[] = [
  { id: 'base' },
  { id: 'a', reads: ['base'] },
  { id: 'b', reads: ['base'] },
  { id: 'c', reads: ['a', 'b'] },
];

/** `d`, `e` and `f` race, and `g` reads all three. */
const triple = (last: Partial<Put>): readonly Put[] => [
  ...['d', 'e', 'f'].map((id) => ({ id, reads: ['c'] })),
  { id: 'g', reads: ['d', 'e', 'f'], ...last },
];

test('a key has no join until a put has read several siblings', () => {
  expect(joinAfter()).toBeUndefined();
  expect(joinAfter(...PAIR.slice(0, 3))).toBeUndefined();
});

test('a join has the siblings with their runs, the version that was read, and the put', () => {
  const join = joinAfter(...PAIR);
  expect(join).toMatchObject({
    values: [
      { version: { base: 1, a: 1 }, preview: '"a"', invocation: 'a' },
      { version: { base: 1, b: 1 }, preview: '"b"', invocation: 'b' },
    ],
    put: { version: { base: 1, a: 1, b: 1, c: 1 }, preview: '"c"', invocation: 'c', worker: 'c' },
  });
  expect(join?.version).toEqual({ base: 1, a: 1, b: 1 });
  // A get returns the first sibling, so the put has replaced the second without its value.
  expect(join?.values.map(({ lost }) => lost)).toEqual([undefined, true]);
});

test('the newest put that read two siblings is chosen', () => {
  const later = [...triple({}).slice(0, 2), { id: 'g', reads: ['d', 'e'] }];
  expect(joinAfter(...PAIR, ...later)?.put.invocation).toBe('g');
});

test('a put that read two siblings is preferred to a newer one for five seconds', () => {
  expect(joinAfter(...PAIR, ...triple({ second: 4 }))?.put.invocation).toBe('c');
  const newer = joinAfter(...PAIR, ...triple({ second: 6 }));
  expect(newer?.values.map(({ invocation }) => invocation)).toEqual(['d', 'e', 'f']);
});

test('a read whose event lists only some of its siblings is skipped', () => {
  expect(joinAfter(...PAIR, ...triple({ second: 6, listed: 2 }))?.put.invocation).toBe('c');
});
