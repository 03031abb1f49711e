import { logEntry } from '@stormglass/contract';
import type { MachineView } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { closeEvents, type EventPacker } from './closed-group.ts';
import { JointMerge } from './joint-merge.ts';
import type { LogItem } from '../protocol/log-items.ts';

const member = (id: string, incarnation = 1): MachineView => ({
  id,
  incarnation,
  address: '',
  state: 'ready',
  release: '',
  running: 0,
  busy: 0,
});
const event = (at: number): LogItem =>
  logEntry(at, { kind: 'storage.gossip', from: '', to: '', keys: [] });
const sent = (mark: number): LogItem => ({ type: 'sent', mark });
const received = (machine: string, mark: number, incarnation = 1): LogItem => ({
  type: 'received',
  machine,
  incarnation,
  mark,
});

const packer: EventPacker = {
  compress: (text) => Buffer.from(text),
  decompress: (bytes) => Buffer.from(bytes).toString(),
  termsOf: () => new Uint8Array(),
};

function merging(isWatched = false) {
  const groups: string[][] = [];
  const logged: number[] = [];
  const { ports, endTimers } = makeTestPorts();
  const term = new AbortController();
  const merge = new JointMerge({
    ...ports,
    signal: term.signal,
    admit: ({ at }) => logged.push(at),
    admitClosed: ({ batches }) =>
      !isWatched && groups.push(batches.map(({ machine }) => machine)) > 0,
    decompress: packer.decompress,
    nowUs: () => 0,
  });
  const members = ['m1', 'm2', 'm3'].map((id) => member(id));
  merge.setMembers(members);
  for (const { id } of members) merge.open(id, []);
  const offer = (machine: string, number: number, ...items: LogItem[]) =>
    merge.offer(machine, number, () => items);
  const offerClosed = (machine: string, number: number, ...items: LogItem[]) =>
    merge.offer(machine, number, () => closeEvents(items, machine, packer));
  return { merge, logged, groups, offer, offerClosed, term, endTimers };
}

test('a feed stops at a mark until the mark’s sender has passed it, and does not delay other feeds', async () => {
  const { logged, offer } = merging();
  const waiting = offer('m1', 1, event(1), received('m2', 5), event(4));
  await offer('m2', 1, sent(4));
  await offer('m3', 1, event(2));
  expect(logged).toEqual([1, 2]);
  await Promise.all([waiting, offer('m2', 2, event(3), sent(5))]);
  expect(logged).toEqual([1, 2, 3, 4]);
});

test.each([false, true])(
  'closed batches that wait for each other are one group; watched: %s',
  async (isWatched) => {
    const { logged, groups, offerClosed } = merging(isWatched);
    const waiting = offerClosed('m1', 1, event(2), sent(1), received('m2', 1), event(4));
    await offerClosed('m3', 1, event(1));
    await Promise.all([waiting, offerClosed('m2', 1, received('m1', 1), event(3), sent(1))]);
    expect({ logged, groups }).toEqual(
      isWatched
        ? { logged: [1, 2, 3, 4], groups: [] }
        : { logged: [], groups: [['m3'], ['m1', 'm2']] },
    );
  },
);

test('a batch that is sent again after a broken link is logged once', async () => {
  const { merge, logged, offer } = merging();
  void offer('m1', 1, event(1));
  merge.open('m1', [event(9)]);
  expect(await Promise.all([offer('m1', 1, event(1)), offer('m1', 2, event(2))])).toEqual([
    true,
    true,
  ]);
  expect(logged).toEqual([1, 2]);
});

test('the merge stops waiting for a silent machine, but not for a machine that only waits for the silent one', async () => {
  const { logged, offer, endTimers } = merging();
  const offers = Promise.all([
    offer('m1', 1, received('m2', 1), event(2)),
    offer('m2', 1, received('m3', 1), event(1), sent(1)),
  ]);
  while (logged.length < 2) await endTimers();
  await offers;
  expect(logged).toEqual([1, 2]);
});

test('the merge does not wait for the marks of an ended machine, nor apply them to the next machine with its id', async () => {
  const { merge, logged, offer } = merging();
  await offer('m2', 1, sent(50));
  const waiting = offer('m1', 1, received('m2', 51), event(1), received('m2', 1, 2), event(3));
  merge.setMembers([member('m1'), member('m2', 2), member('m3')]);
  await expect.poll(() => logged).toEqual([1]);
  merge.open('m2', []);
  await Promise.all([waiting, offer('m2', 1, event(2), sent(1))]);
  expect(logged).toEqual([1, 2, 3]);
});

test('closing the merge leaves no batch partly logged', async () => {
  const { term, logged, offer } = merging();
  const offers = [offer('m1', 1, event(1), received('m2', 1), event(2)), offer('m1', 2, event(3))];
  await expect.poll(() => logged).toEqual([1]);
  term.abort();
  expect(await Promise.all(offers)).toEqual([true, false]);
  expect(logged).toEqual([1, 2]);
});
