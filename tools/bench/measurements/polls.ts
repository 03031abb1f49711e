/**
 * `npm run bench -- polls [RUNS]`: the bytes and CPU time of the requests that open pages of the studio
 * repeat, while nothing changes. The history has 10,000 runs.
 */
import { ApiClient } from '../harness/api-client.ts';
import { costOf } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import { startStormglass } from '../harness/servers.ts';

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

export async function measurePolls([count = '10000']: readonly string[]): Promise<void> {
  const server = await startStormglass();
  const api = new ApiClient(server.url);
  try {
    const step = Math.ceil(Number(count) / VERSIONS);
    await fillRuns(api, Number(count), (run) => (run % step === 0 ? 'busy' : `key:${run % 5_000}`));
    await api.putKey('large', 'x'.repeat(1e6));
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
      console.log(
        `${name.padEnd(40)} ${(cpuMs / POLLS).toFixed(1)} ms and ${bytes} bytes; ` +
          `at first ${first.cpuMs.toFixed(0)} ms and ${firstBytes} bytes`,
      );
    }
  } finally {
    await api.close();
    await server.dispose();
  }
}
