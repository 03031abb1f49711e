import type { ConsistencyLevel } from '@stormglass/core';
import type { Lesson, PlayedStory } from '@stormglass/lessons';
import { playStory } from '@stormglass/lessons/engine';
import { parseLesson } from '@stormglass/lessons/read';
import { assert, expect, test } from 'vitest';
import { linesAround } from '../../../base/story-stage/stage-frame.ts';
import { lookOf } from '../../../base/story-stage/stage-layout.ts';
import { lessonText, lessonTexts } from '../testkit/lesson-text.ts';
import { narrationOf } from './outcome.ts';
import { restOf } from './playback.ts';
import { type Scene, buildScene } from './scene.ts';
import { scriptOf, wholeScript } from './script.ts';
import { storyFrameOf } from './story-frame.ts';
import { versionsOf } from './story-session.ts';

function lessonOf(text: string): Lesson {
  const parsed = parseLesson(text);
  assert(parsed.ok);
  return parsed.lesson;
}

const played = new Map<string, Promise<PlayedStory>>();

function play(lines: readonly string[], level: ConsistencyLevel): Promise<PlayedStory> {
  const id = [level, ...lines].join('\n');
  if (!played.has(id)) played.set(id, playStory(lines, level));
  return played.get(id)!;
}

function sceneAt(lesson: Lesson, step: number, isHidden = false): Promise<Scene> {
  const script = scriptOf(lesson, step, isHidden);
  const second = script.maskIndex === undefined ? script.against : undefined;
  return buildScene(script, [script.level, second ?? script.level], play);
}

const frameOf = (scene: Scene, event = scene.event) =>
  storyFrameOf({ ...scene, event }, scene.stories.at(-1)!, scene.stories.length - 1);

/** The frame as a student would read it out. */
async function wordsAt(id: string, step: number, isHidden = false, event?: number) {
  const { cards, caches, tiles, messages, verdict } = frameOf(
    await sceneAt(lessonOf(lessonText(id)), step, isHidden),
    event,
  );
  return {
    cards: Object.fromEntries(
      Array.from(cards, ([name, card]) => [
        name,
        linesAround(card, 2)
          .map(({ status, was, value, mark }) =>
            status === 'done'
              ? [was && `was ${was}`, mark, value].filter(Boolean).join(' ')
              : status,
          )
          .join(', '),
      ]),
    ),
    copies: [
      ...[...caches].flatMap(([worker, held]) =>
        Array.from(held, ([key, { value }]) => `${worker} ${key}=${value}`),
      ),
      ...Array.from(tiles, ([name, { value }]) => `${name}=${value}`),
    ],
    messages: messages.map(
      ({ worker, mark, value, isHeld }) => `${worker} ${isHeld ? 'held' : mark} ${value}`,
    ),
    verdict: verdict?.title,
  };
}

test.each(lessonTexts.map(lessonOf))(
  'each story of $id has one layout, with a place for all that any event shows',
  async (lesson) => {
    const layouts = new Map<string, Scene['layout']>();
    for (let step = 1; step < (lesson.task?.step ?? lesson.steps.length + 1); step += 1)
      for (const isHidden of [true, false]) {
        const scene = await sceneAt(lesson, step, isHidden);
        if (scene.script.picture !== undefined) continue;
        const { script, layout, rows } = scene;
        const story = [script.level, ...script.lines].join();
        expect(layout, `step ${step}`).toEqual(layouts.get(story) ?? layout);
        layouts.set(story, layout);
        expect(layout.columns.length).toBeLessThanOrEqual(4);
        const places = layout.columns.flatMap(({ worker, cards, keys }) => [
          ...cards.map(({ id }) => id),
          ...keys.map((key) => `${worker} ${key}`),
        ]);
        for (let event = 0; event <= rows.length; event += 1) {
          const { cards, caches, tiles } = frameOf(scene, event);
          const held = [...caches].flatMap(([worker, copies]) =>
            Array.from(copies.keys(), (key) => `${worker} ${key}`),
          );
          expect(places).toEqual(expect.arrayContaining([...cards.keys(), ...held]));
          expect(layout.tiles).toEqual(expect.arrayContaining([...tiles.keys()]));
        }
      }
  },
);

test('a name has one look, and other names take the free ones, then grey', () => {
  const looksOf = (...people: string[]) => people.map((person) => lookOf(person, people));
  expect(looksOf('Dan', 'Cleo', 'Ben', 'Ann')).toEqual([3, 2, 1, 0]);
  expect(looksOf('Eve', 'Ben', 'Fay', 'Dan', 'Gil')).toEqual([0, 1, 2, 3, -1]);
});

