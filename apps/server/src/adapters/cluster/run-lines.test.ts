// A run line reads everywhere as if each event were an entry of its own. So do packed reads in the history.
import {
  type EmittedEvent,
  encodedEntry,
  type EventOfRun,
  type LogEntry,
  type PlainHits,
  readsOfHits,
  RUN_LINE,
  RunLineWriter,
  textOfRunLine,
} from '@stormglass/contract';
import { EventLog } from '@stormglass/control';
import {
  BlockStore,
  Database,
  eventsOfKey,
  eventsOfRunsIn,
  eventsWith,
  OpenBlock,
  SIBLINGS_FIELD,
  type StoredEvent,
} from '@stormglass/history/testkit';
import { describe, expect, test } from 'vitest';
import { eventBytesOf } from './event-bytes.ts';
import { Masking } from '@stormglass/outbound';

const KEYS = ['plain', 'a\tb\n"key":"c', 'absent', 'Ωmega'];
const TOKEN = 'a-token-of-the-caller';

const hitsOf = (invocation: string): PlainHits => ({
  shared: {
    ...{ space: 'ann', kind: 'cache.read', invocation, attempt: 1, node: 'n', worker: 'w1' },
    ...{ executor: 'w1/e1', outcome: 'hit', together: 1, from: 'w1', durationUs: 3 },
  },
  hits: [
    { version: { a: 1 }, siblings: 1, bytes: 23, etag: 'e1', preview: `"${TOKEN}"` },
    { version: { a: 1, b: 1 }, siblings: 2, bytes: 2, etag: 'e2', values: [] },
    { version: {}, siblings: 0, bytes: 0 },
    { version: { key: 2 }, siblings: 1, bytes: 3, lattice: 'set' as const, preview: '["\\t"]' },
  ].map((summary, index) => ({
    key: KEYS[index]!,
    rule: 'causal/local-covers',
    required: index === 0 ? { a: 1 } : undefined,
    summary,
  })),
});

const RUNS = ['i1', 'i2', 'i3'];

function entryOf(event: EmittedEvent & EventOfRun, at = 5, text = JSON.stringify(event)): LogEntry {
  const { kind, invocation, outcome } = event;
  return encodedEntry({ at, kind, invocation, outcome, text }, 'w1');
}

/** The hits of one get in one line, as some stored blocks have them. */
function packedReadsOf({ shared, hits }: PlainHits): LogEntry {
  const rests = hits.map(({ key, rule, required, summary }) =>
    JSON.stringify({ key, rule, required, ...summary, found: summary.version }).slice(1),
  );
  const text = [`${JSON.stringify(shared).slice(0, -1)},`, ...rests].join('\t');
  return entryOf(readsOfHits({ shared, hits })[0]!, 5, text);
}

/** The events before and after the hits of a run. */
function aroundHits(invocation: string) {
  const of = { invocation, attempt: 1, node: 'n', worker: 'w1', executor: 'w1/e1' };
  const [space, version] = ['ann', { a: 2 }];
  const miss = { key: 'far', outcome: 'miss', version, siblings: 1, rule: 'lww/local' } as const;
  const write = { key: 'written', version, dependencies: {}, operation: 'put', bytes: 1 } as const;
  const end = { function: 'f', durationUs: 4, status: 'failed', dropped: true } as const;
  return [
    { space, kind: 'function.started', ...of, function: 'f', arguments: { key: `"${TOKEN}"` } },
    { space, kind: 'cache.read', ...of, ...miss, bytes: 1, durationUs: 1 },
    { space, kind: 'cache.write', ...of, ...write },
    { space, kind: 'function.finished', ...of, ...end },
  ] as const satisfies EmittedEvent[];
}

function runLineOf(invocation: string): LogEntry {
  const [started, ...later] = aroundHits(invocation);
  const line = new RunLineWriter(3, started);
  line.add(3, started);
  line.addHits(5, hitsOf(invocation));
  for (const event of later) line.add(8, event);
  return encodedEntry({ at: 3, kind: RUN_LINE, invocation, text: textOfRunLine(line) }, 'w1');
}

