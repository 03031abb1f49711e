import type { ConsistencyLevel } from '@stormglass/core';
import { parseLesson } from '@stormglass/lessons/read';
import { playStory } from '@stormglass/lessons/engine';
import { assert, describe, expect, it } from 'vitest';
import { lessonText } from '../testkit/lesson-text.ts';
import { cutOf } from './cut.ts';
import { eventsOf, isDifferent, rowsOf } from './rows.ts';
import { scriptOf } from './script.ts';
import { storyLayoutOf } from './story-layout.ts';
import { versionsViewOf } from './versions-view.ts';

async function sceneAt(id: string, step: number, isHidden: boolean, level?: ConsistencyLevel) {
  const parsed = parseLesson(lessonText(id));
  assert(parsed.ok);
  const script = scriptOf(parsed.lesson, step, isHidden);
  const story = await playStory(script.lines, level ?? script.level);
  return { script, story, rows: rowsOf([story], script) };
}

describe('an open question', () => {
  it.each([
    ['a-cache-hit', 5, '10 10 10 10 9 ?'],
    ['one-trip-two-prices', 5, '10 10 10 12 12 ?'],
    ['the-lost-passenger', 3, '10 10 10 ? ? ?'],
    ['the-machine-dies', 3, '0 0 1 ? ?'],
  ])('shows the premise and no result in %s', async (id, step, values) => {
    const { rows } = await sceneAt(id, step, true);
    expect(rows.flatMap(({ head }) => head.value || []).join(' ')).toBe(values);
    expect(rows.at(-1)?.head.mark).toBeUndefined();
  });

  it('looks the same whether or not the run starts again', async () => {
    const plain = await sceneAt('a-causal-cut', 5, true);
    const restarting = await sceneAt('a-causal-cut', 5, true, 'causal-cut');
    expect(restarting.rows.at(-1)).toEqual(plain.rows.at(-1));
  });
});

it('has a word for a flush beside the level that refuses it', async () => {
  const { script, story } = await sceneAt('the-machine-dies', 5, false);
  const rows = rowsOf([story, await playStory(script.lines, 'serializable')], script);
  const values = rows.filter(isDifferent).map(({ cells }) => cells.map((cell) => cell?.value));
  expect(values).toContainEqual(['done', 'refused']);
  expect(values.flat()).not.toContain('');
});

it('aligns two levels, and gives a second attempt rows of its own', async () => {
  const { script, story } = await sceneAt('a-causal-cut', 7, false);
  const rows = rowsOf([story, await playStory(script.lines, 'causal-cut')], script);
  expect(rows.filter(isDifferent).map(({ cells }) => cells.map((cell) => cell?.value))).toEqual([
    ['baby', 'does not fit'],
    [undefined, 'family'],
    [undefined, 'baby'],
  ]);
});

it.each([
  [
    'a-causal-cut',
    6,
    'causal',
    'the audience everyone and the photo baby. An arrow comes in from the audience family.',
  ],
  ['a-causal-cut', 6, 'causal-cut', 'the audience family and the photo baby. No arrow comes in.'],
  ['word-of-mouth', 3, 'lww', 'An arrow comes in from the weather storm.'],
  ['word-of-mouth', 5, 'causal-cut', 'No arrow comes in.'],
  ['an-answer-without-a-question', 3, 'lww', 'An arrow comes in from the question where.'],
  ['one-trip-two-prices', 3, 'lww', 'A cut has only one version of a key.'],
] as const)('says the cut of %s, step %i, at %s', async (id, step, level, words) => {
  const { story, rows } = await sceneAt(id, step, false, level);
  expect(cutOf(story, eventsOf(rows, 0))?.sentence).toContain(words);
});

it('shows what each replica has, but not the join that a question asks for', async () => {
  const { rows } = await sceneAt('likes-in-any-order', 5, true);
  expect(
    rows
      .slice(1)
      .map(({ head }) => head.event?.replicas.map(({ value }) => value).join() ?? head.value),
  ).toEqual(['10,10,10', '11,10,10', '11,11,10', '11,12,10', '11,12,11', '11,12,12', '?']);
});

async function versionsAt(id: string, step: number, isHidden: boolean, event?: number) {
  const { script, story, rows } = await sceneAt(id, step, isHidden);
  return versionsViewOf(
    { script, stories: [story], rows, layout: storyLayoutOf([story]), event: event ?? rows.length },
    0,
  );
}

it.each([
  ['an open question has its two writes as asked, without their order', 7, true, 'island harbour'],
  ['its answer shows their order', 7, false, 'island harbour'],
  ['a step without a comparison has all writes so far', 5, false, 'north east south harbour'],
])('%s', async (_, step, hidesOrder, values) => {
  expect(await versionsAt('before-after-or-concurrent', step, hidesOrder)).toMatchObject({
    hidesOrder,
    writes: values.split(' ').map((value) => ({ value })),
  });
});

it('draws no write after the selected event', async () => {
  expect(await versionsAt('before-after-or-concurrent', 5, false, 3)).toMatchObject({
    writes: [{ by: 'Ann on A' }, { by: 'Ben on B' }],
  });
});

it.each([
  [true, ['B', 'C']],
  [false, ['A', 'B', 'C']],
])('shows the shares that gossip brings only with the answer: %s', async (isHidden, writers) => {
  expect(await versionsAt('likes-in-any-order', 3, isHidden)).toMatchObject({
    places: [{ title: 'Replica s1' }, { shares: writers.map((writer) => ({ writer })) }],
    workers: ['Ann on worker A', 'Ben on worker B', 'Crowd on worker C'],
  });
});
