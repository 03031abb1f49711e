/**
 * `npm run bench -- forgetting [RUNS]`: the CPU time of forgetting one key behind 1,500 unrelated runs, and
 * behind ten times as many.
 */
import { ApiClient } from '../harness/api-client.ts';
import { costOf, printRatio } from '../harness/cost-of.ts';
import { fillRuns } from '../harness/fill-runs.ts';
import { startStormglass } from '../harness/servers.ts';

const ROUNDS = 5;

export async function measureForgetting([count = '1500']: readonly string[]): Promise<void> {
  const server = await startStormglass();
  const api = new ApiClient(server.url);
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
  try {
    const fewMs = await forgettingMs('ann', Number(count));
    const manyMs = await forgettingMs('bob', 9 * Number(count));
    printRatio('Behind ten times the runs', manyMs, `behind ${count}`, fewMs);
  } finally {
    await api.close();
    await server.dispose();
  }
}
