import { type Capsule, EMPTY_CLOCK, NO_DEPENDENCIES, qualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import { ENGINE_STORE_TIMEOUT_MS } from '../../limits.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { KeyLister } from './key-lister.ts';

const emptySet = (epoch: number): Capsule => ({
  kind: 'set',
  epoch,
  clock: EMPTY_CLOCK,
  dependencies: NO_DEPENDENCIES,
  elements: new Set(),
});

function listing(writes: ReadonlyMap<string, Capsule> = new Map()) {
  const stage = new RoleStage();
  const options = { ports: stage.ports, from: 'executor/w1/e1', incarnation: 1 };
  const lister = new KeyLister({ ...options, storages: ['s1', 's2'] });
  const results: unknown[] = [];
  lister.list({ space: 'ann', prefix: '', limit: 3, writes }, (result) => results.push(result));
  /** Answers with these keys, of epoch 5; `…` marks an incomplete answer. */
  const answer = (...found: string[]) =>
    stage.take('storage.scan').map(({ request, after }) => {
      const keys = found.filter((key) => key !== '…');
      const names = keys.map((key): [string, number] => [qualify('ann', key), 5]);
      const complete = keys.length === found.length;
      const type = 'storage.scan-result';
      lister.scans.onScanResult({ type, request, from: '', entries: [], names, complete });
      return after;
    });
  return { stage, lister, results, answer };
}

test('[EXEC14] a page that large values have cut short is filled by further scans', () => {
  const { results, answer } = listing();
  answer('a', '…');
  expect(answer('b', 'c', 'd')).toEqual([qualify('ann', 'a')]);
  expect(results).toEqual([{ ok: true, value: ['a', 'b', 'c'] }]);
});

test('[EXEC14] a delete hides a set, and a merge of nothing does not', () => {
  const own = new Map([
    [qualify('ann', 'deleted'), emptySet(6)],
    [qualify('ann', 'merged'), emptySet(5)],
  ]);
  const { results, answer } = listing(own);
  answer('deleted', 'merged');
  expect(results).toEqual([{ ok: true, value: ['merged'] }]);
});

test('[EXEC14] a list takes one request, which goes to the nodes in rotation', () => {
  const { stage, lister } = listing();
  lister.list({ space: 'ann', prefix: '', limit: 3, writes: new Map() }, () => undefined);
  expect(stage.sent).toMatchObject([
    { to: 'storage/s1', message: { moreNodes: ['s2'] } },
    { to: 'storage/s2', message: { moreNodes: ['s1'] } },
  ]);
});

test('a list fails once if the nodes stay silent', () => {
  const { stage, results } = listing();
  stage.advance(ENGINE_STORE_TIMEOUT_MS);
  expect(results).toMatchObject([{ ok: false, failure: { type: 'unavailable' } }]);
});
