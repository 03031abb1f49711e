import { canonicalSolution, digestOf, type Lesson } from '@stormglass/lessons';

/** Files list the right tries last. This order hides that, and is the same on every phone. */
export const shuffledTries = ({ id, task }: Lesson) =>
  task.tries
    .map(({ title, why, lines }) => ({
      title,
      why,
      solution: canonicalSolution(task, lines.join('\n')),
    }))
    .toSorted((a, b) => (digestOf(id + a.title) < digestOf(id + b.title) ? -1 : 1));
