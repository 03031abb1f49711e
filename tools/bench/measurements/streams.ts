/**
 * `npm run bench -- streams [ROWS]`: the CPU time of streaming 10,000 rows singly, and in chunks of 100.
 */
import { triggerDetail } from '@stormglass/contract';
import { putTrigger, unwrap } from '@stormglass/client';
import { costOf } from '../harness/cost-of.ts';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { type Compared, comparisonTable, costBeside } from '../report/comparison.ts';
import { figure } from '../report/wording.ts';

const ROUNDS = 5;

const ROWS = `function* rows(count, step) {
  for (let at = 0; at < +count; at += +step)
    yield Array.from({ length: +step }, (_, index) => 'row,' + (at + index) + '\\n').join('');
}`;

const cases = [
  {
    name: 'A generator',
    source: `${ROWS} export default async function* (count, step) { yield* rows(count, step) }`,
  },
  {
    name: 'A Response',
    source: `${ROWS} export default (count, step) => {
      const [parts, encoder] = [rows(count, step), new TextEncoder()];
      return new Response(new ReadableStream({ pull(controller) {
        const { done, value } = parts.next();
        if (done) controller.close();
        else controller.enqueue(encoder.encode(value));
      } }));
    }`,
  },
  {
    name: 'A generator in Python',
    language: 'python',
    source: `def main(count, step):
    for at in range(0, int(count), int(step)):
        yield "".join(f"row,{at + index}\\n" for index in range(int(step)))`,
  },
] as const;

export async function measureStreams(
  context: Context,
  [count = '10000']: readonly string[],
): Promise<Result> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  const costs: Compared[] = [];
  for (const [index, { name, source, ...options }] of cases.entries()) {
    const path = `rows${index}`;
    await api.putFunction(path, source, { ...options, timeoutMs: 60_000 });
    const http = { method: 'GET', path: `/${path}`, auth: 'none', stream: true } as const;
    const trigger = await unwrap(putTrigger(api.client, path, { function: path, http }));
    const { url = '' } = triggerDetail.parse(trigger);
    const stream = async (step: number): Promise<void> => {
      const body = await (await fetch(`${url}?count=${count}&step=${step}`)).text();
      if (body.match(/row,/gu)?.length !== Number(count)) throw new Error(body.slice(-300));
    };
    let [singlyMs, chunkedMs] = [0, 0];
    for (const step of [100, 1]) await stream(step);
    for (let round = 0; round < ROUNDS; round += 1) {
      singlyMs += (await costOf(server, () => stream(1))).cpuMs / ROUNDS;
      chunkedMs += (await costOf(server, () => stream(100))).cpuMs / ROUNDS;
    }
    costs.push(costBeside(name, singlyMs, 'in chunks of 100', chunkedMs));
  }
  return {
    workload: `An endpoint streams ${figure(Number(count))} rows singly.`,
    tables: [comparisonTable('CPU ms', costs)],
  };
}
