/**
 * Clients whose every commit raises several counters, on the storage nodes of several machines. A lost,
 * doubled or torn commit shows in the totals, and a read behind its session in the client's own count.
 */
import { expect } from '@playwright/test';
import type { InvocationResult, KeyDetail } from '@stormglass/client';
import { keyPath } from '../drivers/raw-http.ts';
import type { RoamingClient } from './roaming-client.ts';

const CLIENTS = 3;
const COUNTERS = 6;
const PROGRESS_MS_MAX = 60_000;

const source = `export default async function count(counters, own, cloud) {
  for (const key of counters) await cloud.merge(key, cloud.lattice.counter(1))
  const calls = ((await cloud.get(own)) ?? 0) + 1
  await cloud.put(own, calls)
  return calls
}`;

let loads = 0;

export class CountingLoad {
  readonly counters: readonly string[];
  readonly #client: RoamingClient;
  readonly #name: string;
  readonly #work: Promise<unknown>;
  /** The acknowledged calls of each client. */
  readonly #calls = Array.from({ length: CLIENTS }, () => 0);
  #failure: unknown;
  #isStopped = false;

  private constructor(client: RoamingClient) {
    loads += 1;
    this.#client = client;
    this.#name = `load-${loads}`;
    this.counters = Array.from({ length: COUNTERS }, (_, at) => `${this.#name}/counter-${at}`);
    const clients = this.#calls.map((_, index) => this.#run(index));
    this.#work = Promise.all(clients).catch((error: unknown) => (this.#failure = error));
  }

  /** Resolves when calls are being answered. */
  static async start(client: RoamingClient): Promise<CountingLoad> {
    expect((await client.putFunction('count', source)).status).toBeLessThan(300);
    const load = new CountingLoad(client);
    await load.progress();
    return load;
  }

  /** Waits until every client has had several more calls answered. */
  async progress(): Promise<void> {
    const goals = this.#calls.map((calls) => calls + 3);
    const isReached = (): boolean =>
      this.#failure !== undefined || goals.every((goal, at) => (this.#calls[at] ?? 0) >= goal);
    await expect.poll(isReached, { timeout: PROGRESS_MS_MAX, intervals: [25] }).toBe(true);
    expect(this.#failure).toBeUndefined();
  }

  /** Stops the clients, and checks that storage has each of their commits whole and once. */
  async finish(): Promise<void> {
    await this.progress();
    this.#isStopped = true;
    await this.#work;
    expect(this.#failure).toBeUndefined();
    const total = this.#calls.reduce((sum, calls) => sum + calls);
    for (const key of this.counters)
      expect((await this.#client.get<KeyDetail>(keyPath(key))).body.value, key).toBe(total);
  }

  async #run(index: number): Promise<void> {
    const own = `${this.#name}/client-${index}`;
    let session: string | undefined;
    for (let call = 1; !this.#isStopped; call += 1) {
      const { status, body } = await this.#client.send<InvocationResult>(
        'POST',
        '/api/v1/functions/count/invocations',
        { arguments: { counters: this.counters, own }, consistency: 'causal', session },
        { 'idempotency-key': `${own}/${call}` },
      );
      if (status !== 200 || body.result !== call)
        throw new Error(`Call ${call} of ${own} got ${status}: ${JSON.stringify(body)}`);
      ({ session } = body);
      this.#calls[index] = call;
    }
  }
}