const singleHitsOf = (id: string) => readsOfHits(hitsOf(id)).map((read) => entryOf(read));

const joined = RUNS.map(runLineOf);
const single = RUNS.flatMap((id) => {
  const [started, ...later] = aroundHits(id);
  return [entryOf(started, 3), ...singleHitsOf(id), ...later.map((one) => entryOf(one, 8))];
});

function logged(entries: readonly LogEntry[], capacity = 100) {
  const evicted: unknown[] = [];
  const log = new EventLog(eventBytesOf, capacity, {
    evicting: (seq, head) => evicted.push([seq, head]),
  });
  for (const entry of entries) log.append(entry);
  const seqs = Array.from({ length: log.newest - log.oldest + 1 }, (_, at) => log.oldest + at);
  return { evicted, kept: seqs.map((seq) => [log.head(seq), JSON.parse(log.text(seq)!)]) };
}

/** @param gap the number of events that each entry stands for beyond its `count` */
function storeOf(entries: readonly LogEntry[], gap: number): BlockStore {
  const store = new BlockStore(new Database(':memory:', 2 ** 24));
  let block = new OpenBlock(1);
  let seq = 0;
  // The first block has met all versions already, and the second must not rely on that.
  for (const next of [2, 3]) {
    for (const entry of entries) {
      block.addEvent(seq + entry.count, entry);
      seq += entry.count + gap;
    }
    store.append(block.close({ epochMs: 0, closedMs: next, driftMs: 0, lastOrdinal: 0 }));
    block = new OpenBlock(next);
  }
  return store;
}

function searched(entries: readonly LogEntry[], gap = 0) {
  const store = storeOf(entries, gap);
  const parts = [' i2 {', ' cache.read ', SIBLINGS_FIELD, '"dropped":true', '"operation":"put"'];
  const found: Iterable<StoredEvent>[] = [
    ...[...KEYS, 'far'].map((key) => eventsOfKey(store, 'read', key, { first: 2, last: 2 })),
    eventsOfKey(store, 'change', 'written', { first: 2, last: 2 }),
    ...parts.map((part) => eventsWith(store, 2, part)),
    eventsOfRunsIn(store, 2, new Set(['i3']), new Set(['cache.read'])),
  ];
  return found.map((events) => Array.from(events, ({ record, timeUs }) => [timeUs, record()]));
}

describe('run lines', () => {
  test.each([1, 3, 6, 100])('a log of %i events has each event, and evicts each', (capacity) => {
    expect(logged(joined, capacity)).toEqual(logged(single, capacity));
    expect(logged(joined, capacity).kept.at(-1)).toMatchObject([
      { kind: 'function.finished' },
      { seq: single.length, kind: 'function.finished' },
    ]);
  });

  test.each([false, true])('a credential is masked in each event; bodies too: %s', (bodies) => {
    const secrets = { opened: () => [], isCurrent: true } as never;
    const masking = new Masking(secrets, () => 0);
    masking.beginRun('i2', { credentials: [TOKEN], bodies });
    const masked = joined.map(masking.inEvent);
    expect(masked[1]).toMatchObject({ space: 'ann', count: single.length / RUNS.length });
    expect(masked[1]!.rawText()).not.toContain(TOKEN);
    expect(logged(masked)).toEqual(logged(single.map(masking.inEvent)));
    expect(searched(masked)).toEqual(searched(single.map(masking.inEvent)));
  });

  test('the history finds each event, as it does in a block with a line for each', () => {
    expect(searched(joined)).toEqual(searched(single));
    expect(searched(joined).map(({ length }) => length)).toEqual([
      3, 3, 3, 3, 3, 3, 8, 15, 3, 3, 3, 5,
    ]);
  });
});

test('the history finds each of the packed reads in a stored block', () => {
  const found = searched(
    RUNS.map((id) => packedReadsOf(hitsOf(id))),
    KEYS.length - 1,
  );
  expect(found).toEqual(searched(RUNS.flatMap(singleHitsOf)));
  expect(found.map(({ length }) => length)).toEqual([3, 3, 3, 3, 0, 0, 4, 12, 3, 0, 0, 4]);
});
