// Replaying the journal into a store on which a release without a journal has run since.
import { EMPTY_CLOCK, NO_DEPENDENCIES } from '@stormglass/core';
import { expect, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import { encodeJournalRecord, journalKeyOf } from '../records/journal-record.ts';
import { startEntry } from '../records/last-start.ts';
import { outdatedChanges } from './outdated-changes.ts';
import { replayJournal } from './replay-journal.ts';

const codec = plainDataCodec((value) => value);
const START = 4;

/** A record whose version is its timestamp. */
const record = (timestamp: number, start = START) => {
  const write = { writer: 'w', timestamp, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };
  return codec.encode({ kind: 'register', writes: [{ ...write, value: '1' }], start });
};
const [earlier, journaled, later] = [record(1), record(2), record(3, START + 1)];

type Records = Record<string, Uint8Array | undefined>;

async function replayed(journal: Records, stored: Records, start = START + 1): Promise<Records> {
  const [first, second] = [memoryStore(), memoryStore()];
  const changes = Object.entries(journal).map(([key, bytes]) => ['s2', key, bytes] as const);
  await first.save([{ key: journalKeyOf(1), bytes: encodeJournalRecord(changes) }]);
  const entries = Object.entries(stored).map(([key, bytes]) => ({ key, bytes: bytes! }));
  await second.save([...entries, startEntry(start)]);
  await replayJournal(
    new Map(Object.entries({ s1: first, s2: second })),
    () => expect.unreachable('nothing is damaged'),
    (backlogs) => outdatedChanges(backlogs, plainDataCodec),
  );
  const found = await second.scan({ prefix: '', limit: 100 });
  return Object.fromEntries(
    found.flatMap(({ key, bytes }) => (key === '!start' ? [] : [[key, bytes]])),
  );
}

test('[STO49] keys that nobody has written since are completed', async () => {
  const journal = { 'user/a': journaled, 'user/new': journaled, '!layer/0/user/a': journaled };
  const deletion = { 'user/b': undefined, '!deleted/user/b': journaled };
  expect(
    await replayed({ ...journal, ...deletion }, { 'user/a': earlier, 'user/b': earlier }),
  ).toEqual({
    ...journal,
    '!deleted/user/b': journaled,
  });
});

test.for<[string, Records, Records, number?]>([
  ['a put', { 'user/k': journaled }, { 'user/k': later }],
  ['a delete', { 'user/k': journaled }, { '!deleted/user/k': later }],
  ['a delete whose tombstone is gone', { 'user/k': journaled }, {}, START + 2],
  [
    'a put after a delete',
    { 'user/k': undefined, '!deleted/user/k': journaled },
    { 'user/k': later },
  ],
  ['a commit that the start has finished', { 'user/k': journaled }, { 'user/k': record(3) }],
  ['a function', { 'functions/f': journaled }, { 'functions/f': later }],
  [
    'layers and expiry',
    {
      'user/k': journaled,
      '!layer/0/user/k': journaled,
      '!expiry/000000000000009/user/k': journaled,
    },
    { 'user/k': later, '!layer/0/user/k': later },
  ],
])('[STO49] %s stays', async ([, journal, stored, start]) => {
  expect(await replayed(journal, stored, start)).toEqual(stored);
});

test('[STO49] of other records, notes and missing answers are kept; without a later start, all are', async () => {
  const kept = { 'user/k': journaled, '!answer/new': journaled, '!note/main/start/i': journaled };
  const journal = {
    ...kept,
    '!answer/a': journaled,
    '!commit/c': journaled,
    '!replica/s2/k': journaled,
  };
  const stored = { '!answer/a': later };
  expect(await replayed(journal, stored)).toEqual({ ...kept, ...stored });
  expect(await replayed(journal, stored, START)).toEqual(journal);
});
