import type { Evaluation } from '../harness/evaluation.ts';
import { aggregation } from './aggregation.ts';
import { composition } from './composition.ts';
import { consistency } from './consistency.ts';
import { elasticity } from './elasticity.ts';
import { locality } from './locality.ts';
import { overload } from './overload.ts';
import { prediction } from './prediction.ts';
import { retwis } from './retwis.ts';
import { throughput } from './throughput.ts';
import { workflows } from './workflows.ts';

/** The papers' evaluations in their order, and then our own. */
export const evaluations: readonly Evaluation[] = [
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
