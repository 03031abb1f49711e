/** The address of the lesson that a DAG was copied from, as far as this browser knows. */
import type { DagName } from '@stormglass/core';
import { draftStorage } from '../storage/draft-storage.ts';

const PREFIX = 'stormglass.lesson-of.';

export const lessonOf = (dag: DagName): string | undefined => draftStorage.peek(PREFIX + dag);

export function setLessonOf(dag: DagName, lesson: string | undefined): void {
  if (lesson !== undefined) draftStorage.write(PREFIX + dag, lesson);
  else if (lessonOf(dag) !== undefined) draftStorage.remove(PREFIX + dag);
}
