// The trace of a call with very many accesses.
import type { EmittedEvent } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { ACCESSES_TRACED_MAX } from '../../limits.ts';
import { TraceBudget } from './trace-budget.ts';

const place = { invocation: 'i1', attempt: 1, node: 'f', worker: 'w1', executor: 'w1/e1' };

function stage(isListening: (kind: EmittedEvent['kind']) => boolean = () => true) {
  const events: EmittedEvent[] = [];
  const sink = { emit: (event: EmittedEvent) => events.push(event), isListening: isListening };
  return { events, traceBudget: new TraceBudget(sink, place) };
}
const omitted = (reads: number, writes = 0, messages = 0) => ({
  kind: 'events.omitted',
  ...place,
  reads,
  writes,
  messages,
});

test('[EXEC5] the first accesses are traced; omissions are reported immediately and at the end', () => {
  const { events, traceBudget } = stage();
  for (let n = 0; n < ACCESSES_TRACED_MAX; n += 1)
    expect(traceBudget.take('cache.read')).toBe(true);
  expect(events).toEqual([]);
  for (let n = 0; n < 3; n += 1) expect(traceBudget.take('cache.read')).toBe(false);
  expect(traceBudget.take('cache.write')).toBe(false);
  expect(traceBudget.take('message.sent')).toBe(false);
  expect(events).toEqual([omitted(1)]);
  traceBudget.close();
  traceBudget.close();
  expect(events).toEqual([omitted(1), omitted(3, 1, 1)]);
});

test('[EXEC5] only the first reads of a very large get are traced', () => {
  const { events, traceBudget } = stage();
  expect(traceBudget.take('cache.read', ACCESSES_TRACED_MAX + 5)).toBe(true);
  expect(traceBudget.take('cache.read', 2)).toBe(false);
  traceBudget.close();
  expect(events).toEqual([omitted(5), omitted(7)]);
});

test('[EXEC5] accesses are omitted and counted while the sink is not listening', () => {
  let hasRoom = false;
  const { events, traceBudget } = stage((kind) => hasRoom || kind === 'events.omitted');
  expect(traceBudget.take('cache.read')).toBe(false);
  hasRoom = true;
  expect(traceBudget.take('cache.read')).toBe(true);
  traceBudget.close();
  expect(events).toEqual([omitted(1)]);
});

test('[EXEC5] one warning replaces the log lines that arrive while the sink is not listening', () => {
  let hasRoom = true;
  const { events, traceBudget } = stage(() => hasRoom);
  for (const text of ['a', 'b', 'c', 'd']) {
    hasRoom = text === 'a' || text === 'd';
    traceBudget.log('info', text);
  }
  expect(events).toMatchObject([
    { kind: 'log', level: 'info', text: 'a' },
    { kind: 'log', level: 'warn', text: expect.stringContaining('left out') },
    { kind: 'log', level: 'info', text: 'd' },
  ]);
});

test('the trace of a call that does little omits nothing', () => {
  const { events, traceBudget } = stage();
  traceBudget.take('cache.read', 7);
  traceBudget.close();
  expect(events).toEqual([]);
});
