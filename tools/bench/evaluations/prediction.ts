/**
 * The platform's overhead on a pipeline that computes for long and reads a large model.
 */
import { deepStrictEqual } from 'node:assert/strict';
import type { ApiClient } from '../harness/api-client.ts';
import type { Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import type { Bar } from '../harness/plot.ts';
import { sources } from './sources.ts';
import { comparisonTable } from '../report/comparison.ts';
import type { Contestant } from '../harness/measure.ts';
import { ONE_PROCESS, openRealModel, openSyntheticModel } from './prediction-models.ts';

const WARM_UP_PREDICTIONS = 12;

function tableOf([own, ...alone]: readonly Bar[]): Table {
  const beside = alone.map(({ name, median }) => ({ name, value: median }));
  return comparisonTable('Median ms', [{ name: 'Stormglass', value: Number(own?.median), beside }]);
}

async function run(context: Context): Promise<Result> {
  const { own, alone, cases, title, workload, differences } =
    (await context.attempt('The real model', () => openRealModel(context))) ??
    (await openSyntheticModel(context));
  const predicting = (name: string, client: ApiClient): Contestant => {
    let calls = 0;
    const call = async (): Promise<void> => {
      calls += 1;
      const { args, expected } = cases[calls % cases.length] ?? {};
      deepStrictEqual(await client.resultOfDag('predict', args), expected);
    };
    return { name, call };
  };
  const contestants = [
    predicting('Stormglass', own),
    ...(alone ? [predicting(ONE_PROCESS, context.clientOf(alone))] : []),
  ];
  await context.warmUp(contestants, { of: 'predictions', calls: WARM_UP_PREDICTIONS, clients: 1 });
  context.progress('The DAG and one process take turns');
  const bars = await context.latencies(contestants, {
    rounds: context.quick ? 5 : 10,
    turnMs: 600,
  });
  return {
    workload,
    tables: [tableOf(bars)],
    plots: [{ kind: 'bars', title, unit: 'ms', bars }],
    differences: [
      ...differences,
      'Stormglass lowers the priority of a function that computes for long. If other programs keep the cores busy, it gets a smaller share than the one process.',
    ],
  };
}

export const prediction: Benchmark = {
  name: 'prediction',
  title: 'Prediction serving',
  published: {
    text: "With a real model on AWS, Cloudburst took 1.07 times as long as one process. The authors' code has two pipelines, and which one was plotted is unconfirmed.",
    source: sources.cloudburstPlot,
    plot: {
      kind: 'bars',
      title: 'One prediction',
      unit: 'ms',
      bars: [
        { name: 'Cloudburst', median: 224, p99: 283 },
        { name: ONE_PROCESS, median: 209, p99: 218 },
        { name: 'SageMaker', median: 357, p99: 417 },
        { name: 'Lambda', median: 1_180, p99: 1_365 },
      ],
    },
  },
  run,
};
