/** Opens a story in the Lab. The page loads this when it is asked for. */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Lesson } from '@stormglass/lessons';
import { experimentOfStory } from '@stormglass/lessons/lab';
import { withBase } from '../../../base/address/base-path.ts';
import { encodeLink } from '../../lab/link/encode-link.ts';
import { showNotice } from '../state/notice.ts';

export async function openInLab(
  lesson: Lesson,
  step: number,
  lines: readonly string[],
  level: ConsistencyLevel,
): Promise<void> {
  const link = await encodeLink(experimentOfStory(lesson, lines, level));
  if (link.ok) location.assign(withBase(`/lab?lesson=${lesson.id}&step=${step}${link.hash}`));
  else showNotice(`This story is too long for the Lab: ${link.reason}`);
}
