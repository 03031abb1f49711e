// The hits of one get are one entry, and read everywhere as if each were an entry of its own.
import {
  encodedEntry,
  type LogEntry,
  type PlainHits,
  readsOfHits,
  textOfHits,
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
import { Masking } from '@stormglass/outbound';
import { expect, test } from 'vitest';
import { eventBytesOf } from './event-bytes.ts';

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

const entryOf = (invocation: string, text: string): LogEntry =>
  encodedEntry({ at: 5, kind: 'cache.read', invocation, outcome: 'hit', text }, 'w1');
const RUNS = ['i1', 'i2', 'i3'];
const packed = RUNS.map((id) => entryOf(id, textOfHits(hitsOf(id))));
const single = RUNS.flatMap((id) =>
  readsOfHits(hitsOf(id)).map((read) => entryOf(id, JSON.stringify(read))),
);

function logged(entries: readonly LogEntry[], capacity = 100) {
  const evicted: unknown[] = [];
  const log = new EventLog(eventBytesOf, capacity, {
    evicting: (seq, head) => evicted.push([seq, head]),
  });
  for (const entry of entries) log.append(entry);
  const seqs = Array.from({ length: log.newest - log.oldest + 1 }, (_, at) => log.oldest + at);
  return { evicted, kept: seqs.map((seq) => [log.head(seq), JSON.parse(log.text(seq)!)]) };
}

test.each([1, 3, 6, 100])('a log of %i events has each read, and evicts each', (capacity) => {
  expect(logged(packed, capacity)).toEqual(logged(single, capacity));
  expect(logged(packed, capacity).kept.at(-1)).toMatchObject([
    { read: { worker: 'w1', outcome: 'hit' } },
    { seq: 12, key: 'Ωmega', found: { key: 2 }, because: expect.stringContaining('Ωmega') },
  ]);
});

test('a credential is masked in each read', () => {
  const secrets = { opened: () => [], isCurrent: true } as never;
  const masking = new Masking(secrets, () => 0);
  masking.beginRun('i2', { credentials: [TOKEN], bodies: false });
  const masked = packed.map(masking.inEvent);
  expect(masked[1]).toMatchObject({ space: 'ann', count: KEYS.length });
  expect(masked[1]!.rawText()).not.toContain(TOKEN);
  expect(logged(masked)).toEqual(logged(single.map(masking.inEvent)));
  expect(searched(masked)).toEqual(searched(single.map(masking.inEvent)));
});

function searched(entries: readonly LogEntry[]) {
  const log = new EventLog(eventBytesOf, 100);
  const block = new OpenBlock(1);
  log.onAppend((entry) => block.addEvent(log.newest, entry));
  for (const entry of entries) log.append(entry);
  const store = new BlockStore(new Database(':memory:', 2 ** 24));
  store.append(block.close({ epochMs: 0, closedMs: 1, driftMs: 0, lastOrdinal: 0 }));
  const found: Iterable<StoredEvent>[] = [
    ...KEYS.map((key) => eventsOfKey(store, 'read', key, { last: 1 })),
    ...[' i2 {', ' cache.read ', SIBLINGS_FIELD].map((part) => eventsWith(store, 1, part)),
    eventsOfRunsIn(store, 1, new Set(['i3']), new Set(['cache.read'])),
  ];
  return found.map((events) => Array.from(events, ({ record }) => record()));
}

test('the history finds each read, as it does in a block with a line for each', () => {
  expect(searched(packed)).toEqual(searched(single));
  expect(searched(packed).map(({ length }) => length)).toEqual([3, 3, 3, 3, 4, 12, 3, 4]);
});
