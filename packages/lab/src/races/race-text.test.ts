import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { preventionText, racesHeadline } from './race-text.ts';

const holds = {
  status: 'complete',
  tried: 2,
  broken: 0,
  unjudged: 0,
  unfinished: 0,
  isConcurrent: true,
  missing: [],
  missingKeys: [],
};
const broken = { ...holds, broken: 1 };
const sampled = { ...holds, status: 'sampled' };
const levelsWith = (others) => ({
  levels: { ...Object.fromEntries(allLevels.map((level) => [level, broken])), ...others },
});

test.each([
  [{}, 'No level prevents it.'],
  [{ causal: holds, 'causal-cut': holds }, 'Causal and Causal cut prevent it.'],
  [{ serializable: holds }, 'Serializable prevents it.'],
  [
    { serializable: { ...holds, tried: 6, unjudged: 6, unfinished: 6 } },
    'No level prevents it. At Serializable, its runs fail.',
  ],
  [{ causal: sampled }, 'A sample of orders did not show it at Causal.'],
  [{ causal: undefined }, 'No verdict at Causal: The search did not get to it.'],
])('only a complete search says that a level prevents a race: %#', (others, text) => {
  expect(preventionText(levelsWith(others), false)).toBe(text);
});

test.each([
  [[holds, holds], 'No race with these rivals, inputs and data.'],
  [[holds, sampled], 'No race in the orders that were tried.'],
  [[{ ...holds, isConcurrent: false }], 'No verdict: nothing ran side by side.'],
  [[holds, { ...holds, unjudged: 1 }], 'No verdict: some orders could not be judged.'],
  [[holds, undefined], 'No verdict: some orders could not be judged.'],
  [[holds, { ...holds, blindSpots: ['fetch'] }], 'No race found, but not everything was judged.'],
  [[{ ...holds, unfinished: 2 }], 'No race found, but runs failed.'],
  [
    [{ ...holds, coverage: { writtenKeys: [], absentKeys: ['k'] } }],
    'No verdict: the runs find no data, and write nothing.',
  ],
  [
    [{ ...holds, coverage: { writtenKeys: ['k'], missingCallees: ['f'] } }],
    'No race found, but not everything was judged.',
  ],
])('without a find, the headline claims no more than was shown: %#', (results, text) => {
  const trials = results.map((result) => ({ result }));
  expect(racesHeadline({ status: 'done', races: [], omissions: [], trials })).toBe(text);
});
