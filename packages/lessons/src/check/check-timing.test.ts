import { assert, expect, test } from 'vitest';
import { storiesOf } from '../format/stories.ts';
import { playStory } from '../play/play-story.ts';
import { parseLesson } from '../read/parse-lesson.ts';
import { timeRun } from '../format/timing.ts';
import { shipped } from '../testkit/shipped.ts';
import { checkStory } from './check-story.ts';
import { Findings } from './findings.ts';

const { text } = shipped.find(({ lesson }) => lesson.id === 'why-a-cache')!;

async function problemsWith(from: string, to: string): Promise<string[]> {
  const changed = text.replace(from, to);
  const parsed = parseLesson(changed);
  if (!parsed.ok) return parsed.problems.map(({ detail }) => detail);
  const findings = new Findings(changed);
  await checkStory(storiesOf(parsed.lesson)[0]!, findings);
  return findings.problems.map(({ detail }) => detail);
}

test.each([
  ['cold ann → 7.4 ms', 'cold ann -> 7.4ms', undefined],
  ['cold ann → 7.4 ms', 'cold ann → 7 ms', '"cold ann" takes 7.4 ms, not 7 ms. Write "→ 7.4 ms".'],
  ['warm ben → 1.5 ms', 'warm ann → 7.4 ms', 'A read of ann misses, so its caches are not warm.'],
  ['warm ben → 1.5 ms', 'cold ben → 1.5 ms', 'No read of ben misses, so its caches are not cold.'],
  ['warm ben → 1.5 ms', 'warm bob → 1.5 ms', 'There is no run "bob".'],
  ['warm ben → 1.5 ms', 'hot ben → 1.5 ms', '"hot ben" is not a line of a block "timing".'],
  ['trip 1 ms', 'trip 1 s', 'A trip takes more than 0'],
  ['reads 20', 'reads 0', 'A run makes 1 to 200 reads'],
])('%s as %s', async (from, to, problem) => {
  expect(await problemsWith(from, to)).toEqual(problem ? [expect.stringContaining(problem)] : []);
});

test('the simulated misses stay, further reads hit, and writes cost trips', async () => {
  const story = await playStory(
    [
      'ann.one@A get x',
      'ann.one@A get y',
      'ann.two@A get x',
      'ann.two@A put y=1',
      'ann.two@A put z=1',
    ],
    'lww',
  );
  const counts = (kind: 'cold' | 'no-cache', reads?: number) => {
    const { trips, hits, parts } = timeRun(story, { kind, run: 'ann' }, { reads });
    assert(parts.every((part) => part.kind !== 'hop'));
    return [trips, hits];
  };
  expect([counts('cold'), counts('cold', 30), counts('no-cache'), counts('no-cache', 30)]).toEqual([
    [3, 1],
    [3, 28],
    [7, 0],
    [34, 0],
  ]);
});
