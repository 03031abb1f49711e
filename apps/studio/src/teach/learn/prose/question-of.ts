import { plainText, type Step } from '@stormglass/lessons';

/** The last sentence of the step that ends in a question mark, or else its title. */
export const questionOf = (step: Step): string =>
  step.prose
    .flatMap((block) => plainText([block]).split(/(?<=[.?!])\s+/u))
    .findLast((sentence) => sentence.endsWith('?')) ?? plainText(step.title);
