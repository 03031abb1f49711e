// Small runs whose keys would go to other customers in a new attempt or a retry.
import { describe, expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import { scenarioOfShapes } from '../workload/draw-shapes.ts';

const PAY = { kind: 'pay', onFault: 'throw' };
const [BEFORE, AFTER] = [
  ['ben', 'cy', 'dan'],
  ['ann', 'ben', 'cy', 'dan'],
];
const run = (customers, failsAt = 0, keys = 'call') => ({ customers: [customers], keys, failsAt });
const callees = (inner, isParallel = false) => ({ kind: 'callees', isParallel, size: 1, inner });
const list = (inner, more) => ({
  kind: 'list',
  hasEachKey: true,
  concurrency: 8,
  size: 1,
  inner,
  ...more,
});

async function play(step, world) {
  const whole = {
    do: 'shape',
    name: 'x',
    level: 'causal',
    top: 'node',
    workMs: 10,
    faults: [],
    ...step,
  };
  const scenario = { ...scenarioOfShapes([whole]), ...world };
  const options = { isStrict: false, keepsEvents: false, probes: false };
  const { simulation, violations } = await runSchedule({ seed: '1', scenario }, options);
  const { history = [] } = simulation ?? {};
  const marked = history
    .filter(({ kind }) => kind === 'marked')
    .map((mark) => mark.run.split('~')[0]);
  return {
    violations,
    outcomes: history
      .filter(({ kind }) => kind === 'billed')
      .map((end) =>
        marked.includes(end.run) && end.outcome === 'succeeded' ? 'marked' : end.outcome,
      ),
    charged: history
      .filter(({ hasActed }) => hasActed)
      .map(({ item }) => /"customer":"(\w+)"/u.exec(item)[1])
      .toSorted(),
  };
}

const numbered = (shape) => ({ shape, takesNumbers: true, runs: [run(['ben', 'cy', 'dan'])] });

const CASES = {
  'callees of a function': {
    top: 'function',
    shape: callees(PAY),
    runs: [run(BEFORE, 100), run(AFTER)],
  },
  'a list with eachKey in pages': {
    shape: { kind: 'rounds', waits: true, readsAnew: true, size: 3, inner: list(PAY) },
    runs: [run(BEFORE, 4), run(AFTER)],
  },
  'numbers in the nodes of a sub-DAG': numbered({
    kind: 'branches',
    isParallel: true,
    inners: [PAY, PAY, PAY],
  }),
  'numbers in parallel callees': numbered(callees(PAY, true)),
  'numbers in items that wait': numbered(list({ kind: 'wait', isFirst: false, inner: PAY })),
};

describe.each([undefined, 2027])('with the edition %s', (edition) => {
  test.each(Object.entries(CASES))('[FIT1] %s', async (_, step) => {
    const played = await play({ ...step, edition });
    console.log(_, edition, JSON.stringify(played));
    expect(played.violations).toEqual([]);
  });
});
