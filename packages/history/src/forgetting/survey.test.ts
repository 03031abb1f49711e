import { crc32 } from 'node:zlib';
import { logEntry } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { BlockStore } from '../store/block-store.ts';
import { OpenBlock } from '../store/block.ts';
import { closeRuns, eventPacker } from '../store/closed-parts.ts';
import { Database } from '../store/database.ts';
import { addPastValues } from '../store/past-values.ts';
import { fillHistory, type PlannedRun } from '../testkit/test-history.ts';
import { erase } from './erase.ts';
import { survey } from './survey.ts';

test('a count is found by a replaced value that no preview has, also in a deleted index', () => {
  const store = new BlockStore(new Database(':memory:', 2 ** 24));
  const block = new OpenBlock(1);
  const count = {
    kind: 'keys.queried',
    attempt: 1,
    node: 'n',
    count: 0,
    keys: [],
    durationUs: 1,
  } as const;
  const index = { index: 'by-mail', indexed: { prefix: 'user:', fields: ['mail'] } };
  for (const [at, mail] of ['ann', 'bob'].entries()) {
    const event = { ...count, ...index, worker: 'w1', invocation: mail, where: { mail } };
    block.addEvent(at + 1, logEntry(at, event));
  }
  store.append(block.close({ epochMs: 0, closedMs: 1, driftMs: 0, lastOrdinal: 0 }));
  const past = ['ann', 'bob'].map((mail) => {
    const key = `user:${mail}`;
    return { key, etag: 'e', text: JSON.stringify({ key, siblings: [{ value: { mail } }] }) };
  });
  addPastValues(store.database, past);
  const steps = survey(store, {
    keys: ['user:ann'],
    prefixes: [],
    runs: [],
    rows: [],
    unrecorded: [],
    deletedAtMs: 2,
  });
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  expect(step.value.touchers).toEqual(['ann']);
});

function finish<T>(steps: Generator<undefined, T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

const idOf = (at: number): string => `r${String(at).padStart(9, '0')}`;
const LINKED = 12;

/** Ann's run and eleven that are linked to it, each in a block of its own, among unrelated runs. */
function historyWith(count: number) {
  const at = (index: number): number => (index * count) / 20 + 5;
  const id = (index: number): string => idOf(at(index));
  const linked: readonly Partial<PlannedRun['record']>[] = [
    {},
    { startedBy: id(0) },
    { startedBy: id(1), status: 'failed' },
    // Ann's.
    { related: { retryOf: id(2) } },
    { startedBy: id(3), status: 'failed' },
    { trigger: 'on-failure', arguments: JSON.stringify({ failure: { invocation: id(4) } }) },
    { startedBy: id(5) },
    { trigger: 'on-change', arguments: JSON.stringify({ change: { key: 'ann', cause: 'put' } }) },
    { startedBy: id(7) },
    { startedBy: 'running' },
    { related: { handles: id(9) } },
    { related: { firstRun: id(0) } },
  ];
  // The unrelated runs fail, start each other and are untraced, too.
  const runs = Array.from({ length: count }, (_, index): PlannedRun => ({
    ...{ dag: 'd', arguments: index, reads: [`other:${index}`] },
    record: [{ status: 'failed' }, { startedBy: idOf(index - 1) }, { isTraced: false }][index % 10],
  }));
  for (const [index, record] of linked.entries())
    runs[at(index)] = { dag: 'd', arguments: 0, reads: index === 3 ? ['ann'] : [], record };
  const unrecorded = [{ id: 'running', family: [], parent: id(3) }];
  const query = {
    keys: ['ann'],
    prefixes: [],
    runs: [],
    rows: [],
    deletedAtMs: Infinity,
    unrecorded,
  };
  return { store: fillHistory(runs, 10)(), query, ids: linked.map((_, index) => id(index)) };
}

test('forgetting a key costs about the same behind ten times the unrelated runs', () => {
  const [few, many] = [400, 4_000].map((count) => {
    const { store, query, ids } = historyWith(count);
    const { touchers, links, areAllUntracedCounted } = finish(survey(store, query));
    expect([touchers, areAllUntracedCounted]).toEqual([[ids[3]], false]);
    // The first run is only named by others, so the forgetter looks it up.
    expect(links.map(({ id }) => id)).toEqual(expect.arrayContaining(ids.slice(1)));
    finish(erase(store, { ...query, runs: ids }));
    const { work } = store;
    expect([store.findAll(ids), store.status().runs]).toEqual([[], count - LINKED]);
    expect(finish(survey(store, query)).touchers).toEqual([]);
    return work;
  });
  expect(many).toBeLessThan(2 * few);
});

test('blocks without the terms for links are read, and give the same runs', () => {
  const { store, query, ids } = historyWith(400);
  const kept = ['read "ann"', ...ids].map((term) => crc32(term)).join();
  store.database.statement(`DELETE FROM terms WHERE hash NOT IN (${kept})`).run();
  const { links, untraced, areAllUntracedCounted } = finish(survey(store, query));
  expect(links.map(({ id }) => id)).toEqual(expect.arrayContaining(ids.slice(1)));
  expect([untraced, areAllUntracedCounted]).toEqual([40, true]);
});

test.each([
  ['no part', 0, 0, true],
  ['its runs', 1, 0, false],
  ['its events', 0, 4, false],
])(
  'a block knows whether a machine has left the terms out of %s',
  (_what, terms, bytes, hasNames) => {
    const runs = closeRuns(historyWith(400).store.allRunsOf(1));
    const hashes = eventPacker.termsOf([]).subarray(bytes);
    const block = new OpenBlock(1);
    block.addClosedRuns({ ...runs, terms: runs.terms.slice(terms) }, () => 1);
    const closed = { bytes: new Uint8Array(), terms: hashes, periods: [] };
    block.addClosedEvents(1, {
      batches: [{ machine: 'm2', incarnation: 1, closed }],
      count: 1,
      length: 1,
    });
    expect(block.close({}).hasNames).toBe(hasNames);
  },
);
