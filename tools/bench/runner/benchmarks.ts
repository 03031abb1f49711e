/** Every benchmark. `npm run bench` and `npm run evaluate` select from this list. */
import { aggregation } from '../evaluations/aggregation.ts';
import { compareCompositions } from '../evaluations/composition-table.ts';
import { composition } from '../evaluations/composition.ts';
import { consistency } from '../evaluations/consistency.ts';
import { elasticity } from '../evaluations/elasticity.ts';
import { locality } from '../evaluations/locality.ts';
import { metadata } from '../evaluations/metadata.ts';
import { overload } from '../evaluations/overload.ts';
import { prediction } from '../evaluations/prediction.ts';
import { quiz } from '../evaluations/quiz.ts';
import { dependentReads } from '../evaluations/reads.ts';
import { retwis } from '../evaluations/retwis.ts';
import { throughput } from '../evaluations/throughput.ts';
import { workflows } from '../evaluations/workflows.ts';
import type { Benchmark, PrintingBenchmark } from '../harness/benchmark.ts';
import { shortened, WARM_UP_CALLS } from '../harness/warm-up.ts';
import { measureAcrossRuns } from '../measurements/across-runs.ts';
import { measureBodies } from '../measurements/bodies.ts';
import { measureBuilds } from '../measurements/builds.ts';
import { measureChats } from '../measurements/chats.ts';
import { measureClass } from '../measurements/class.ts';
import { measureCluster } from '../measurements/cluster.ts';
import { measureCommands } from '../measurements/commands.ts';
import { measureCounter } from '../measurements/counter.ts';
import { measureDeploys } from '../measurements/deploys.ts';
import { measureEditor } from '../measurements/editor.ts';
import { measureForgetting } from '../measurements/forgetting.ts';
import { measureGlobals } from '../measurements/globals.ts';
import { measureGrowth } from '../measurements/growth.ts';
import { measureMerges } from '../measurements/merges.ts';
import { measureNeighbours, measureQuotedNeighbours } from '../measurements/neighbours.ts';
import { measureOrders } from '../measurements/orders.ts';
import { measurePolls } from '../measurements/polls.ts';
import { measurePython } from '../measurements/python.ts';
import { measureQueries } from '../measurements/queries.ts';
import { measureQuotedRatios, measureRatios } from '../measurements/ratios.ts';
import { measureRelay } from '../measurements/relay.ts';
import * as results from '../measurements/results.ts';
import { measureRetwis } from '../measurements/retwis.ts';
import { measureSizes } from '../measurements/sizes.ts';
import { measureQuotedSpaces, measureSpaces } from '../measurements/spaces.ts';
import { measureStreams } from '../measurements/streams.ts';
import { measureWaiting } from '../measurements/waiting.ts';
import { measureWatches } from '../measurements/watches.ts';

/** The selection of `npm run evaluate`: the papers' evaluations, and ours that have other systems beside them. */
export const evaluations: readonly Benchmark[] = [
  dependentReads,
  { ...composition, print: compareCompositions },
  locality,
  aggregation,
  consistency,
  prediction,
  { ...retwis, print: measureRetwis },
  throughput,
  elasticity,
  workflows,
  overload,
  quiz,
];

const clusterOptions = (quick: boolean): string[] => [
  `--rounds=${quick ? 1 : 4}`,
  '--seconds=0.7',
  `--warm-up-calls=${shortened(WARM_UP_CALLS.heavy, quick)}`,
  '--no-snapshot',
];

const counterOptions = (quick: boolean): string[] => [
  `--rounds=${quick ? 1 : 5}`,
  `--warm-up=${shortened(WARM_UP_CALLS.small / 2, quick)}`,
];

/** The selection of `npm run bench -- all`: what Stormglass's own features cost. */
export const costs: readonly Benchmark[] = [
  {
    name: 'ratios',
    title: 'Throughput and latency',
    run: ({ quick }) => measureQuotedRatios(quick).then(results.ratiosResult),
    print: measureRatios,
  },
  {
    name: 'counter',
    title: 'One hot key',
    run: ({ quick }) => measureCounter(counterOptions(quick)).then(results.counterResult),
    print: measureCounter,
  },
  {
    name: 'neighbours',
    title: 'What neighbours wait',
    run: () => measureQuotedNeighbours().then(results.neighboursResult),
    print: measureNeighbours,
  },
  metadata,
  {
    name: 'cluster',
    title: 'A cluster',
    run: ({ quick }) => measureCluster(clusterOptions(quick)).then(results.clusterResult),
    print: measureCluster,
  },
  {
    name: 'spaces',
    title: 'Spaces',
    run: () => measureQuotedSpaces().then(results.spacesResult),
    print: measureSpaces,
  },
  {
    name: 'python',
    title: 'The first call of a function',
    run: () => measurePython().then(results.pythonResult),
  },
  {
    name: 'relay',
    title: 'The delay of a token',
    run: () => measureRelay().then(results.relayResult),
  },
  {
    name: 'chats',
    title: 'Many concurrent chats',
    run: ({ quick }) =>
      measureChats(quick ? ['--warm-up=1', '--bursts=1'] : []).then(results.chatsResult),
    print: measureChats,
  },
  {
    name: 'orders',
    title: 'Many concurrent orders',
    run: ({ quick }) => measureOrders(quick ? ['--bursts=1'] : []).then(results.ordersResult),
    print: measureOrders,
  },
  {
    name: 'watches',
    title: 'Many open connections',
    run: () => measureWatches().then(results.watchesResult),
  },
  {
    name: 'class',
    title: 'A class',
    run: ({ quick }) => measureClass(['--minutes', quick ? '10' : '30']).then(results.classResult),
    print: measureClass,
  },
  { name: 'builds', title: 'Deploying many functions', run: measureBuilds },
  { name: 'streams', title: 'Streaming many rows', run: measureStreams },
  { name: 'globals', title: "Web globals and Node's modules", run: measureGlobals },
  { name: 'bodies', title: 'Large bodies', run: measureBodies },
  { name: 'polls', title: 'Idle pages', run: measurePolls },
  { name: 'forgetting', title: 'Forgetting a key', run: measureForgetting },
  { name: 'across-runs', title: 'Replay and reach', run: measureAcrossRuns },
  { name: 'commands', title: 'Commands', run: measureCommands },
  { name: 'editor', title: 'The editor', run: measureEditor },
];

/** The benchmarks that have a section in docs/results/evaluation.md. */
export const reported: readonly Benchmark[] = [...evaluations, ...costs];

export const benchmarks: readonly (Benchmark | PrintingBenchmark)[] = [
  { name: 'waiting', title: 'One client beside a bare route; the default', print: measureWaiting },
  ...reported,
  { name: 'growth', title: 'Cost, memory and metadata over ten minutes', print: measureGrowth },
  { name: 'sizes', title: 'Start, join, backup and restore with many keys', print: measureSizes },
  { name: 'queries', title: 'A page among many keys, and indexed puts', print: measureQueries },
  { name: 'merges', title: 'One more member in a large set or map', print: measureMerges },
  { name: 'deploys', title: 'From a saved file to its new code', print: measureDeploys },
];
