/**
 * When a cache decodes a value, and when it frees the decoded form.
 */
import { expect, test } from 'vitest';
import { CacheStage, causal } from '../testkit/cache-stage.ts';

function cacheWith(values: Record<string, string>, formBytes = 60_000) {
  const stage = new CacheStage({ bytesMax: 100_000 });
  for (const [key, value] of Object.entries(values)) {
    stage.get(stage.session('lww'), key);
    stage.store(key, causal(value, ['w', 1]));
  }
  const log: string[] = [];
  const read = (key: string, value: string) => {
    stage.get(stage.session('lww'), key);
    return stage.cache.decodedValueOf(key, JSON.stringify(value), () => {
      log.push(`decode ${value}`);
      return { bytes: formBytes, release: () => log.push(`release ${value}`) };
    });
  };
  return { stage, log, read };
}

test('[CACHE43] a value is decoded at its second read, until a new version replaces it', () => {
  const { stage, log, read } = cacheWith({ k: 'old' });
  const { bytes } = stage.cache.statistics();
  expect(read('k', 'old')).toBeUndefined();
  expect(read('k', 'old')).toBe(read('k', 'old'));
  expect(stage.cache.statistics().bytes).toBe(bytes + 60_000);
  stage.push('k', causal('new', ['w', 2]));
  expect(stage.cache.statistics().bytes).toBeLessThan(60_000);
  expect(read('k', 'new')).toBeUndefined();
  expect(read('k', 'new')).toBeDefined();
  expect(read('k', 'old')).toBeUndefined();
  expect(log).toEqual(['decode old', 'release old', 'decode new']);
});

test('[CACHE43] decoded forms that exceed their budget evict no key, and are not rebuilt repeatedly', () => {
  const { stage, log, read } = cacheWith({ a: 'a', b: 'b' });
  for (const key of 'abababab') read(key, key);
  expect(log).toEqual(['decode a', 'decode b', 'release a']);
  expect(stage.cache.statistics().keys).toBe(2);
  stage.cache.evict('b');
  read('a', 'a');
  expect(log.slice(3)).toEqual(['release b', 'decode a']);
});

test('[CACHE43] a full cache evicts keys to use up to a quarter of its budget for decoded forms', () => {
  const { stage, log, read } = cacheWith({ cold: 'x'.repeat(90_000), a: 'a' }, 20_000);
  expect(stage.cache.statistics().keys).toBe(2);
  for (const key of 'aaa') read(key, key);
  expect(log).toEqual(['decode a']);
  expect(stage.cache.peek('cold')).toBeUndefined();
});
