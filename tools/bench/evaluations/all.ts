import type { Evaluation } from '../evaluate/evaluation.ts';
import { composition } from './composition.ts';
import { locality } from './locality.ts';
import { throughput } from './throughput.ts';

/** In the order of the papers. */
export const evaluations: readonly Evaluation[] = [composition, locality, throughput];
