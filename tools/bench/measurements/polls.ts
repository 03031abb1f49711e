/**
 * `npm run bench -- polls [RUNS]`: the bytes and CPU time of the requests that open pages of the studio
 * repeat, while nothing changes. The history has 10,000 runs.
 */
import { costOf } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { figure } from '../report/wording.ts';

const POLLS = 20;
const VERSIONS = 130;
const RUNS = 'invocations?limit=50&with=marks,summary';

const paths = {
  'A key of 1 MB': 'keys/large',
  'Its history': 'keys/large/history?limit=50',
  'The history of a key with 130 versions': 'keys/busy/history?limit=50',
  'The list of runs': RUNS,
  'A search by argument': `${RUNS}&argument=nobody`,
  'A search for stale reads': `${RUNS}&stale=true`,
  'The triggers': 'triggers',
  'The holds': 'holds',
  'The cluster': 'cluster',
  Scaling: 'cluster/scaling',
};

export async function measurePolls(
  context: Context,
  [count = '10000']: readonly string[],
): Promise<Result> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  const step = Math.ceil(Number(count) / VERSIONS);
  await fillRuns(api, Number(count), (run) => (run % step === 0 ? 'busy' : `key:${run % 5_000}`));
  await api.putKey('large', 'x'.repeat(1e6));
  const rows: string[][] = [];
  for (const [name, path] of Object.entries(paths)) {
    let [headers, bytes] = [{}, 0];
    const poll = async (): Promise<void> => {
      const response = await fetch(`${server.url}/api/v1/${path}`, { headers });
      if (response.status >= 400) throw new Error(await response.text());
      bytes = (await response.arrayBuffer()).byteLength;
      const etag = response.headers.get('etag');
      headers = etag === null ? {} : { 'if-none-match': etag };
    };
    const first = await costOf(server, poll);
    const firstBytes = bytes;
    const { cpuMs } = await costOf(server, async () => {
      for (let polls = 0; polls < POLLS; polls += 1) await poll();
    });
    rows.push([name, ...[cpuMs / POLLS, bytes, first.cpuMs, firstBytes].map(figure)]);
  }
  return {
    workload: `The history has ${figure(Number(count))} runs.`,
    tables: [{ head: ['A poll of', 'CPU ms', 'Bytes', 'At first, CPU ms', 'Bytes'], rows }],
  };
}
