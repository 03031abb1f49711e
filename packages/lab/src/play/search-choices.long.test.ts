import type { Experiment, Grain, Observation } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { code, experimentOf, loadTimeline } from '../testkit/lab-experiments.ts';
import { openSession } from './play-experiment.ts';

async function allEnds(experiment: Experiment, grain: Grain): Promise<Observation[]> {
  const ends: Observation[] = [];
  const interleavings: string[][] = [[]];
  for (const interleaving of interleavings) {
    const session = await openSession(experiment, code, { isTraced: false });
    for (const line of interleaving) await session.take(line);
    for (;;) {
      const [first, ...others] = session.choices(grain);
      if (first === undefined) break;
      interleavings.push(...others.map(({ line }) => [...interleaving, line]));
      interleaving.push(first.line);
      await session.take(first.line);
    }
    ends.push(session.observe());
    session.close();
  }
  return ends;
}

test('Timeline has 210 interleavings, and repeatable read runs twice in 96', async () => {
  const ends = await allEnds({ ...(await loadTimeline()), level: 'repeatable-read' }, 'call');
  expect(ends).toHaveLength(210);
  expect(ends.filter(({ runs }) => runs[0]!.attempts === 2)).toHaveLength(96);
});

test('a joining node branches at a key that changes from outside', async () => {
  const sources = {
    a: '() => 1',
    b: '() => 2',
    c: `(a, b, cloud) => { await cloud.get('l'); return cloud.get('k') }`,
  };
  const ends = await allEnds(
    experimentOf(sources, ['a>c', 'b>c'], { writes: [{ key: 'k', value: 1 }] }),
    'call',
  );
  expect(ends.map(({ runs }) => runs[0]!.results['c'])).toEqual([undefined, 1]);
});

test('only the grain of accesses finds an update lost within a call', async () => {
  const a = `(cloud) => cloud.put('k', ((await cloud.get('k')) ?? 0) + 1)`;
  const twice = experimentOf({ a }, [], { level: 'lww', runs: [{ name: 'other', function: 'a' }] });
  const totals = async (grain: Grain) =>
    new Set((await allEnds(twice, grain)).map(({ keys }) => keys[0]!.value));
  expect(await totals('call')).toEqual(new Set([2]));
  expect(await totals('access')).toEqual(new Set([1, 2]));
});

test('a function that polls ends in every interleaving', async () => {
  const a = `(cloud) => { while (!(await cloud.get('k'))) await new Promise((go) => setTimeout(go, 10)) }`;
  const ends = await allEnds(
    experimentOf({ a }, [], { level: 'lww', writes: [{ key: 'k', value: 1 }] }),
    'call',
  );
  expect(new Set(ends.map(({ runs }) => runs[0]!.status))).toEqual(new Set(['succeeded']));
});
