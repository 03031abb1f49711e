/**
 * At every event of every shipped lesson, at every level, the verdicts and joins follow from the drawn rows.
 */
import { allLevels } from '@stormglass/core';
import { playStory } from '@stormglass/lessons/engine';
import { parseLesson } from '@stormglass/lessons/read';
import { createElement } from 'react';
import { assert, expect, test } from 'vitest';
import { checkDrawing } from '../../../base/clock-glyph/testkit/check-drawing.ts';
import { lessonTexts } from '../testkit/lesson-text.ts';
import { rowsOf } from './rows.ts';
import { scriptOf } from './script.ts';
import { storyLayoutOf } from './story-layout.ts';
import { StoryPicture } from './StoryPicture.tsx';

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
        const scene = { script, stories: [story], rows, layout: storyLayoutOf([story]), event };
        const props = { scene, story, side: 0, anomalies: [], showsCut: false };
        const place = `${lesson.id}, step ${step}, event ${event}`;
        for (const kind of checkDrawing(createElement(StoryPicture, props), place).checked)
          checked.add(kind);
      }
    }
  }
  if (level === 'causal')
    expect([...checked].toSorted()).toEqual(['concurrent', 'covers', 'join', 'put']);
});
