import { expect, test, vi } from 'vitest';
import { LOCK_RENEWAL_MS } from '../limits.ts';
import { HashRing } from '../storage/hash-ring.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import { ClusterCalls } from './cluster-calls.ts';

test('a put that waits for a lock keeps renewing its place in the queue, also over lossless links', async () => {
  const stage = new RoleStage();
  const { ports } = stage;
  ports.transport.isLossless = true;
  const calls = new ClusterCalls({
    ports,
    ring: new HashRing(['s1']),
    incarnation: 1,
    writer: 'api',
  });
  const next = (type) => vi.waitUntil(() => stage.take(type)[0], { interval: 1 });

  void calls.keys.write({ key: 'a', value: '1' });
  const get = await next('storage.get');
  calls.receive({ type: 'storage.get-result', request: get.request, found: 'absent' });
  const { request } = await next('storage.merge');
  const failure = { type: 'serialization-failure', key: 'a', because: 'locked', found: new Map() };
  calls.receive({ type: 'storage.write-result', request, versions: [], failure });
  const lock = await next('storage.lock');
  for (let renewal = 0; renewal < 20; renewal += 1) {
    stage.advance(LOCK_RENEWAL_MS);
    expect(stage.take('storage.lock')).toEqual([lock]);
  }
});
