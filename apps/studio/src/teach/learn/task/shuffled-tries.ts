import { hashOfText } from '@stormglass/core';
import { canonicalSolution, type LessonWithTask, plainText } from '@stormglass/lessons';

/** Files list the right tries last. This order hides that, and is the same on every phone. */
export const shuffledTries = ({ id, task }: LessonWithTask) =>
  task.tries
    .map(({ title, why, lines }) => ({
      hash: hashOfText(id + plainText(title)),
      title,
      why,
      solution: canonicalSolution(task, lines.join('\n')),
    }))
    .toSorted((a, b) => a.hash - b.hash);
