/**
 * The latency of f(g(x)) for a single undici client, on Stormglass and on the other contestants.
 */
import { Client } from 'undici';
import { jsonOf, type BenchRequest } from './closed-loop.ts';
import { measure, type Contestant, type Figures } from './measure.ts';
import type { ChildServer } from './child-server.ts';

/** A bare route took up to 1,400 calls until its time no longer changed. */
const CALLS = { calls: 3_000, batch: 1_000, settle: 1_500 };

export interface Target {
  readonly name: string;
  readonly server: Pick<ChildServer, 'url'>;
  /** The result of the request must be 25. */
  readonly request: BenchRequest;
}

export function checkedPost(client: Client, { name, request }: Omit<Target, 'server'>): Contestant {
  const { path } = request;
  return {
    name,
    call: async () => {
      const headers = { 'content-type': 'application/json' };
      const response = await client.request({
        method: 'POST',
        path,
        headers,
        body: jsonOf(request),
      });
      const answer: unknown = await response.body.json();
      const isWrapped = typeof answer === 'object' && answer !== null && 'result' in answer;
      if ((isWrapped ? answer.result : answer) !== 25)
        throw new Error(`${name} answered ${JSON.stringify(answer)}`);
    },
  };
}

export async function measureLatency(targets: readonly Target[]): Promise<readonly Figures[]> {
  const clients = new Map(targets.map(({ server }) => [server, new Client(server.url)]));
  const contestants = targets.flatMap((one) => {
    const client = clients.get(one.server);
    return client === undefined ? [] : [checkedPost(client, one)];
  });
  try {
    return await measure(contestants, CALLS);
  } finally {
    await Promise.all([...clients.values()].map((client) => client.destroy()));
  }
}

/** Prints a table, with the first entry as the baseline. */
export function reportLatency(figures: readonly Figures[]): void {
  const [first] = figures;
  if (first === undefined) return;
  const width = Math.max(36, ...figures.map(({ name }) => name.length + 2));
  const row = (name: string, ...cells: readonly string[]): void =>
    console.log(name.padEnd(width) + cells.map((cell) => cell.padStart(10)).join(''));
  row('request', 'calls', 'median', 'p99', 'ratio');
  for (const { name, calls, medianUs, p99Us } of figures) {
    const ratio = (medianUs / first.medianUs).toFixed(2);
    row(name, `${calls}`, `${medianUs.toFixed(0)} µs`, `${p99Us.toFixed(0)} µs`, `${ratio}×`);
  }
}
