// Back-pressure on a worker's events when the server lags.
import type { RuntimeEvent } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { CausalKnowledge } from '@stormglass/runtime';
import { EventOutbox, UNTAKEN_LENGTH_MAX } from './event-outbox.ts';

const EVENT: RuntimeEvent = { kind: 'cluster.changed', change: 'worker-joined', id: 'w9' };

test('[EXEC5] high-volume events are dropped while the backlog is too large', () => {
  let length = 0;
  const ends: (() => void)[] = [];
  const sent: number[] = [];
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: (first) => {
      sent.push(first);
      return length;
    },
    atTurnEnd: (callback) => ends.push(callback),
  });
  const tell = (characters: number): void => {
    length = characters;
    outbox.emit(EVENT);
    for (const end of ends.splice(0)) end();
  };
  tell(UNTAKEN_LENGTH_MAX - 1);
  expect(outbox.isListening('cache.read')).toBe(true);
  // Unsent events count towards the backlog.
  outbox.emit(EVENT);
  expect(outbox.isListening('cache.read')).toBe(false);
  expect(outbox.isListening('message.sent')).toBe(false);
  expect(outbox.isListening('function.finished')).toBe(true);
  expect(outbox.isListening('events.omitted')).toBe(true);
  tell(UNTAKEN_LENGTH_MAX + 1);
  expect(outbox.isListening('function.finished')).toBe(false);
  const { length: emitted } = sent;
  tell(1_000);
  expect(sent).toHaveLength(emitted);
  outbox.onTaken(UNTAKEN_LENGTH_MAX * 1.5);
  expect(outbox.isListening('cache.read')).toBe(true);
});
