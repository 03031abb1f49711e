import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { correctedProtocol, emptySession } from '@stormglass/core';
import { expect, test } from 'vitest';
import { TriggerInbox } from './trigger-inbox.ts';

setFlagsFromString('--expose-gc');
const collect: () => void = runInNewContext('gc');

function heapBytes(): number {
  collect();
  const { used_heap_size: used, external_memory: external } = getHeapStatistics();
  return used + external;
}

test('a chain keeps no result that it has passed on, and still knows its triggers', () => {
  const chain = Array.from({ length: 50 }, (_, n) => ({ from: `n${n}`, to: `n${n + 1}` }));
  const upstream = new Map(chain.map(({ from, to }) => [to, new Set([from])]));
  const inbox = new TriggerInbox(upstream, correctedProtocol);
  const session = emptySession('i1', 1, 'lww');
  const head = { type: 'executor.trigger', invocation: 'i1', attempt: 1, session } as const;
  const beforeBytes = heapBytes();
  for (const edge of chain) {
    const value = JSON.stringify(edge.from.padEnd(1_000_000));
    expect(inbox.add({ ...head, ...edge, value })?.get(edge.from)?.value).toHaveLength(1_000_002);
  }
  expect(heapBytes() - beforeBytes).toBeLessThan(10_000_000);
  expect(inbox.hasArrived('n0', 'n1')).toBe(true);
  expect(inbox.add({ ...head, from: 'n0', to: 'n1', value: '1' })).toBeUndefined();
});
