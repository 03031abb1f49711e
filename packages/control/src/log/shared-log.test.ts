import { Calls } from '../ports/calls.ts';
import { type PeerHandler, PeerUnreachable } from '../ports/peers.ts';
import type { ClusterView } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { topicsOfSharedLog } from '../protocol/shared-log-topics.ts';
import { SharedLog } from './shared-log.ts';

function makeMachines() {
  const handlers = new Map<string, PeerHandler>();
  const members = new Set<string>();
  const start = (self: string, schema: z.ZodType = z.number()) => {
    members.add(self);
    const peers = {
      call: async (to: string, topic: string, body: unknown) => {
        const handler = handlers.get(`${to} ${topic}`);
        if (handler === undefined) throw new PeerUnreachable();
        return handler(body, self);
      },
      notify: (to: string, topic: string, body: unknown) => {
        handlers.get(`${to} ${topic}`)?.(body, self);
        return true;
      },
      serve: (topic: string, handler: PeerHandler) => {
        handlers.set(`${self} ${topic}`, handler);
        return () => undefined;
      },
    };
    const view = () => ({ machines: [...members].map((id) => ({ id })) }) as unknown as ClusterView;
    return new SharedLog(
      { self, view, calls: new Calls(() => self, peers, makeTestPorts().ports) },
      topicsOfSharedLog('log', schema),
      3,
    );
  };
  return { start, members };
}

test('the newest entries outlive their author, and reach a machine that starts later', async () => {
  const { start, members } = makeMachines();
  const [first, second] = [start('m1'), start('m2')];
  for (const value of [1, 2, 3, 4]) first.put(`k${value}`, value);
  members.delete('m1');
  members.add('one that does not answer');
  const third = start('m3');
  second.put('k3', 30);
  await expect.poll(() => third.values(), { interval: 0 }).toEqual([2, 30, 4]);
});

test('an entry that a machine cannot read is left out', () => {
  const { start } = makeMachines();
  const [older, newer] = [start('m1'), start('m2', z.unknown())];
  newer.put('a', 'text');
  newer.put('b', 2);
  expect(older.values()).toEqual([2]);
});
