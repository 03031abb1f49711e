/**
 * `npm run bench`: what an invocation costs beside a bare HTTP route that computes the same, in one run.
 * Ratios are the message; absolute times depend on the machine. A word chooses another bench:
 * `npm run bench -- help` lists them.
 */
import { measureClass } from './measurements/class.ts';
import { measureCluster } from './measurements/cluster.ts';
import { compareCompositions } from './evaluations/composition-table.ts';
import { measureDeploys } from './measurements/deploys.ts';
import { measureGrowth } from './measurements/growth.ts';
import { measureMerges } from './measurements/merges.ts';
import { measureSpaces } from './measurements/spaces.ts';
import { fillStormglass, originFor, requests } from './harness/workloads.ts';
import { measureNeighbours } from './measurements/neighbours.ts';
import { reportLatency, measureLatency } from './harness/one-client.ts';
import { measureOverload } from './measurements/overload.ts';
import { measureRatios } from './measurements/ratios.ts';
import { measureRetwis } from './measurements/retwis.ts';
import { startContestant, startStormglass } from './harness/servers.ts';

async function measureWaiting(): Promise<void> {
  const bare = await startContestant('bare');
  const stormglass = await startStormglass();
  try {
    await fillStormglass(stormglass.url);
    const { composition, lookup } = requests;
    const own = (name: string, request: ReturnType<typeof lookup>) => ({
      name,
      server: stormglass,
      request,
    });
    const atEndpoint = requests.compositionAtEndpoint();
    const endpoints = { url: await originFor(stormglass.url, atEndpoint) };
    const figures = await measureLatency([
      { name: 'bare Fastify route', server: bare, request: composition() },
      own('square(increment(x)), traced', composition()),
      { name: 'the same at an HTTP endpoint', server: endpoints, request: atEndpoint },
      own('square(increment(x)), trace off', composition({ trace: 'off' })),
      own('one function, one cached read', lookup()),
      own('the same at causal', lookup({ consistency: 'causal' })),
    ]);
    reportLatency(figures);
  } finally {
    await bare.end();
    await stormglass.end();
  }
}

interface Bench {
  readonly does: string;
  readonly run: (args: readonly string[]) => Promise<void>;
}

const benches: ReadonlyMap<string, Bench> = new Map([
  ['waiting', { does: 'one client beside a bare route; the default', run: measureWaiting }],
  ['ratios', { does: 'CPU, calls a second and waiting of all kinds of calls', run: measureRatios }],
  [
    'composition',
    { does: 'f(g(x)) on other platforms; draws the chart', run: compareCompositions },
  ],
  ['retwis', { does: 'a small social network, causal beside lww', run: measureRetwis }],
  ['neighbours', { does: 'small requests beside large and long calls', run: measureNeighbours }],
  [
    'overload',
    { does: 'four and ten times the calls that a server can run', run: measureOverload },
  ],
  ['spaces', { does: '200 spaces, and waiting beside endless loops', run: measureSpaces }],
  ['cluster', { does: 'one and three machines on PostgreSQL, and a kill', run: measureCluster }],
  ['growth', { does: 'cost, memory and metadata over ten minutes', run: measureGrowth }],
  ['merges', { does: 'one more member in a large set or map, and a small', run: measureMerges }],
  ['deploys', { does: 'from a saved file to its new code', run: measureDeploys }],
  ['class', { does: '200 followers through an hour, played fast', run: measureClass }],
  [
    'all',
    {
      does: 'ratios, then retwis',
      run: async () => {
        await measureRatios([]);
        await measureRetwis([]);
      },
    },
  ],
]);

const [name = 'waiting', ...args] = process.argv.slice(2);
const bench = benches.get(name);
if (bench === undefined) {
  console.log('npm run bench -- BENCH [its options, which stand at the top of its file]');
  for (const [known, { does }] of benches) console.log(`  ${known.padEnd(12)} ${does}`);
  process.exit(name === 'help' || name === '--help' ? 0 : 2);
}
try {
  await bench.run(args);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
