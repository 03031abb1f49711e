/** The part of `npm run metadata` that docs/results/evaluation.md quotes. */
import { REGISTRATION_PACE } from '@stormglass/runtime';
import { PUBLISHED_WORKLOAD } from './simulated/anomalies/published-workload.ts';
import { measureMetadata } from './simulated/metadata/measure-metadata.ts';
import type { MetadataSize } from './simulated/metadata/metadata-of.ts';
import type { Benchmark, Result } from '../harness/benchmark.ts';
import { barOf } from '../harness/context.ts';
import type { Bar } from '../harness/plot.ts';
import { figure } from '../report/wording.ts';

const bytesOf = (name: string, sizes: readonly MetadataSize[]): Bar =>
  barOf(
    name,
    sizes.map(({ bytes }) => bytes),
  );

async function run(): Promise<Result> {
  const rows: string[][] = [];
  for (const zipf of [1, 1.5]) {
    const { stored, sent } = await measureMetadata({
      workload: { ...PUBLISHED_WORKLOAD, zipf },
      level: 'causal',
      pace: REGISTRATION_PACE,
    });
    for (const { name, median, p99 = median } of [
      bytesOf('in storage', stored),
      bytesOf('sent to caches', sent),
    ])
      rows.push([name, zipf.toFixed(1), figure(median), figure(p99)]);
  }
  const bytes = `Bytes of a version, in ${figure(PUBLISHED_WORKLOAD.executions)} DAGs`;
  return { tables: [{ head: [bytes, 'Zipf', 'Median', 'p99'], rows }] };
}

export const metadata: Benchmark = {
  name: 'metadata',
  title: 'Version metadata',
  level: 'causal',
  run,
};
