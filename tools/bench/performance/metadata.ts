/** The part of `npm run metadata` that docs/results/performance.md quotes. */
import { REGISTRATION_PACE } from '@stormglass/runtime';
import { PUBLISHED_WORKLOAD } from '../evaluations/simulated/anomalies/published-workload.ts';
import { measureMetadata } from '../evaluations/simulated/metadata/measure-metadata.ts';
import type { MetadataSize } from '../evaluations/simulated/metadata/metadata-of.ts';
import { barOf } from '../harness/context.ts';
import type { Bar } from '../harness/plot.ts';

const bytesOf = (name: string, sizes: readonly MetadataSize[]): Bar =>
  barOf(
    name,
    sizes.map(({ bytes }) => bytes),
  );

export interface MetadataFigures {
  readonly executions: number;
  /** The bytes of a version, by where it is counted. */
  readonly sizes: readonly (Bar & { readonly zipf: number })[];
}

export async function measureQuotedMetadata(): Promise<MetadataFigures> {
  const sizes: MetadataFigures['sizes'][number][] = [];
  for (const zipf of [1, 1.5]) {
    const { stored, sent } = await measureMetadata({
      workload: { ...PUBLISHED_WORKLOAD, zipf },
      level: 'causal',
      pace: REGISTRATION_PACE,
    });
    sizes.push(
      { zipf, ...bytesOf('in storage', stored) },
      { zipf, ...bytesOf('sent to caches', sent) },
    );
  }
  return { executions: PUBLISHED_WORKLOAD.executions, sizes };
}
