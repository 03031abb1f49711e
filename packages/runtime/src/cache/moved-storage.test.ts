// A cache in a cluster, while the storage node that it reads from has no holder.
import { expect, test } from 'vitest';
import { CacheStage } from '../testkit/cache-stage.ts';

const wait = (stage: CacheStage, seconds: number): void => {
  for (let second = 0; second < seconds; second += 1) stage.advance(1_000);
};

test.each([
  [undefined, 5],
  ['m1', 15],
])(
  '[MEMBER12] a read on the machine %s keeps asking for %i s, and then fails',
  (machine, seconds) => {
    const stage = new CacheStage({ machine });
    stage.get(stage.session('lww'), 'k');
    wait(stage, seconds - 1);
    expect(stage.take('storage.get')).toHaveLength(seconds);
    expect(stage.take('cache.get-result')).toEqual([]);
    wait(stage, 1);
    expect(stage.take('cache.get-result')).toMatchObject([
      { failure: { type: 'unavailable', detail: expect.stringContaining(`${seconds}000 ms`) } },
    ]);
  },
);

test('[MEMBER4] a fetch is sent again each time its node moves, and for no other node', () => {
  const stage = new CacheStage({ machine: 'm1' });
  stage.get(stage.session('lww'), 'k');
  const [asked] = stage.take('storage.get');
  stage.cache.receive({ type: 'storage.moved', nodes: ['s9'] });
  expect(stage.take('storage.get')).toEqual([]);
  for (let move = 0; move < 20; move += 1) {
    stage.cache.receive({ type: 'storage.moved', nodes: ['s1'] });
    expect(stage.take('storage.get')).toEqual([asked]);
  }
});

test('[MEMBER12] over lossless links a fetch is repeated twice after its last reader came', () => {
  const stage = new CacheStage({ machine: 'm1' });
  stage.ports.transport.isLossless = true;
  stage.get(stage.session('lww'), 'k');
  wait(stage, 29);
  stage.get(stage.session('lww'), 'k');
  expect(stage.take('storage.get')).toHaveLength(2);
  wait(stage, 1_200);
  expect(stage.take('storage.get')).toHaveLength(2);
});
