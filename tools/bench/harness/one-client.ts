/**
 * The latency of a request for a single undici client, on Stormglass and on the other contestants.
 */
import { type Dispatcher, Pool } from 'undici';
import { jsonOf, type BenchRequest } from './closed-loop.ts';
import { measure, type Contestant, type Figures } from './measure.ts';
import type { ChildServer } from './child-server.ts';
import { untilTaken } from './until-taken.ts';
import { callBatch, WARM_UP_CALLS, warmUp } from './warm-up.ts';

/** A bare route took up to 1,400 calls until its time no longer changed. */
const CALLS = { calls: 3_000, batch: 1_000, settle: 1_500 };

export interface Target {
  readonly name: string;
  readonly server: Pick<ChildServer, 'url'>;
  readonly request: BenchRequest;
  /** The result that the request must have; 25 unless given. */
  readonly expected?: number | string;
}

export function checkedPost(
  client: Dispatcher,
  { name, request, expected = 25 }: Omit<Target, 'server'>,
): Contestant {
  const { path } = request;
  const post = async (): Promise<void> => {
    const headers = { 'content-type': 'application/json' };
    const response = await client.request({ method: 'POST', path, headers, body: jsonOf(request) });
    const answer: unknown = await response.body.json();
    const isWrapped = typeof answer === 'object' && answer !== null && 'result' in answer;
    if ((isWrapped ? answer.result : answer) !== expected)
      throw new Error(`${name} answered ${JSON.stringify(answer)}`);
  };
  return { name, call: () => untilTaken(post) };
}

/** A request's figures, with the mean of its first calls if those were timed. */
type Latency = Figures & { readonly firstUs?: number };

export async function measureLatency(targets: readonly Target[]): Promise<readonly Latency[]> {
  const clients = new Map(targets.map(({ server }) => [server, new Pool(server.url)]));
  const contestants = targets.flatMap((target) => {
    const client = clients.get(target.server);
    return client === undefined ? [] : [checkedPost(client, target)];
  });
  try {
    const plan = { calls: WARM_UP_CALLS.small, clients: 1 };
    const first = await warmUp(contestants, plan, ({ call }, batch) => callBatch(batch, call));
    const firstUs = [...first.values()].map(({ calls, seconds }) => (1e6 * seconds) / calls);
    const figures = await measure(contestants, CALLS);
    return figures.map((figure, at) => ({ ...figure, firstUs: Number(firstUs[at]) }));
  } finally {
    await Promise.all([...clients.values()].map((client) => client.destroy()));
  }
}

/** Prints a table, with the first entry as the baseline. */
export function reportLatency(figures: readonly Latency[]): void {
  const [first] = figures;
  if (first === undefined) return;
  const width = Math.max(36, ...figures.map(({ name }) => name.length + 2));
  const row = (name: string, ...cells: readonly string[]): void =>
    console.log(name.padEnd(width) + cells.map((cell) => cell.padStart(12)).join(''));
  const us = (value?: number): string => (value === undefined ? '' : `${value.toFixed(0)} µs`);
  row(
    'request',
    'calls',
    'median',
    'p99',
    'ratio',
    first.firstUs === undefined ? '' : 'first 1,000',
  );
  for (const { name, calls, medianUs, p99Us, firstUs } of figures) {
    const ratio = (medianUs / first.medianUs).toFixed(2);
    row(name, `${calls}`, us(medianUs), us(p99Us), `${ratio}×`, us(firstUs));
  }
}
