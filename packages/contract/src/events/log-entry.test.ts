import { expect, test } from 'vitest';
import { type EmittedEvent, encodedEntry, type EncodedEntry, logEntry } from './log-entry.ts';
import type { RuntimeEvent } from './runtime-event.ts';

const event: RuntimeEvent = {
  kind: 'log',
  invocation: 'i',
  attempt: 1,
  worker: 'w1',
  level: 'info',
  text: 'hello',
};
const text = JSON.stringify(event);
const encoded: EncodedEntry = { at: 7, kind: 'log', invocation: 'i', text };

test('[ENTRY1] a local and a remote entry of one event read the same', () => {
  for (const entry of [logEntry(7, event), encodedEntry(encoded, 'w1')]) {
    expect(entry).toMatchObject({ at: 7, kind: 'log', invocation: 'i' });
    expect(entry.event()).toEqual(event);
    expect(entry.text()).toBe(text);
  }
});

test('a plain hit gets its sentence and its candidate where it is read', () => {
  const read: EmittedEvent = {
    kind: 'cache.read',
    invocation: 'i',
    attempt: 1,
    worker: 'w1',
    key: 'k',
    outcome: 'hit',
    version: { a: 1 },
    siblings: 1,
    rule: 'causal/first-local',
    bytes: 1,
    durationUs: 1,
  };
  const because = 'w1 holds k {a: 1}, and nothing that this session has seen asks for more.';
  const encodedRead = encodedEntry(
    { ...encoded, kind: read.kind, text: JSON.stringify(read) },
    'w1',
  );
  expect(encodedRead.rawText()).not.toContain('because');
  for (const entry of [logEntry(7, read), encodedRead]) {
    expect(JSON.parse(entry.text())).toEqual({
      ...read,
      because,
      held: [{ source: 'local', verdict: 'served' }],
    });
  }
});

test('the length of an event with large clocks is that of its text, local or remote', () => {
  const after = Object.fromEntries(Array.from({ length: 1_000 }, (_, n) => [`w1.1-${n}`, n + 100]));
  const merged: RuntimeEvent = {
    kind: 'storage.merged',
    storage: 's1',
    key: 'hot',
    before: after,
    incoming: {},
    after,
    relation: 'concurrent',
  };
  const { length } = JSON.stringify(merged);
  const encodedMerge = { at: 7, kind: merged.kind, text: JSON.stringify(merged) };
  expect(encodedEntry(encodedMerge, 'w1').length).toBe(length);
  const entry = logEntry(7, merged);
  expect(entry.length).toBe(length);
});

test.each<[string, Partial<EncodedEntry>]>([
  ['no JSON', { text: '{"kind":' }],
  ['no event', { text: '{"kind":"log"}' }],
  ['of another kind', { kind: 'cache.evicted' }],
  ['of another invocation', { invocation: 'j' }],
])('[ENTRY2] a remote entry that is %s reads as an error log line', (_what, changed) => {
  const entry = encodedEntry({ ...encoded, ...changed }, 'w1');
  expect(entry.event()).toMatchObject({ kind: 'log', level: 'error', worker: 'w1' });
  expect(JSON.parse(entry.text())).toEqual(entry.event());
});
