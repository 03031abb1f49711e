// The plain hits of one get, which are emitted together.
import { type PlainHits, readsOfHits } from '@stormglass/contract';
import { qualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import { withLocalEvents } from '../cluster/local-events.ts';
import { CacheStage, causal } from '../testkit/cache-stage.ts';

/** The cache has the keys `a` to `d`. `order` has the keys of each event, and the replies. */
function warmStage() {
  const stage = new CacheStage();
  for (const key of ['a', 'b', 'c', 'd']) {
    stage.get(stage.session('lww'), key);
    stage.store(key, causal(key, [key, 1]));
  }
  const order: string[] = [];
  Object.assign(stage.ports.events, {
    emit: (event: { kind: string; key: string }) =>
      event.kind === 'cache.read' && order.push(`one ${event.key}`),
    emitHits: ({ hits }: PlainHits) => order.push(hits.map(({ key }) => key).join(' ')),
  });
  const { send } = stage.ports.transport;
  Object.assign(stage.ports.transport, {
    send: (...[to, message]: Parameters<typeof send>) => {
      if (message.type === 'cache.get-result') order.push('reply');
      send(to, message);
    },
  });
  return { stage, order };
}

test.each(['lww', 'causal'] as const)('[CACHE45] %s: hits keep their place', (level) => {
  const { stage, order } = warmStage();
  const session = stage.write(stage.session(level, 'i2'), 'c', { type: 'put', value: '1' });
  stage.get(session, 'a', 'b', 'c', 'd');
  expect(order).toEqual(['a b', 'one c', 'd', 'reply']);
});

test('[CACHE45] hits do not wait for the misses of their get', () => {
  const { stage, order } = warmStage();
  stage.get(stage.session('lww'), 'a', 'cold', 'b');
  expect(order).toEqual(['a b']);
  stage.store('cold', 'absent');
  expect(order).toEqual(['a b', 'one cold', 'reply']);
});

test('[CACHE45] hits in a space name it first, and have local keys', () => {
  const stage = new CacheStage();
  const emitted: PlainHits[] = [];
  const events = { ...stage.ports.events, emitHits: (hits: PlainHits) => emitted.push(hits) };
  Object.assign(stage.ports, { events: withLocalEvents({ ...stage.ports, events }).events });
  const key = qualify('ann', 'k');
  stage.get(stage.session('lww'), key);
  stage.store(key, 'absent');
  stage.get(stage.session('lww'), key, key);
  expect(emitted.flatMap(readsOfHits)).toMatchObject([{ key: 'k' }, { key: 'k' }]);
  expect(Object.entries(emitted[0]!.shared)[0]).toEqual(['space', 'ann']);
});
