/**
 * `npm run bench -- bodies`: the CPU time and the memory in which an endpoint takes or refuses large bodies.
 */
import { putTrigger, unwrap } from '@stormglass/client';
import { triggerDetail } from '@stormglass/contract';
import { costOf } from '../harness/cost-of.ts';
import { anonymousMb } from '../harness/process-usage.ts';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { figure } from '../report/wording.ts';

const JSON_TYPE = 'application/json';
const SAMPLE_MS = 20;

const manyRows = (): string =>
  JSON.stringify({ rows: Array.from({ length: 200_000 }, (_, id) => ({ id, name: `row ${id}` })) });

const cases = [
  // The first one also starts the thread that reads large bodies.
  ['One row of 1 MB', JSON_TYPE, () => JSON.stringify({ rows: ['a'.repeat(1e6)] })],
  ['A form with a million fields', 'application/x-www-form-urlencoded', () => 'a=1&'.repeat(1e6)],
  ['A list of five million objects', JSON_TYPE, () => `[${'{},'.repeat(5e6)}{}]`],
  ['200,000 rows', JSON_TYPE, manyRows],
] as const;

export async function measureBodies(context: Context): Promise<Result> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  await api.putFunction('count', 'export default (rows = []) => rows.length');
  const http = { method: 'POST', path: '/count', auth: 'none' } as const;
  const trigger = await unwrap(putTrigger(api.client, 'count', { function: 'count', http }));
  const { url = '' } = triggerDetail.parse(trigger);
  const rows: string[][] = [];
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
    rows.push([name, String(status), figure(cpuMs), figure(peakMb)]);
  }
  return { tables: [{ head: ['An endpoint gets', 'Status', 'CPU ms', "The server's MB"], rows }] };
}
