/**
 * The platform's overhead on a pipeline that computes for long and reads a large model.
 */
import { deepStrictEqual } from 'node:assert/strict';
import type { ApiClient } from '../harness/api-client.ts';
import type { Context } from '../harness/context.ts';
import type { Evaluation, Result } from '../harness/evaluation.ts';
import type { Bar } from '../harness/plot.ts';
import { sources } from './sources.ts';
import { compareTimes, figure } from '../report/wording.ts';
import {
  combine,
  infer,
  LAYER_WIDTHS,
  makeImage,
  makeWeights,
  predict,
  resize,
} from '../contestants/functions/model.ts';
import type { Contestant } from '../harness/measure.ts';

const ONE_PROCESS = 'one process';

const asJson = (bytes: Buffer) => ({ $bytes: bytes.toString('base64') });

async function install(api: ApiClient, weights: Buffer): Promise<void> {
  const stages = { resize: String(resize), infer: String(infer), combine: String(combine) };
  await api.register(stages);
  await api.putKey('model', asJson(weights));
  await api.putDag('predict', {
    nodes: Object.keys(stages).map((id) => ({ id, function: id })),
    edges: [
      { from: 'resize', to: 'infer', parameter: 'patches' },
      { from: 'infer', to: 'combine', parameter: 'scores' },
    ],
  });
}

function findingOf([own, alone]: readonly Bar[]): string {
  const ms = Number(own?.median);
  const taken = `A prediction takes ${figure(ms)} ms in Stormglass`;
  if (alone === undefined) return `${taken}.`;
  return (
    `${taken}, which is ${compareTimes(ms, alone.median)} the same code in one process ` +
    `(${figure(alone.median)} ms). The ratio is ${(ms / alone.median).toFixed(2)}; Cloudburst published 1.07.`
  );
}

async function run(context: Context): Promise<Result> {
  const weights = makeWeights();
  const cases = [1, 2, 3]
    .map(makeImage)
    .map((image) => ({ image: asJson(image), expected: predict(image, weights) }));
  const predicting = (name: string, client: ApiClient): Contestant => {
    let calls = 0;
    const call = async (): Promise<void> => {
      calls += 1;
      const { image, expected } = cases[calls % cases.length] ?? {};
      const args = { resize: { image }, infer: { model: { $ref: 'model' }, widths: LAYER_WIDTHS } };
      deepStrictEqual(await client.resultOfDag('predict', args), expected);
    };
    return { name, call };
  };
  const api = context.clientOf(await context.stormglass());
  await install(api, weights);
  const alone = await context.contestant(ONE_PROCESS, 'predictor');
  context.progress('The DAG and one process take turns');
  const bars = await context.latencies(
    [
      predicting('Stormglass', api),
      ...(alone ? [predicting(ONE_PROCESS, context.clientOf(alone))] : []),
    ],
    { rounds: context.quick ? 5 : 20, turnMs: 600, warmUpMs: 2_000 },
  );
  return {
    workload:
      'A chain of three functions resizes an image of 256 × 256 pixels, runs a neural network on it, and picks ' +
      `the five best classes. The network is synthetic: plain JavaScript, with ${figure(weights.length / 1e6)} MB ` +
      'of seeded weights, since functions can use neither machine code nor WebAssembly. One client.',
    finding: findingOf(bars),
    plots: [{ kind: 'bars', title: 'One prediction, by a synthetic model', unit: 'ms', bars }],
    differences: [
      'Both run the same code behind HTTP, and write nothing.',
      'One process keeps the weights in a variable. Stormglass reads them from a key at every call, through its cache, and traces the run.',
      'Stormglass lowers the priority of a worker that computes for long. If other programs keep the cores busy, it gets about half the share of the one process.',
    ],
  };
}

export const prediction: Evaluation = {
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
