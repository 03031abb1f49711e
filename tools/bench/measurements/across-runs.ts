/**
 * `npm run bench -- across-runs [LATER_RUNS]`: the time of replaying 50 runs, the time of a reach of 300 runs
 * behind 100,000 later ones, and the CPU time that recording for replays adds to a small call.
 */
import { costOf } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import type { Result } from '../harness/benchmark.ts';
import { barOf, type Context } from '../harness/context.ts';
import { comparisonTable, costBeside } from '../report/comparison.ts';
import { figure } from '../report/wording.ts';

const [REPLAYED, REACHED, SMALL_CALLS, ROUNDS] = [50, 300, 2_000, 5];

const orderWith = (percent: string): string => `export default async (seat, cloud) => {
  await cloud.put('order:' + seat, (100 - ${percent}) * (1 + (await cloud.get('tax'))));
}`;

/** The recording of a call that uses neither the clock nor the seed is the same as any trace. */
const SMALL_SOURCES = {
  recorded: 'export default () => [Date.now(), Math.random()].length',
  plain: 'export default () => [performance.now(), 0.5].length',
};

export async function measureAcrossRuns(
  context: Context,
  [later = '100000']: readonly string[],
): Promise<Result> {
  const server = await context.stormglass({ HISTORY_MB: '4096' });
  const api = context.clientOf(server);
  const ask = async (method: string, path: string, body?: object): Promise<string> => {
    const response = await fetch(`${server.url}/api/v1${path}`, {
      method,
      ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    });
    return response.text();
  };
  const rows: string[][] = [];
  const time = async (what: string, expected: string, work: () => Promise<string>) => {
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      const startMs = performance.now();
      const answer = await work();
      times.push(Math.round(performance.now() - startMs));
      if (!answer.includes(expected)) throw new Error(answer.slice(0, 500));
    }
    rows.push([what, figure(Number(times[0])), figure(barOf(what, times).median)]);
  };
  await ask('PUT', '/keys/tax', { value: 0.91 });
  await api.putFunction('order', orderWith('seat % 30'));
  for (let seat = 0; seat < REACHED; seat += 1) await api.invokeFunction('order', { seat });
  const draft = { functions: [{ name: 'order', source: orderWith('Math.min(seat % 30, 20)') }] };
  await time(`Replaying ${REPLAYED} runs`, '"cannot":0', () =>
    ask('POST', '/replays', { draft, last: REPLAYED }),
  );
  await fillRuns(api, Number(later), (run) => `key:${run % 1_000}`);
  await time(`Reach of ${REACHED} runs behind ${figure(Number(later))}`, `"count":${REACHED}`, () =>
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
  const recording = costBeside(
    `${figure(calls)} calls that record a time and a seed`,
    leastMs.recorded,
    'calls that use neither',
    leastMs.plain,
  );
  return {
    tables: [
      { head: ['Request', 'At first, ms', 'Median ms'], rows },
      comparisonTable('CPU ms', [recording]),
    ],
  };
}
