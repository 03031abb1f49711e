/**
 * `npm run bench -- polls [RUNS]`: the bytes and CPU time of the requests that open pages of the studio
 * repeat, while nothing changes. The history has 1,000 runs, and then 10,000.
 */
import { putTrigger, unwrap } from '@stormglass/client';
import type { ChildServer } from '../harness/child-server.ts';
import { costOf } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { figure } from '../report/wording.ts';

const POLLS = 20;
const VERSIONS = 130;
const TRIGGERS = 100;
const RUNS = 'invocations?limit=50&with=marks,summary';

const paths = {
  'A key of 1 MB': 'keys/large',
  'Its history': 'keys/large/history?limit=50',
  'The history of a key with 130 versions': 'keys/busy/history?limit=50',
  'The list of runs': RUNS,
  'A search by argument': `${RUNS}&argument=nobody`,
  'A search for stale reads': `${RUNS}&stale=true`,
  'The runs of a function': `${RUNS}&calls=functions/note`,
  'The runs of an idle function': `${RUNS}&calls=functions/idle`,
  'The runs of a trigger': `${RUNS}&trigger=t0`,
  'The count of successes': 'invocations?limit=1&with=total&function=note&status=succeeded',
  'The triggers': 'triggers',
  'The holds': 'holds',
  'The cluster': 'cluster',
  Scaling: 'cluster/scaling',
  'Its past': 'cluster/scaling/history',
  'A cache': 'cluster/workers/w1/cache?limit=50',
};

/** The CPU time and the bytes of a repeated poll, and of the first. */
async function costsOfPoll(server: ChildServer, path: string) {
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
  return [cpuMs / POLLS, bytes, first.cpuMs, firstBytes] as const;
}

export async function measurePolls(
  context: Context,
  [count = '10000']: readonly string[],
): Promise<Result> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  const step = Math.ceil(Number(count) / VERSIONS);
  await api.putFunction('idle', 'export default () => 1');
  /** Grows the data from one share of the full size to another, and polls each page. */
  const costsAfter = async (from: number, to: number) => {
    const runs = Math.round((to - from) * Number(count));
    await fillRuns(api, runs, (run) => (run % step === 0 ? 'busy' : `key:${run % 5_000}`));
    await api.putKey('large', 'x'.repeat(to * 1e6));
    for (let at = from * TRIGGERS; at < to * TRIGGERS; at += 1) {
      const http = { method: 'GET', path: `/t${at}` } as const;
      await unwrap(putTrigger(api.client, `t${at}`, { function: 'idle', http }));
    }
    const costs = [];
    for (const path of Object.values(paths)) costs.push(await costsOfPoll(server, path));
    return costs;
  };
  const [small, large] = [await costsAfter(0, 0.1), await costsAfter(0.1, 1)];
  const rows = Object.keys(paths).map((name, at) => [
    name,
    ...[...(large[at] ?? []), small[at]?.[0] ?? 0].map(figure),
  ]);
  const head = ['A poll of', 'CPU ms', 'Bytes', 'At first, CPU ms', 'Bytes', 'At a tenth, CPU ms'];
  return {
    workload: `The history has ${figure(Number(count))} runs, and there are ${TRIGGERS} triggers.`,
    tables: [{ head, rows }],
  };
}