test('a vote hides only its answer, and the reveal shows the messages and the verdict', async () => {
  expect(await wordsAt('the-lost-passenger', 3, true)).toMatchObject({
    cards: {
      'Ann.count@A': 'miss 10, ahead',
      'Ben.count@B': 'miss 10, ahead',
      'Cleo.total@C': 'asked',
    },
    copies: ['A aboard=10', 'B aboard=10', 'aboard=10'],
    verdict: undefined,
  });
  expect(await wordsAt('the-lost-passenger', 3)).toMatchObject({
    cards: { 'Ann.count@A': 'miss 10, lost 11', 'Ben.count@B': 'miss 10, write 11' },
    messages: ['A lost 11', 'B write 11', 'C miss 11'],
    verdict: 'Lost update',
  });
});

test('siblings are hidden only where they would answer the question', async () => {
  expect((await wordsAt('two-signs-at-once', 3, true)).copies).toEqual([
    'A sign=storm',
    'B sign=late',
    'sign=?',
  ]);
  expect((await wordsAt('two-signs-at-once', 3)).copies).toContain('sign=late | storm');
});

test('a lecture that tells the answer masks nothing before it', async () => {
  const scene = await sceneAt(lessonOf(lessonText('two-signs-at-once')), 2);
  const signOf = (isTold: boolean) =>
    frameOf({ ...scene, script: { ...scene.script, isTold } }).tiles.get('sign');
  expect(signOf(false)).toMatchObject({ value: '?', note: 'hidden until the answer' });
  expect(signOf(true)).toMatchObject({ value: 'late | storm', note: undefined });
});

test('a write leaves from the last function of its run, and a fetch from no function', async () => {
  const lines = ['init x=1', 'ann.f@A put y=2', 'ann.g@B get x'];
  const { messages } = frameOf(await buildScene(wholeScript(lines, 'lww'), ['lww'], play));
  expect(messages.map(({ key, to, card }) => [key, to, card])).toEqual([
    ['x', 'cache', undefined],
    ['y', 'store', 'Ann.g@B'],
  ]);
});

test('the set-up of a story has no caption, and the same line has one later on', async () => {
  const { events } = await play(['init x=1', 'warm B:x', 'ann.f@A get x', 'warm C:x'], 'lww');
  expect(events.map((_, at) => narrationOf(events.slice(0, at + 1)))).toEqual([
    undefined,
    undefined,
    undefined,
    'Another run on C reads x',
  ]);
});

test.each([
  ['lww', '2', true],
  ['lww', '1', false],
  ['causal', '2', false],
] as const)('at %s, the value %s after a 1 names its version: %s', async (level, value, names) => {
  const story = await play(['init x=1', `ann.f@A put x=${value}`], level);
  expect(versionsOf(story, 'x').isKnownByValue?.(story.versions.at(-1)!.vector)).toBe(names);
});

test('an update waits until its push, and a write that loses is still sent', async () => {
  expect((await wordsAt('a-cache-hit', 4)).messages).toEqual([
    'B miss 10',
    'B write 9',
    'A held 9',
  ]);
  expect((await wordsAt('a-cache-hit', 6)).messages).toEqual(['A update 9']);
  expect((await wordsAt('the-clock-on-the-wall', 2)).messages).toContain('B lost closed');
});

test('a crash shows nothing of the next attempt, and no message for the write that died', async () => {
  const { cards, copies, messages } = await wordsAt('the-machine-dies', 2);
  expect(cards).not.toHaveProperty(['Cleo.reserve@B']);
  expect([copies, messages]).toEqual([['taken=0'], []]);
});

test('a second level replays from its first difference, and strikes out the other value', async () => {
  const scene = await sceneAt(lessonOf(lessonText('one-trip-two-prices')), 4);
  expect(scene.rows[restOf(scene)]?.head).toMatchObject({ node: 'bill', value: '10' });
  expect((await wordsAt('one-trip-two-prices', 4)).cards['Cleo.bill@B']).toBe('was 10 upstream 12');
});

test.each([
  ['the-lost-passenger', 1, 1],
  ['the-lost-passenger', 2, 1],
  ['a-cache-hit', 6, 6],
  ['two-signs-at-once', 1, 1],
  ['before-after-or-concurrent', 1, 0],
])(
  '%s, step %i, rests after %i events: the set-up and the earlier steps',
  async (id, step, rest) => {
    expect(restOf(await sceneAt(lessonOf(lessonText(id)), step))).toBe(rest);
  },
);

test('the step that describes the cut opens it', () => {
  const lesson = lessonOf(lessonText('a-causal-cut'));
  expect([5, 6].map((step) => scriptOf(lesson, step, false).opensCut)).toEqual([false, true]);
});
