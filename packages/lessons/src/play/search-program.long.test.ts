import { expect, test } from 'vitest';
import type { StoryFacts } from '../story/played-story.ts';
import { countBrokenRuns } from './ordinary-runs.ts';
import { playStory } from './play-story.ts';
import { searchProgram, type SearchRule } from './search-program.ts';

const linesOf = (text: string): string[] => text.split(/[;\n]/u);
const ruleOf = (kind: SearchRule['kind'], values: string): SearchRule => ({
  kind,
  text: `${kind} ${values}`,
  isTrue: ({ runs }: StoryFacts) =>
    runs
      .find(({ name }) => name === 'cleo')
      ?.reads.map(({ value }) => value)
      .join() === values,
});

const photo = linesOf(`init audience=everyone; init photo=harbour; late A; maybe warm D:audience
  ann.restrict@A get audience; ann.restrict@A put audience=family; ann-later continues ann
  ann-later.publish@A get audience; ann-later.publish@A get photo; ann-later.publish@A put photo=baby
  cleo.ask@C get audience; cleo.show@D get photo`);
const noLeak = ruleOf('never', 'everyone,baby');

test('a broken rule comes with a story that breaks it again', async () => {
  const result = await searchProgram(photo, [noLeak], 'causal');
  expect(result).toMatchObject({ verdict: 'broken', ways: 5, waysTotal: 30, rule: noLeak.text });
  const story = await playStory('schedule' in result ? result.schedule : [], 'causal');
  expect(noLeak.isTrue(story.facts)).toBe(true);
});

test('a rule holds only after all interleavings, and only if what should happen does', async () => {
  const rules = [noLeak, ruleOf('sometimes', 'family,baby')];
  expect(await searchProgram(photo, rules, 'causal-cut')).toEqual({
    verdict: 'holds',
    ways: 30,
    waysTotal: 30,
  });
  expect(
    await searchProgram(photo, [ruleOf('sometimes', 'everyone,baby')], 'causal-cut'),
  ).toMatchObject({ verdict: 'never-happens' });
});

test('an argument is read in its turn, so it hides no race', async () => {
  const lines = [...photo.slice(0, -1), 'cleo.show@D argument photo'];
  expect(await searchProgram(lines, [noLeak], 'causal')).toMatchObject({ verdict: 'broken' });
});

test('at its limit of interleavings the search gives no verdict', async () => {
  const options = { interleavingsMax: 3 };
  expect(await searchProgram(photo, [noLeak], 'causal-cut', options)).toMatchObject({
    verdict: 'over-budget',
    ways: 3,
  });
});

test('after 2,000 interleavings the search gives no verdict', async () => {
  const lines = Array.from({ length: 7 }, () => 'maybe late A');
  expect(await searchProgram(lines, [], 'lww')).toMatchObject({
    verdict: 'over-budget',
    ways: 2_000,
  });
});

test('a program with too many interleavings to list can still be broken', async () => {
  const lines = Array.from(
    { length: 40 },
    (_, index) => `${index % 2 === 0 ? 'cleo' : 'dan'}@A get k`,
  );
  expect(await searchProgram(lines, [ruleOf('always', '1')], 'lww')).toMatchObject({
    verdict: 'broken',
    ways: 1,
  });
});

test('a search can be aborted', async () => {
  const controller = new AbortController();
  const options = { signal: controller.signal, onProgress: () => controller.abort() };
  await expect(searchProgram(photo, [], 'lww', options)).rejects.toThrow('aborted');
});

test.each([
  ['a@A get k; b@B get k; a after b; b continues a', 'makes b wait for itself'],
  ['a@A get k; a after bob', 'names bob, which is not a run. Use one of: a.'],
  ['a@A get k; maybe clock A +1min', 'Leave out "maybe"'],
  ['a@A get k; maybe a@A get l', 'is a part of a longer run'],
  ['maybe crash A; a@C get k', 'Run it on A.'],
])('the last line of "%s" is refused', async (text, message) => {
  const lines = linesOf(text);
  await expect(searchProgram(lines, [], 'lww')).rejects.toMatchObject({
    lineIndex: lines.length - 1,
    message: expect.stringContaining(message),
  });
});

test('ordinary runs race unless they are ordered, and the same ones every time', async () => {
  const race = linesOf('ann@A put k=1; cleo@B get k');
  const count = (lines: string[]) => countBrokenRuns(lines, [ruleOf('always', '1')], 'lww', 40);
  const broken = await count(race);
  expect(broken).toBeGreaterThan(0);
  expect(broken).toBeLessThan(40);
  expect(await count(race)).toBe(broken);
  expect(await count([...race, 'cleo after ann'])).toBe(0);
});
