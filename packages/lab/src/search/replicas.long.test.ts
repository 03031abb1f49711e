// Replicas in the Lab: their gossip as steps, in Step's timeline, and in a search.
import { chainOf, heldAt, timelineOf } from '@stormglass/contract';
import { conclusionOf, type ExperimentInput, type SearchResult } from '@stormglass/contract/lab';
import { consistencyLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { playExperiment } from '../play/play-experiment.ts';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { ExperimentWalk, FootprintWalk } from './experiment-walk.ts';
import { ReducedSearch } from './reduced-search.ts';
import { searchExperiment } from './search-experiment.ts';

const STORAGES = ['s1', 's2', 's3'];
const BOTH_ADD = ['ben.add@w2 call', 'cleo.add@w3 call'];

/** Ben adds 1 at s2 and Cleo 2 at s3, while the main run reads from the cache of w1. */
function likes(rest: Partial<ExperimentInput>) {
  const base = experimentOf({ look: `(cloud) => cloud.get('k')` }, [], {
    level: 'lww',
    workers: ['w1', 'w2', 'w3'],
    storages: STORAGES,
    replicas: [{ key: 'k', count: 3 }],
    data: [{ key: 'k', kind: 'counter', value: 10 }],
    caches: { w1: ['k'], w2: ['k'], w3: ['k'] },
    placement: { look: 'w1' },
    runs: ['ben', 'cleo'].map((name, at) => ({
      name,
      function: 'add',
      arguments: { add: { n: at + 1 } },
      placement: { add: `w${at + 2}` },
    })),
    ...rest,
  });
  const source = `export default (n, cloud) => cloud.merge('k', cloud.lattice.counter(n))`;
  return { ...base, functions: [...base.functions, { name: 'add', source }] };
}

async function play(
  lines: readonly string[],
  rest: Partial<ExperimentInput> = {},
  furtherSteps = 0,
) {
  const played = await playExperiment(likes({ schedule: lines.join('\n'), ...rest }), code, {
    furtherSteps,
  });
  expect(played.steps.flatMap(({ reason }) => reason ?? [])).toEqual([]);
  const events = played.records.filter(({ kind }) => kind !== 'invocation.finished');
  const timeline = timelineOf({ invocation: 'main', events, initial: played.initial });
  const held = heldAt(timeline, 'k', timeline.steps.length);
  return { ...played, timeline, values: STORAGES.map((node) => held.get(node)?.preview).join() };
}

test('replicas differ until their gossip is delivered, and a rule sees their join', async () => {
  const { values, keys } = await play(BOTH_ADD);
  expect([values, keys[0]?.value]).toEqual(['10,11,12', 13]);
  expect((await play([...BOTH_ADD, 'gossip k from s3 to s2'])).values).toBe('10,13,12');
  const held = await play([...BOTH_ADD, 'hold gossip k from s2 to s3', 'wait 3000'], {}, 50);
  expect([held.values, held.held.length]).toEqual(['13,13,12', 1]);
});

// A validated commit names no replicas, so `serializable` has no gossip to drop.
test.each(consistencyLevels)(
  'at %s replicas converge although gossip is dropped',
  async (level) => {
    const lines = [...BOTH_ADD, 'drop gossip k from s2 to s1', 'drop gossip k from s3 to s2'];
    expect(await play(lines, { level, seed: level }, 50)).toMatchObject({
      values: '13,13,13',
      choices: [],
    });
  },
);

test('a read follows from a write through gossip, and is stale by the write of another replica', async () => {
  const { timeline } = await play([
    ...BOTH_ADD,
    'gossip k from s3 to s1',
    'push k to w1',
    'main.look@w1 get k',
  ]);
  const [ben, cleo] = timeline.moments.filter(({ record }) => record.kind === 'storage.merged');
  const read = timeline.moments.findLast(({ record }) => record.kind === 'cache.read')!;
  expect(chainOf(cleo!, read)?.map(({ record }) => record.kind)).toEqual([
    'storage.merged',
    'storage.gossip',
    'cache.update',
    'cache.read',
  ]);
  expect([chainOf(ben!, read), read.isStale]).toEqual([undefined, true]);
});

test('a later run starts from what the earlier ones have left at the replicas', async () => {
  const { records: events, initial } = await play([
    'ben.add@w2 call',
    'gossip k from s2 to s1',
    'cleo.add@w3 call',
  ]);
  const held = heldAt(timelineOf({ invocation: 'cleo', events, initial }), 'k', 0);
  expect(STORAGES.map((node) => held.get(node)?.preview)).toEqual(['11', '11', '10']);
});

test('a miss collects, without waiting for gossip', async () => {
  const { values, records } = await play([...BOTH_ADD, 'evict w1:k', 'main.look@w1 get k']);
  expect(values).toBe('13,11,12');
  expect(records.filter((record) => 'isCollected' in record)).toHaveLength(2);
});

test('a delete ends the gossip, and the next value has replicas again', async () => {
  const { choices } = await play([...BOTH_ADD, 'erase k', 'write k=1', 'write k=2']);
  expect(choices.map(({ line }) => line).filter((line) => line.startsWith('gossip'))).toEqual([
    'gossip k from s1 to s2',
    'gossip k from s1 to s3',
  ]);
});

test('too few storage nodes are named as the cause', async () => {
  await expect(play([], { storages: ['s1'] })).rejects.toThrow('need 3 storage nodes');
});

const search = (condition: string, rest: Partial<ExperimentInput> = {}) => {
  const rule = { title: '', source: `export default ({ results, keys }) => ${condition}` };
  return new Promise<SearchResult>((resolve, reject) => {
    searchExperiment(
      likes({ rule, grain: 'call', ...rest }),
      code,
      { isBrief: true },
      (result, isFirstFind) => {
        if (!isFirstFind) return;
        resolve(result());
        throw new Error('The stair of a find takes seconds, and is not needed here.');
      },
    ).then(resolve, reject);
  });
};

test('a search finds a read that only one order of gossip allows', async () => {
  const [ben, cleo] = likes({}).runs;
  const runs = [ben!, { ...cleo!, continues: 'ben' }];
  const { smallest } = await search('results.look !== 12', { runs });
  expect(smallest?.lines).toContain('gossip k from s3 to s1');
  expect(conclusionOf(await search('results.look !== 12', { runs, replicas: [] }))).toBe('holds');
});

test('no order of gossip loses an addition', async () => {
  expect(conclusionOf(await search('keys.k === 13'))).toBe('holds');
});

test('without random interleavings, the reduced search meets every total that a cache can have', async () => {
  const rule = { title: '', source: 'export default () => true' };
  const experiment = { ...likes({ rule }), grain: 'call' as const };
  const totals = new Set();
  for (const reduced = new ReducedSearch(); !reduced.isComplete;) {
    const walk = await ExperimentWalk.open(experiment, code, false);
    if (await reduced.lead(await FootprintWalk.over(walk)))
      totals.add(walk.interleaving.end.runs[0]?.results['look']);
    walk.close();
  }
  expect(totals).toEqual(new Set([10, 11, 12, 13]));
});
