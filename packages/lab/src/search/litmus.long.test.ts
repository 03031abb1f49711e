import { conclusionOf, type Experiment, withInterleaving } from '@stormglass/contract/lab';
import { allLevels, consistencyLevels } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { judgeSchedule } from '../rules/judge-schedule.ts';
import { code } from '../testkit/lab-experiments.ts';
import { experimentOfProgram, parseProgram } from '../testkit/small-programs.ts';
import { searchExperiment } from './search-experiment.ts';

/** Every level but `serializable`. */
const UNVALIDATED = consistencyLevels;
const PER_KEY = ['lww', 'repeatable-read', 'single-key-causal'];

/**
 * The levels follow from the promises in docs/reference/levels.md; S1 to S14 are rows of
 * docs/reference/levels.md. `a` and `b` list what each run read. Every key starts at 0.
 */
const tests = [
  {
    name: 'message passing in one call (S6a)',
    runs: ['get y, get x', 'put x 1, put y 1'],
    anomaly: 'a[0] === 1 && a[1] === 0',
    levels: PER_KEY,
  },
  {
    name: 'message passing across nodes, whose caches each hold a cut of their own',
    runs: ['get y > get x', 'put x 1, put y 1'],
    anomaly: 'a[0] === 1 && a[1] === 0',
    levels: [...PER_KEY, 'multi-key-causal'],
  },
  {
    name: 'store buffering',
    runs: ['put x 1, get y', 'put y 1, get x'],
    anomaly: 'a[0] === 0 && b[0] === 0',
    levels: UNVALIDATED,
  },
  {
    name: 'load buffering',
    runs: ['get x, put y 1', 'get y, put x 1'],
    anomaly: 'a[0] === 1 && b[0] === 1',
    levels: [],
  },
  {
    name: 'non-monotonic read across nodes (S3)',
    runs: ['get x > get x', 'put x 1'],
    anomaly: 'a[0] === 1 && a[1] === 0',
    levels: ['lww', 'single-key-causal', 'multi-key-causal'],
  },
  {
    name: 'non-monotonic read in one call',
    runs: ['get x, get x', 'put x 1'],
    anomaly: 'a[0] === 1 && a[1] === 0',
    levels: [],
  },
  {
    name: 'non-repeatable read (S2)',
    runs: ['get x > get x', 'put x 1'],
    anomaly: 'a[0] !== a[1]',
    levels: ['lww', 'single-key-causal', 'multi-key-causal', 'causal'],
  },
  {
    name: 'lost update, of which no sibling is left (S1)',
    runs: ['get x, put x 1', 'get x, put x 2'],
    anomaly: 'a[0] === 0 && b[0] === 0 && siblings.x.length === 1',
    levels: ['lww', 'repeatable-read'],
  },
  {
    name: 'write skew (S7)',
    runs: ['get x, get y, put x 1', 'get x, get y, put y 1'],
    anomaly: 'a[1] === 0 && b[0] === 0',
    levels: UNVALIDATED,
  },
  {
    name: 'read skew (S4b)',
    runs: ['get x, get y', 'put x 1, put y 1'],
    anomaly: 'a[0] === 0 && a[1] === 1',
    levels: UNVALIDATED.filter((level) => level !== 'causal-cut'),
  },
];

class Found extends Error {}

/** Ends at the first find, and demands that it replays. */
async function conclusionAt(experiment: Experiment) {
  let find;
  const result = await searchExperiment(experiment, code, {}, (progress, isFirstFind) => {
    if (!isFirstFind) return;
    find = progress().smallest;
    throw new Found();
  }).catch((error) => {
    if (!(error instanceof Found)) throw error;
  });
  if (result !== undefined) return conclusionOf(result);
  return (await judgeSchedule(withInterleaving(experiment, find), code)).verdict?.status ===
    'broken'
    ? 'broken'
    : 'does not replay';
}

describe('without a hint, the search finds at exactly the levels that allow it', () => {
  test.each(tests)('$name', async ({ runs, anomaly, levels }) => {
    const source = `export default ({ runs, siblings }) => {
      const [a, b] = Object.values(runs).map(({ results }) => Object.values(results).flat());
      return !(${anomaly});
    }`;
    const found = [];
    for (const level of allLevels) {
      const experiment = experimentOfProgram(parseProgram(runs), level);
      found.push([level, await conclusionAt({ ...experiment, rule: { title: 'test', source } })]);
    }
    expect(found).toEqual(
      allLevels.map((level) => [level, levels.includes(level) ? 'broken' : 'holds']),
    );
  });
});
