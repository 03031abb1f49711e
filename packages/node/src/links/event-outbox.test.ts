// Back-pressure on a worker's events when the server lags.
import type { RuntimeEvent, TimedEvent } from '@stormglass/contract';
import { CausalKnowledge } from '@stormglass/runtime';
import { expect, test, vi } from 'vitest';
import {
  BACKLOG_LENGTH_MAX,
  EventOutbox,
  readEventLines,
  writeEventLines,
} from './event-outbox.ts';

const EVENT = { kind: 'cluster.changed', change: 'worker-joined', id: 'w9' } satisfies RuntimeEvent;

test('[EXEC5] high-volume events are dropped while the backlog is too large', () => {
  const ends: (() => void)[] = [];
  const sent: number[] = [];
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: (first) => {
      sent.push(first);
    },
    atTurnEnd: (callback) => ends.push(callback),
  });
  const sendEvent = (characters: number): void => {
    const overhead = writeEventLines([{ at: 0, event: { ...EVENT, id: '' } }]).length;
    outbox.emit({ ...EVENT, id: 'x'.repeat(characters - overhead) });
    for (const end of ends.splice(0)) end();
  };
  sendEvent(BACKLOG_LENGTH_MAX - 1);
  expect(outbox.isListening('cache.read')).toBe(true);
  // Unsent events count towards the backlog.
  outbox.emit(EVENT);
  expect(outbox.isListening('cache.read')).toBe(false);
  expect(outbox.isListening('message.sent')).toBe(false);
  expect(outbox.isListening('function.finished')).toBe(true);
  expect(outbox.isListening('events.omitted')).toBe(true);
  sendEvent(BACKLOG_LENGTH_MAX + 1);
  expect(outbox.isListening('function.finished')).toBe(false);
  const { length: emitted } = sent;
  sendEvent(1_000);
  expect(sent).toHaveLength(emitted);
  outbox.onAcknowledged(BACKLOG_LENGTH_MAX * 1.5);
  expect(outbox.isListening('cache.read')).toBe(true);
});

test('[EXEC5] log lines of one turn leave in small batches, and count as long as they are', () => {
  const batches: number[] = [];
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: (_first, _count, lines) => batches.push(lines.length),
    atTurnEnd: () => undefined,
  });
  const line = { kind: 'log', level: 'info', text: 'x'.repeat(4_000) } as const;
  for (let n = 0; n < 20_000 && outbox.isListening('log'); n += 1) {
    outbox.emit({ ...line, invocation: 'i1', attempt: 1, worker: 'w1' });
  }
  outbox.flush();
  expect(Math.max(...batches)).toBeLessThan(2_000_000);
  expect(outbox.isListening('function.finished')).toBe(true);
});

const events: readonly TimedEvent[] = [
  { at: 0, event: { kind: 'cluster.changed', change: 'storage-joined', id: 's 1\n' } },
  {
    at: 2 ** 40 + 1,
    event: {
      kind: 'log',
      invocation: 'i1',
      attempt: 1,
      worker: 'w1',
      level: 'info',
      text: 'two\nlines and blanks, \u2028 \u{1F300} \uD800',
    },
  },
];

test('events are the same at the other end, whatever their texts hold', () => {
  const entries = readEventLines(writeEventLines(events), 2, 'w1');
  expect(entries?.map(({ at, kind, invocation }) => [at, kind, invocation])).toEqual([
    [0, 'cluster.changed', undefined],
    [2 ** 40 + 1, 'log', 'i1'],
  ]);
  expect(entries?.map((one) => one.event())).toEqual(events.map(({ event }) => event));
  expect(entries?.map((one) => one.text())).toEqual(
    events.map(({ event }) => JSON.stringify(event)),
  );
});

test.each([
  ['fewer events than announced', writeEventLines(events.slice(1)), 2],
  ['more events than announced', writeEventLines(events), 1],
  ['nothing', '', 1],
  ['no time', 'x log i1 {}', 1],
  ['no such kind', '1 toString i1 {}', 1],
  ['a line that breaks off', '1 log i1', 1],
])('%s: the whole batch is refused', (_what, lines, count) => {
  expect(readEventLines(lines, count, 'w1')).toBeUndefined();
});

test('gathered reads leave together, after a millisecond or before any other event', () => {
  vi.useFakeTimers();
  const batches: string[][] = [];
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: (_first, _count, lines) =>
      batches.push(lines.split('\n').map((one) => one.split(' ')[1] ?? '')),
    atTurnEnd: (callback) => setTimeout(callback),
  });
  const read = (): void => {
    outbox.gather();
    outbox.emit({ kind: 'cache.read', outcome: 'hit' } as RuntimeEvent);
    vi.advanceTimersByTime(0);
  };
  read();
  read();
  expect(batches).toEqual([]);
  vi.runAllTimers();
  read();
  outbox.emit(EVENT);
  vi.advanceTimersByTime(0);
  vi.useRealTimers();
  expect(batches).toEqual([
    ['cache.read=hit', 'cache.read=hit'],
    ['cache.read=hit', EVENT.kind],
  ]);
});
