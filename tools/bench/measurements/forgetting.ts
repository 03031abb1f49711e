/**
 * `npm run bench -- forgetting [RUNS]`: the CPU time of forgetting one key behind 1,500 unrelated runs, and
 * behind ten times as many.
 */
import { costOf } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { comparisonTable, costBeside } from '../report/comparison.ts';
import { figure } from '../report/wording.ts';

const ROUNDS = 5;

export async function measureForgetting(
  context: Context,
  [count = '1500']: readonly string[],
): Promise<Result> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  const forget = async (key: string): Promise<void> => {
    const response = await fetch(`${server.url}/api/v1/forget`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ keys: [key] }),
    });
    const text = await response.text();
    if (!text.includes('"invocations":1')) throw new Error(text);
  };
  /** The least of several, since the server may still be at work on the runs. */
  const forgettingMs = async (person: string, unrelated: number): Promise<number> => {
    await fillRuns(api, unrelated, (run) => (run < ROUNDS ? `${person}:${run}` : `key:${run}`));
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1)
      times.push((await costOf(server, () => forget(`${person}:${round}`))).cpuMs);
    return Math.min(...times);
  };
  const fewMs = await forgettingMs('ann', Number(count));
  const manyMs = await forgettingMs('bob', 9 * Number(count));
  const [few, many] = [figure(Number(count)), figure(10 * Number(count))];
  const cost = costBeside(`Behind ${many} other runs`, manyMs, `behind ${few}`, fewMs);
  return { tables: [comparisonTable('CPU ms', [cost])] };
}
