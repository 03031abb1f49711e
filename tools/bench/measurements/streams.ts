/**
 * `npm run bench -- streams [ROWS]`: the CPU time of streaming 10,000 rows singly, and in chunks of 100.
 */
import { triggerDetail } from '@stormglass/contract';
import { putTrigger, unwrap } from '@stormglass/client';
import { ApiClient } from '../harness/api-client.ts';
import { costOf, printRatio } from '../harness/cost-of.ts';
import { startStormglass } from '../harness/servers.ts';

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

export async function measureStreams([count = '10000']: readonly string[]): Promise<void> {
  const server = await startStormglass();
  const api = new ApiClient(server.url);
  try {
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
      printRatio(`${name}, rows singly`, singlyMs, 'in chunks of 100', chunkedMs);
    }
  } finally {
    await api.close();
    await server.dispose();
  }
}
