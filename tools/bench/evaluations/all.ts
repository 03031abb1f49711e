import type { Evaluation } from '../evaluate/evaluation.ts';

/** In the order of the papers. */
export const evaluations: readonly Evaluation[] = [];
