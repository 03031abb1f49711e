import type { Evaluation } from '../harness/evaluation.ts';
import { aggregation } from './aggregation.ts';
import { composition } from './composition.ts';
import { consistency } from './consistency.ts';
import { elasticity } from './elasticity.ts';
import { locality } from './locality.ts';
import { overload } from './overload.ts';
import { prediction } from './prediction.ts';
import { quiz } from './quiz.ts';
import { dependentReads } from './reads.ts';
import { retwis } from './retwis.ts';
import { throughput } from './throughput.ts';
import { workflows } from './workflows.ts';

/** The dependent reads, with which the README begins; the papers' evaluations in their order; our others. */
export const evaluations: readonly Evaluation[] = [
  dependentReads,
  composition,
  locality,
  aggregation,
  consistency,
  prediction,
  retwis,
  throughput,
  elasticity,
  workflows,
  overload,
  quiz,
];
