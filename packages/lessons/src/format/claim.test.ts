import { expect, test } from 'vitest';
import type { StoryFacts } from '../story/played-story.ts';
import { isTrue, parseClaim } from './claim.ts';

const reads = [
  { key: 'k', value: '12' },
  { key: 'l', value: 'nothing' },
  { key: 'k', value: '10' },
];
const facts: StoryFacts = {
  runs: [
    { name: 'ann', attempts: 2, failure: undefined, reads },
    { name: 'ben', attempts: 1, failure: 'function-failed', reads },
  ],
  keys: [{ key: 'k', stored: 'a|b', trips: 2 }],
};

test.each([
  ['ann k=10', 'ann k=12'],
  ['ann k=12,10', 'ann k=10,12'],
  ['ann k!=12', 'ann k!=10'],
  ['ann k=*', 'ann l=*'],
  ['ann l=nothing', 'ann unread=nothing'],
  ['ann k changed', 'ann l changed'],
  ['ann restarted', 'ben restarted'],
  ['ben refused', 'ben k=*'],
  ['stored k=a|b', 'stored k=a'],
  ['trips k=2', 'trips k=1'],
  ['ann k=10 or ann k=1 and ann k=2', 'ann k=10 and ann k=1 or ann k=2'],
])('%s is true, %s is not', (...claims) => {
  expect(claims.map((claim) => isTrue(parseClaim(claim)!, facts))).toEqual([true, false]);
});
