import type { LinkFrameOf } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { Inbox } from './worker.ts';

type Frame = LinkFrameOf<'message'>;

const begin = (invocation: string): Frame => ({
  type: 'message',
  to: 'executor/w1/e1',
  message: { type: 'executor.probe', invocation, attempt: 1 },
});
const cancel = (invocation: string): Frame => ({
  type: 'message',
  to: 'executor/w1/e1',
  message: { type: 'executor.cancel', invocation, attempt: 1 },
});

/** A delivery takes as many milliseconds as its invocation id says; `log` lists the deliveries. */
function newScene(hasUnread = () => false) {
  let nowMs = 0;
  const log: string[] = [];
  const readings: (() => void)[] = [];
  const inbox = new Inbox({
    nowMs: () => nowMs,
    afterReading: (callback) => readings.push(callback),
    hasUnread,
    deliver: ({ message }) => {
      const name = 'invocation' in message && message.invocation;
      if (typeof name !== 'string') return;
      nowMs += Number.parseInt(name, 10) || 0;
      log.push(`${message.type === 'executor.cancel' ? 'end ' : ''}${name}`);
    },
  });
  return { inbox, log, read: () => readings.shift()?.() };
}

test('[POOL5] a call that was cancelled while the thread was blocked does not begin', () => {
  const { inbox, log, read } = newScene();
  for (const frame of [begin('a'), begin('500'), begin('b'), begin('c')]) inbox.receive(frame);
  expect(log).toEqual(['a', '500']);
  // This message arrives during the extra read.
  inbox.receive(cancel('c'));
  read();
  expect(log).toEqual(['a', '500', 'end c', 'b', 'c']);
});

test('[POOL5] a cancellation is heard even if the first read ends before it', () => {
  let hasUnread = true;
  const { inbox, log, read } = newScene(() => hasUnread);
  for (const frame of [begin('500'), begin('a')]) inbox.receive(frame);
  read();
  inbox.receive(cancel('a'));
  hasUnread = false;
  read();
  expect(log).toEqual(['500', 'end a', 'a']);
});

test('[POOL5] messages are delivered even while there is always more to read', () => {
  const { inbox, log, read } = newScene(() => true);
  for (const frame of [begin('500'), begin('a')]) inbox.receive(frame);
  for (let reads = 0; reads < 10; reads += 1) read();
  expect(log).toEqual(['500', 'a']);
});

test('[POOL5] sockets are read again after each long call, and other messages keep their order', () => {
  const { inbox, log, read } = newScene();
  for (const name of ['100', 'a', '200', 'b', 'c']) inbox.receive(begin(name));
  read();
  expect(log).toEqual(['100', 'a', '200']);
  inbox.receive(begin('d'));
  inbox.receive(cancel('b'));
  read();
  expect(log).toEqual(['100', 'a', '200', 'end b', 'b', 'c', 'd']);
  inbox.receive(begin('e'));
  expect(log.at(-1)).toBe('e');
});
