import type { Evaluation } from '../evaluate/evaluation.ts';
import { aggregation } from './aggregation.ts';
import { consistency } from './consistency.ts';
import { elasticity } from './elasticity.ts';
import { prediction } from './prediction.ts';
import { retwis } from './retwis.ts';

/** In the order of the papers. */
export const evaluations: readonly Evaluation[] = [
  aggregation,
  consistency,
  prediction,
  retwis,
  elasticity,
];
