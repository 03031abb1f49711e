/**
 * `npm run bench -- bodies`: the CPU time and the memory in which an endpoint takes or refuses large bodies.
 */
import { putTrigger, unwrap } from '@stormglass/client';
import { triggerDetail } from '@stormglass/contract';
import { ApiClient } from '../harness/api-client.ts';
import { costOf } from '../harness/cost-of.ts';
import { anonymousMb } from '../harness/process-usage.ts';
import { startStormglass } from '../harness/servers.ts';

const JSON_TYPE = 'application/json';
const SAMPLE_MS = 20;

const rows = (): string =>
  JSON.stringify({ rows: Array.from({ length: 200_000 }, (_, id) => ({ id, name: `row ${id}` })) });

const cases = [
  // The first one also starts the thread that reads large bodies.
  ['A text of 1 MB', 'text/plain', () => 'a'.repeat(1e6)],
  ['A form with a million fields', 'application/x-www-form-urlencoded', () => 'a=1&'.repeat(1e6)],
  ['A list of five million objects', JSON_TYPE, () => `[${'{},'.repeat(5e6)}{}]`],
  ['200,000 rows', JSON_TYPE, rows],
] as const;

export async function measureBodies(): Promise<void> {
  const server = await startStormglass();
  const api = new ApiClient(server.url);
  try {
    await api.putFunction('count', 'export default (rows = []) => rows.length');
    const http = { method: 'POST', path: '/count', auth: 'none' } as const;
    const trigger = await unwrap(putTrigger(api.client, 'count', { function: 'count', http }));
    const { url = '' } = triggerDetail.parse(trigger);
    for (const [name, type, bodyOf] of cases) {
      const init = { method: 'POST', headers: { 'content-type': type }, body: bodyOf() };
      let [status, peakMb] = [0, 0];
      const timer = setInterval(
        () => (peakMb = Math.max(peakMb, anonymousMb(server.pid))),
        SAMPLE_MS,
      );
      const { cpuMs } = await costOf(server, async () => {
        const response = await fetch(url, init);
        await response.arrayBuffer();
        ({ status } = response);
      }).finally(() => clearInterval(timer));
      console.log(
        `${name.padEnd(32)} ${status} after ${cpuMs.toFixed(0)} ms, with a server of ${peakMb.toFixed(0)} MB`,
      );
    }
  } finally {
    await api.close();
    await server.dispose();
  }
}
