/**
 * A client behind a load balancer that knows nothing: every request, and every repetition, goes to the next
 * machine. It repeats what gets no answer or 503, so a request that changes something needs an `Idempotency-Key`.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Method, Problem } from '@stormglass/client';
import { RawHttp, type RawResponse } from '../drivers/raw-http.ts';

const RETRY_DELAY_MS = 25;
const RETRY_MS_MAX = 60_000;

const isRefused = (error: unknown): boolean =>
  error instanceof Error &&
  error.cause instanceof Error &&
  'code' in error.cause &&
  error.cause.code === 'ECONNREFUSED';

export class RoamingClient extends RawHttp {
  /** From the first sending of a request to its final answer. */
  longestWaitMs = 0;
  /** Each 503 and each broken connection. A refused connection is none: a load balancer would hide it. */
  readonly errors: string[] = [];
  readonly #urls: () => readonly string[];
  readonly #retryMsMax: number;
  #turn = 0;

  constructor(urls: () => readonly string[], retryMsMax = RETRY_MS_MAX) {
    super('');
    this.#retryMsMax = retryMsMax;
    this.#urls = urls;
  }

  override async request<Body = Problem>(
    method: Method,
    path: string,
    options?: Parameters<RawHttp['request']>[2],
  ): Promise<RawResponse<Body>> {
    const startedMs = performance.now();
    // Each request steps on by itself, or concurrent ones could keep sending it to one machine.
    for (
      let turn = (this.#turn += 1);
      performance.now() - startedMs < this.#retryMsMax;
      turn += 1
    ) {
      const urls = this.#urls();
      const url = `${urls[turn % urls.length]}${path}`;
      const answer = await super.request<Body>(method, url, options).catch((error: unknown) => {
        if (!isRefused(error))
          this.errors.push(
            `${method} ${url}: ${String(error instanceof Error ? (error.cause ?? error) : error)}`,
          );
      });
      if (answer !== undefined && answer.status !== 503) {
        this.longestWaitMs = Math.max(this.longestWaitMs, performance.now() - startedMs);
        return answer;
      }
      if (answer !== undefined)
        this.errors.push(`${method} ${url}: ${JSON.stringify(answer.body)}`);
      await delay(RETRY_DELAY_MS);
    }
    throw new Error(
      `No machine answered within ${this.#retryMsMax} ms. Last: ${this.errors.at(-1)}`,
    );
  }
}
