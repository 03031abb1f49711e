import { plainText, type Step } from '@stormglass/lessons';

/** The last sentence of the step that ends in a question mark, or else its title. */
export const questionOf = (step: Step): string =>
  plainText(step.prose)
    .split(/(?<=[.?!])\s+/u)
    .findLast((sentence) => sentence.endsWith('?')) ?? step.title;
