import { type EmittedEvent, logEntry } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { LogFeed } from './log-feed.ts';
import { isEntry, type LogItem } from '../protocol/log-items.ts';

const started = (invocation: string): EmittedEvent => ({
  kind: 'invocation.started',
  invocation,
  attempt: 1,
  dag: 'd',
  dagVersion: 1,
  consistency: 'lww',
  schedule: {},
});
const finished = (invocation: string): EmittedEvent => ({
  kind: 'invocation.finished',
  invocation,
  status: 'succeeded',
  durationUs: 1,
  attempts: 1,
});
const line = (invocation: string): EmittedEvent => ({
  kind: 'log',
  invocation,
  attempt: 1,
  worker: 'w1',
  level: 'info',
  text: '',
});

/** A feed that thins traces once ten events are waiting. */
function feeding() {
  const reports: unknown[] = [];
  const { ports, endTimers } = makeTestPorts();
  const feed: LogFeed = new LogFeed({
    timers: ports.timers,
    onRoundDue: () => feed.endRound(),
    onBehind: (isBehind) => reports.push(isBehind),
    onSkipped: (runs) => reports.push(runs),
    thinLength: 10 * logEntry(0, line('')).length,
  });
  const add = (...events: EmittedEvent[]): void => {
    for (const event of events) feed.add(logEntry(0, event));
  };
  return { feed, add, reports, endTimers };
}

test('without a controller, a feed first omits events and then whole runs, and stays bounded', async () => {
  const { feed, add, reports } = feeding();
  add(started('early'));
  for (let count = 0; count < 1_000; count += 1) {
    add(line('early'));
    feed.add({ type: 'sent', mark: count });
  }
  add(started('late'), line('late'), finished('early'));
  add({ kind: 'cluster.changed', change: 'worker-left', id: 'w1' });
  expect(reports).toEqual([true]);

  const items: LogItem[] = [];
  feed.feed({
    open: () => Promise.resolve(true),
    offer: (batch) => Promise.resolve(items.push(...batch.items) > 0),
  });
  await feed.whenLogged();
  add(finished('late'));
  await feed.whenLogged();
  expect(reports).toEqual([true, false, 1]);
  expect(items.length).toBeLessThan(120);
  expect(items.slice(-3)).toMatchObject([
    { type: 'sent', mark: 999 },
    { kind: 'invocation.finished', invocation: 'early' },
    { kind: 'cluster.changed' },
  ]);
  expect(items.filter(isEntry).map(({ invocation }) => invocation)).not.toContain('late');
});

test('a batch that fails is offered again, after a summary with the last mark that was logged', async () => {
  const { feed, add, endTimers } = feeding();
  const calls: unknown[] = [];
  const answers = [true, false, true];
  feed.feed({
    open: (summary) => Promise.resolve(calls.push(summary) > 0),
    offer: ({ number }) => {
      calls.push(number);
      return Promise.resolve(answers.shift() === true);
    },
  });
  feed.add({ type: 'sent', mark: 4 });
  await feed.whenLogged();
  add(line('run'));
  const logged = feed.whenLogged();
  await endTimers();
  await endTimers();
  await logged;
  expect(calls).toEqual([[{ type: 'sent', mark: 0 }], 1, 2, [{ type: 'sent', mark: 4 }], 2]);
});
