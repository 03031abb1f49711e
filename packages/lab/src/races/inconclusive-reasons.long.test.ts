import { expect, test } from 'vitest';
import { searchExperiment } from '../search/search-experiment.ts';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { inconclusiveReasonsOf } from './inconclusive-reasons.ts';
import { NO_ANOMALY } from './race-finder.ts';

const MERGE = `await cloud.merge('n', cloud.lattice.counter(1));`;

test.for([
  [MERGE, []],
  [`if (await cloud.get('k')) await cloud.put('k', 0);`, ['no-data']],
  [`${MERGE} throw new Error('no');`, ['failed-runs']],
  [`${MERGE} await cloud.invoke('gone').catch(() => {});`, ['missing-callee']],
  [`await cloud.put('k', 1, { ttlMs: 60_000 });`, ['blind-spot']],
] as const)(
  'a search of two runs of `%s` without a find is inconclusive for the reasons %j',
  async ([body, causes]) => {
    const twice = experimentOf({ f: `(cloud) => { ${body} }` }, [], {
      runs: [{ name: 'run2', dag: 'test' }],
      caches: { w1: [] },
      placement: { f: 'w1' },
      grain: 'call',
      rule: NO_ANOMALY,
    });
    const result = await searchExperiment(twice, code);
    expect([result.broken, inconclusiveReasonsOf(result).map(({ cause }) => cause)]).toEqual([
      0,
      causes,
    ]);
  },
);
