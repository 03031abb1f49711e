// Accesses that wait at a cache, either for a fetch that began before them or in a key's queue.
import { covers, versionOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { CacheStage, causal } from '../testkit/cache-stage.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import { WRITER_ALONE_MS } from '../limits.ts';
import { KeyQueues } from './key-queues.ts';

test('a delete that joins an earlier fetch fetches again if its session knows more than the reply', () => {
  const stage = new CacheStage();
  const older = causal('older', ['a', 1]);
  const known = causal('known', ['b', 1], { context: versionOf(older) });
  stage.get(stage.session('lww', 'reader'), 'k');
  const session = { ...stage.session('causal'), causalContext: new Map([['k', versionOf(known)]]) };
  stage.sendWrite(session, 'k', { type: 'delete' });
  stage.store('k', older);
  expect(stage.take('cache.write-result')).toEqual([]);
  stage.store('k', known);
  const [deleted] = stage.take('cache.write-result');
  expect(covers(versionOf(deleted.session.writes.get('k')), versionOf(known))).toBe(true);
});

test('a call that ends as it is admitted leaves no second timer, which would shorten a later call’s turn', () => {
  const stage = new RoleStage();
  const attempts = { hasEnded: () => false, writers: { pendingCount: () => 1 } };
  const queues = new KeyQueues(stage.ports, attempts, 8);
  const admitted = [];
  const [first, brief, third, fourth, fifth] = ['1', '2', '3', '4', '5'].map((invocation) =>
    new CacheStage().session('causal', invocation),
  );
  for (const session of [first, brief, third, fourth, fifth]) {
    queues.enter({ type: 'cache.get', keys: ['k'], node: 'n', session, isOnlyCall: true }, () => {
      admitted.push(session.invocation);
      if (session === brief) queues.leave(brief);
    });
  }
  queues.leave(first);
  stage.advance(WRITER_ALONE_MS / 2);
  queues.leave(third);
  stage.advance(WRITER_ALONE_MS / 2);
  expect(admitted).toEqual(['1', '2', '3', '4']);
  stage.advance(WRITER_ALONE_MS / 2);
  expect(admitted).toEqual(['1', '2', '3', '4', '5']);
});
