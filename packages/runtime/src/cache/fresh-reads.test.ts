// The reads of a fresh session, which asks storage for each key once.
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { CacheStage, causal } from '../testkit/cache-stage.ts';

test.each(allLevels)('[CACHE48] %s: a read that has waited for storage is a miss', (level) => {
  const stage = new CacheStage({ registration: 1 });
  const readAs = (invocation: string) => {
    stage.get({ ...stage.session(level, invocation), isFresh: true }, 'k');
    expect(stage.store('k', causal('v', ['w2', 1]))).toBe(1);
    return stage.take('cache.get-result')[0]!.session;
  };
  readAs('cold');
  stage.get(readAs('warm'), 'k');
  expect(stage.outcomes()).toEqual(['miss', 'miss', 'hit']);
  expect(stage.cache.statistics()).toMatchObject({ hits: 1, misses: 2 });
  const [cold, warm] = stage.emitted.filter(({ kind }) => kind === 'cache.read');
  const served = { source: 'store', verdict: 'served' };
  expect(cold).toMatchObject({ held: [{ source: 'local', verdict: 'none' }, served] });
  expect(warm).toMatchObject({ held: [{ source: 'local', verdict: 'unused' }, served] });
});

test.each(allLevels)('[CACHE48] %s: a key of an earlier segment is fetched too', (level) => {
  const stage = new CacheStage({ registration: 1 });
  stage.get(stage.session(level, 'earlier'), 'k');
  stage.store('k', causal('own', ['w2', 1]));
  stage.take('cache.get-result');
  const readRequirements = new Map([['k', { clock: new Map([['w2', 1]]), holders: [] }]]);
  stage.get({ ...stage.session(level, 'resumed'), readRequirements, isFresh: true }, 'k');
  expect(stage.take('cache.get-result')).toEqual([]);
  stage.store('k', causal('of another run', ['w2', 2]));
  expect(stage.take('cache.get-result')).toHaveLength(1);
});
