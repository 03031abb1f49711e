/**
 * The entry of `npm run bench` and `npm run evaluate`. The first argument says which. A further word chooses
 * a bench: `npm run bench -- help` lists them.
 */
import { abandonable, runAndExit } from './harness/runner.ts';
import { refusalsSoFar } from './harness/until-taken.ts';
import { measureBodies } from './measurements/bodies.ts';
import { measureBuilds } from './measurements/builds.ts';
import { measureChats } from './measurements/chats.ts';
import { measureClass } from './measurements/class.ts';
import { measureCluster } from './measurements/cluster.ts';
import { measureCommands } from './measurements/commands.ts';
import { compareCompositions } from './evaluations/composition-table.ts';
import { measureCounter } from './measurements/counter.ts';
import { measureDeploys } from './measurements/deploys.ts';
import { measureEditor } from './measurements/editor.ts';
import { measureAcrossRuns } from './measurements/across-runs.ts';
import { measureForgetting } from './measurements/forgetting.ts';
import { measureGlobals } from './measurements/globals.ts';
import { measureGrowth } from './measurements/growth.ts';
import { measureMerges } from './measurements/merges.ts';
import { measureQueries } from './measurements/queries.ts';
import { measureSizes } from './measurements/sizes.ts';
import { measureSpaces } from './measurements/spaces.ts';
import { measureNeighbours } from './measurements/neighbours.ts';
import { measureOrders } from './measurements/orders.ts';
import { measureOverload } from './measurements/overload.ts';
import { measurePolls } from './measurements/polls.ts';
import { measurePython } from './measurements/python.ts';
import { measureRatios } from './measurements/ratios.ts';
import { measureRelay } from './measurements/relay.ts';
import { measureRetwis } from './measurements/retwis.ts';
import { measureStreams } from './measurements/streams.ts';
import { measureWaiting } from './measurements/waiting.ts';
import { measureWatches } from './measurements/watches.ts';
import { refusalsText } from './report/wording.ts';

interface Bench {
  readonly does: string;
  readonly run: (args: readonly string[]) => Promise<unknown>;
}

const benches: ReadonlyMap<string, Bench> = new Map([
  ['waiting', { does: 'one client beside a bare route; the default', run: measureWaiting }],
  ['ratios', { does: 'CPU, calls a second and waiting of all kinds of calls', run: measureRatios }],
  [
    'composition',
    { does: 'f(g(x)) on other platforms; draws the chart', run: compareCompositions },
  ],
  ['counter', { does: 'one hot key, beside PostgreSQL and Durable Objects', run: measureCounter }],
  ['retwis', { does: 'a small social network, causal beside lww', run: measureRetwis }],
  ['neighbours', { does: 'small requests beside large and long calls', run: measureNeighbours }],
  [
    'overload',
    { does: 'four and ten times the calls that a server can run', run: measureOverload },
  ],
  ['spaces', { does: '200 spaces, and waiting beside endless loops', run: measureSpaces }],
  ['cluster', { does: 'one and three machines on PostgreSQL, and a kill', run: measureCluster }],
  ['growth', { does: 'cost, memory and metadata over ten minutes', run: measureGrowth }],
  ['sizes', { does: 'start, join, backup and restore with many keys', run: measureSizes }],
  ['queries', { does: 'a page among many keys, and a put with indexes', run: measureQueries }],
  ['merges', { does: 'one more member in a large set or map, and a small', run: measureMerges }],
  ['relay', { does: "a model's tokens through a function", run: measureRelay }],
  ['chats', { does: '30 concurrent chats through openai and ai, beside Node', run: measureChats }],
  ['orders', { does: '200 concurrent orders, each paid through stripe', run: measureOrders }],
  ['python', { does: 'cold start, warm call and a get, beside JavaScript', run: measurePython }],
  ['deploys', { does: 'from a saved file to its new code', run: measureDeploys }],
  ['builds', { does: 'a deploy of 100 functions, beside esbuild', run: measureBuilds }],
  ['streams', { does: '10,000 rows singly, and in chunks of 100', run: measureStreams }],
  ['globals', { does: "web globals and Node's modules, beside Node", run: measureGlobals }],
  ['polls', { does: 'the requests that idle pages repeat', run: measurePolls }],
  ['across-runs', { does: 'a replay, a reach, and what they record', run: measureAcrossRuns }],
  ['forgetting', { does: 'one key behind few and many unrelated runs', run: measureForgetting }],
  ['bodies', { does: 'bodies with millions of fields or items', run: measureBodies }],
  ['editor', { does: 'a drag and a key among 100 nodes, in Chromium', run: measureEditor }],
  ['commands', { does: 'each command at a usual size and ten times that', run: measureCommands }],
  ['watches', { does: '10,000 open watches, and a change for 1,000', run: measureWatches }],
  ['class', { does: '200 followers through an hour, played fast', run: measureClass }],
]);

async function bench([name = 'waiting', ...args]: readonly string[]): Promise<void> {
  const chosen = benches.get(name);
  if (chosen !== undefined) {
    await chosen.run(args);
    for (const sentence of refusalsText(refusalsSoFar())) console.log(sentence);
    return;
  }
  console.log('npm run bench -- BENCH [its options, which stand at the top of its file]');
  for (const [known, { does }] of benches) console.log(`  ${known.padEnd(12)} ${does}`);
  console.log(
    `  ${'all'.padEnd(12)} those that docs/results/performance.md quotes; --docs writes that page`,
  );
  console.log(`  ${''.padEnd(12)} --evaluate adds the evaluations to the same run`);
  console.log(
    `  ${''.padEnd(12)} --resume measures only what the last run lacks; --quick measures less`,
  );
  if (name !== 'help' && name !== '--help') process.exitCode = 2;
}

const [script, ...args] = process.argv.slice(2);
// These two load Vega or the simulator, for which a single bench need not wait.
if (script === 'evaluate')
  await runAndExit((await import('./evaluations/evaluate.ts')).evaluate, args);
else if (args[0] === 'all')
  await runAndExit((await import('./performance/whole-run.ts')).measureAll, args.slice(1));
else await runAndExit(abandonable(bench), args);
