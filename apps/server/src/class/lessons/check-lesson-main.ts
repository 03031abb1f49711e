/**
 * A thread on which uploaded lessons are checked.
 */
import { analyzeFunction } from '@stormglass/functions/source';
import { checkLesson, countInterleavings } from '@stormglass/lessons/engine';
import { answerTasks } from '@stormglass/node/thread';
import type { CheckedLesson } from './lesson-checker.ts';

answerTasks(async (text: string): Promise<CheckedLesson> => {
  const { lesson, problems, warnings } = await checkLesson(text, { analyzeFunction });
  if (lesson === undefined || problems.length > 0) return { ok: false, problems };
  const ways = lesson.task === undefined ? 0 : countInterleavings(lesson.task);
  return { ok: true, id: lesson.id, ways, warnings };
});
