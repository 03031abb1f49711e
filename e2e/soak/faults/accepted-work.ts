/**
 * Work that a cluster promises to do once: accepted invocations, and the due times of a schedule. Each raises
 * a counter of its own, and an invocation also a shared one, so a lost, doubled or torn commit shows.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { InvocationStatus, KeyDetail } from '@stormglass/client';
import { allLevels } from '@stormglass/core';
import { keyPath, type RawHttp } from '../../drivers/raw-http.ts';

const SENDERS = 4;
const SEND_EVERY_MS = 500;
const DUE_EVERY_MS = 1_000;
const SLEEPS_MS = [0, 0, 50, 400, 2_000];

const countSource = `export default async function count(key, sleepMs, cloud) {
  await cloud.merge(key, cloud.lattice.counter(1))
  await new Promise((resolve) => setTimeout(resolve, sleepMs))
  await cloud.get('absent/' + key)
  await cloud.merge('accepted', cloud.lattice.counter(1))
}`;

const tickSource = `export default async function tick(scheduledAt, cloud) {
  await cloud.merge('due/' + Date.parse(scheduledAt), cloud.lattice.counter(1))
}`;

export class AcceptedWork {
  /** The invocation of each 202, by its counter. */
  readonly #accepted = new Map<string, string>();
  readonly #violations: string[] = [];
  readonly #http: RawHttp;
  #senders: Promise<unknown> = Promise.resolve();
  #firstDueMs = 0;
  #isStopped = false;

  /** @param http repeats a request until it is answered */
  constructor(http: RawHttp) {
    this.#http = http;
  }

  async start(): Promise<void> {
    await this.#http.putFunction('count', countSource);
    await this.#http.putFunction('tick', tickSource);
    await this.#putSchedule(true);
    this.#firstDueMs = Math.ceil(Date.now() / DUE_EVERY_MS) * DUE_EVERY_MS;
    this.#senders = Promise.all(Array.from({ length: SENDERS }, (_, at) => this.#send(at)));
  }

  /** Stops sending, and waits up to `waitMs` for the work that is left. Call it when the faults are over. */
  async judge(waitMs: number): Promise<{ summary: string; violations: readonly string[] }> {
    const lastDueMs = Math.floor(Date.now() / DUE_EVERY_MS) * DUE_EVERY_MS;
    const untilMs = performance.now() + waitMs;
    this.#isStopped = true;
    await this.#senders;
    for (const [key, id] of this.#accepted) {
      const wait = Math.min(20_000, Math.max(0, Math.round(untilMs - performance.now())));
      const { body } = await this.#http.get<InvocationStatus>(
        `/api/v1/invocations/${id}?wait=${wait}`,
      );
      if (body.status !== 'succeeded') this.#violations.push(`${key}: ${JSON.stringify(body)}`);
      await this.#expect(key, 1);
    }
    await this.#expect('accepted', this.#accepted.size);
    while ((await this.#valueOf(`due/${lastDueMs}`)) === 0 && performance.now() < untilMs)
      await delay(250);
    await this.#putSchedule(false);
    const dueTimes = (lastDueMs - this.#firstDueMs) / DUE_EVERY_MS + 1;
    for (let at = 0; at < dueTimes; at += 1)
      await this.#expect(`due/${this.#firstDueMs + at * DUE_EVERY_MS}`, 1);
    const summary = `${this.#accepted.size} accepted invocations and ${dueTimes} due times`;
    return { summary, violations: this.#violations };
  }

  async #putSchedule(enabled: boolean): Promise<void> {
    const trigger = { function: 'tick', schedule: { everyMs: DUE_EVERY_MS }, enabled };
    const { status, body } = await this.#http.send('PUT', '/api/v1/triggers/tick', trigger);
    if (status >= 300) throw new Error(`The schedule was refused: ${JSON.stringify(body)}`);
  }

  async #send(sender: number): Promise<void> {
    for (let call = 0; !this.#isStopped; call += 1) {
      const key = `accepted/${sender}-${call}`;
      const sleepMs = SLEEPS_MS[(sender + call) % SLEEPS_MS.length];
      const { status, body } = await this.#http
        .send<{ invocation?: string }>(
          'POST',
          '/api/v1/functions/count/invocations',
          { arguments: { key, sleepMs }, consistency: allLevels[call % allLevels.length] },
          { prefer: 'respond-async', 'idempotency-key': key },
        )
        .catch((error: unknown) => ({
          status: 0,
          body: { invocation: undefined, error: String(error) },
        }));
      // A repeated request whose run has ended gets its result.
      if ((status === 202 || status === 200) && body.invocation !== undefined)
        this.#accepted.set(key, body.invocation);
      else this.#violations.push(`${key} was answered with ${status}: ${JSON.stringify(body)}`);
      await delay(SEND_EVERY_MS);
    }
  }

  async #valueOf(key: string): Promise<unknown> {
    const { status, body } = await this.#http.get<KeyDetail>(keyPath(key));
    return status === 404 ? 0 : body.value;
  }

  async #expect(key: string, times: number): Promise<void> {
    const value = await this.#valueOf(key);
    if (value !== times) this.#violations.push(`${key} counts ${String(value)}, not ${times}`);
  }
}
