import type { Evaluation } from '../harness/evaluation.ts';
import { aggregation } from './aggregation.ts';
import { composition } from './composition.ts';
import { consistency } from './consistency.ts';
import { elasticity } from './elasticity.ts';
import { locality } from './locality.ts';
import { overload } from './overload.ts';
import { prediction } from './prediction.ts';
import { dependentReads } from './reads.ts';
import { retwis } from './retwis.ts';
import { throughput } from './throughput.ts';
import { workflows } from './workflows.ts';

/** What a cache beside the code gains, then the papers' evaluations in their order, and then the rest of ours. */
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
];
