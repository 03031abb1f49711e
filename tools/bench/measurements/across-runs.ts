/**
 * `npm run bench -- across-runs [LATER_RUNS]`: the time of replaying 50 runs, the time of a reach of 300 runs
 * behind a million later ones, and the CPU time that recording for replays adds to a small call.
 */
import { ApiClient } from '../harness/api-client.ts';
import { costOf, printRatio } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import { startStormglass } from '../harness/servers.ts';

const [REPLAYED, REACHED, SMALL_CALLS, ROUNDS] = [50, 300, 2_000, 5];

const orderWith = (percent: string): string => `export default async (seat, cloud) => {
  await cloud.put('order:' + seat, (100 - ${percent}) * (1 + (await cloud.get('tax'))));
}`;

/** The recording of a call that uses neither the clock nor the seed is the same as any trace. */
const SMALL_SOURCES = {
  recorded: 'export default () => [Date.now(), Math.random()].length',
  plain: 'export default () => [performance.now(), 0.5].length',
};

export async function measureAcrossRuns([later = '1000000']: readonly string[]): Promise<void> {
  const server = await startStormglass(undefined, { HISTORY_MB: '4096' });
  const api = new ApiClient(server.url);
  const ask = async (method: string, path: string, body?: object): Promise<string> => {
    const response = await fetch(`${server.url}/api/v1${path}`, {
      method,
      ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    });
    return response.text();
  };
  const printTime = async (what: string, expected: string, work: () => Promise<string>) => {
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      const startMs = performance.now();
      const answer = await work();
      times.push(Math.round(performance.now() - startMs));
      if (!answer.includes(expected)) throw new Error(answer.slice(0, 500));
    }
    console.log(`${what}: ${times.join(', ')} ms`);
  };
  try {
    await ask('PUT', '/keys/tax', { value: 0.91 });
    await api.putFunction('order', orderWith('seat % 30'));
    for (let seat = 0; seat < REACHED; seat += 1) await api.invokeFunction('order', { seat });
    const draft = { functions: [{ name: 'order', source: orderWith('Math.min(seat % 30, 20)') }] };
    await printTime(`Replaying ${REPLAYED} runs`, '"cannot":0', () =>
      ask('POST', '/replays', { draft, last: REPLAYED }),
    );
    await fillRuns(api, Number(later), (run) => `key:${run % 1_000}`);
    await printTime(`Reach of ${REACHED} runs behind ${later}`, `"count":${REACHED}`, () =>
      ask('GET', '/reach?key=tax'),
    );
    const calls = Math.min(SMALL_CALLS, Number(later));
    const leastMs = { recorded: Infinity, plain: Infinity };
    for (const [name, source] of Object.entries(SMALL_SOURCES)) await api.putFunction(name, source);
    for (let round = 0; round < ROUNDS; round += 1)
      for (const name of ['recorded', 'plain'] as const) {
        const { cpuMs } = await costOf(server, async () => {
          for (let call = 0; call < calls; call += 1) await api.invokeFunction(name, {});
        });
        leastMs[name] = Math.min(leastMs[name], cpuMs);
      }
    printRatio('Calls that record a time and a seed', leastMs.recorded, 'others', leastMs.plain);
  } finally {
    await api.close();
    await server.dispose();
  }
}
