import { canonicalSolution, digestOf, type LessonWithTask, plainText } from '@stormglass/lessons';

/** Files list the right tries last. This order hides that, and is the same on every phone. */
export const shuffledTries = ({ id, task }: LessonWithTask) =>
  task.tries
    .map(({ title, why, lines }) => ({
      digest: digestOf(id + plainText(title)),
      title,
      why,
      solution: canonicalSolution(task, lines.join('\n')),
    }))
    .toSorted((a, b) => (a.digest < b.digest ? -1 : 1));
