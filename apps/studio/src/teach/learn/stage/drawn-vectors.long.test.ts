/**
 * At every event of every shipped lesson, at every level, the verdicts and joins follow from the drawn rows.
 */
import { allLevels } from '@stormglass/core';
import { playStory } from '@stormglass/lessons/engine';
import { parseLesson } from '@stormglass/lessons/read';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { assert, expect, test } from 'vitest';
import { checkDrawing } from '../../../base/clock-glyph/testkit/check-drawing.ts';
import { lessonText, lessonTexts } from '../testkit/lesson-text.ts';
import { rowsOf } from './rows.ts';
import { scriptOf } from './script.ts';
import { StoryPicture } from './StoryPicture.tsx';

const room = { panes: 2, lines: 3, caches: 2, keys: 2 };

test.each(allLevels)('at %s', async (level) => {
  const checked = new Set<string>();
  for (const text of lessonTexts) {
    const parsed = parseLesson(text);
    assert(parsed.ok);
    const { lesson } = parsed;
    const played = new Map<string, ReturnType<typeof playStory>>();
    for (let step = 1; step <= lesson.steps.length; step += 1) {
      const script = scriptOf(lesson, step, false);
      if (script.timing && script.level !== level) continue;
      const id = JSON.stringify(script.lines);
      const playing = played.get(id) ?? playStory(script.lines, level);
      played.set(id, playing);
      const story = await playing;
      const rows = rowsOf([story], script);
      for (let event = 1; event <= rows.length; event += 1) {
        const scene = { script, stories: [story], rows, event };
        const props = { scene, story, side: 0, anomalies: [], showsCut: false, room };
        const place = `${lesson.id}, step ${step}, event ${event}`;
        for (const kind of checkDrawing(createElement(StoryPicture, props), place).checked)
          checked.add(kind);
      }
    }
  }
  if (level === 'causal')
    expect([...checked].toSorted()).toEqual(['concurrent', 'covers', 'join', 'put']);
});

test('beside another level, a slide shows the cache that reads, and not those of the siblings', async () => {
  const parsed = parseLesson(lessonText('two-signs-at-once'));
  assert(parsed.ok);
  const script = scriptOf(parsed.lesson, 5, false);
  const story = await playStory(script.lines, 'causal');
  const stories = [story, await playStory(script.lines, 'lww')];
  const rows = rowsOf(stories, script);
  const picture = createElement(StoryPicture, {
    scene: { script, stories, rows, event: rows.length },
    story,
    side: 0,
    anomalies: [],
    showsCut: false,
    room: { ...room, panes: 1, isSlide: true },
  });
  expect(renderToStaticMarkup(picture).match(/Cache of \w+/gu)).toEqual(['Cache of C']);
});
