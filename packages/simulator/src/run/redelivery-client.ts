/**
 * The sender of a webhook, and the person who retries its failed runs. They ask different machines.
 */
import { hasRunEnded } from '@stormglass/control';
import type { InvocationId, Result } from '@stormglass/core';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { RedeliveryStep } from '../schedule/redelivery-step.ts';
import { sendDelivery, sendRetry, startedBy } from './run-requests.ts';
import { type Send, type ServiceLine, type ServiceLineOptions, TRIES_MAX } from './service-line.ts';

export class RedeliveryClient {
  readonly #line: ServiceLine;
  readonly #options: ServiceLineOptions;
  readonly #step: RedeliveryStep;
  #turn = 0;

  constructor(line: ServiceLine, options: ServiceLineOptions, step: RedeliveryStep) {
    this.#line = line;
    this.#options = options;
    this.#step = step;
  }

  async play(): Promise<void> {
    const { failingDeliveries, hasFailingRetry, redeliversAfterMs } = this.#step;
    const failed = new Set<InvocationId>();
    for (let count = 0; count < failingDeliveries; count += 1) {
      const run = await this.#deliver(true);
      if (run !== undefined) failed.add(run);
    }
    for (const run of failed) await this.#untilEnded(run);
    const [first] = failed;
    const retry =
      hasFailingRetry && first !== undefined ? await this.#retry(first, true) : undefined;
    if (retry !== undefined) await this.#untilEnded(retry);
    const after = async (delayMs: number, send: () => Promise<unknown>): Promise<void> => {
      await this.#line.wait(Math.max(0, delayMs));
      await send();
    };
    await Promise.all([
      after(redeliversAfterMs, () => this.#deliver(false)),
      ...Array.from(failed, (run) => after(-redeliversAfterMs, () => this.#retry(run, false))),
    ]);
    await this.#deliver(false);
  }

  async #deliver(fails: boolean): Promise<InvocationId | undefined> {
    const { name, level: consistency, workMs, isAsync } = this.#step;
    const values = { ship: { name, part: 'ship', workMs, fails } };
    const answer = await this.#untilAnswered(
      (own) => sendDelivery(own, { dag: name, consistency, values }, name, isAsync),
      isAsync,
    );
    if (answer?.ok !== true) return undefined;
    const { run } = startedBy(answer.value);
    const hasSucceeded = 'answer' in answer.value && answer.value.answer.failure === undefined;
    if (!fails && hasSucceeded) this.#record('redelivery', 'ok', run);
    return run;
  }

  async #retry(invocation: InvocationId, fails: boolean): Promise<InvocationId | undefined> {
    const rerun = { invocation, unlessSuperseded: true };
    const request = { dag: this.#step.name, values: { ship: { fails } }, rerun };
    const answer = await this.#untilAnswered((own) => sendRetry(own, request), false);
    const run = answer?.ok === true ? answer.value : undefined;
    if (!fails && answer !== undefined)
      this.#record('retry of delivery', answer.ok ? 'ok' : answer.failure.type, run);
    return run;
  }

  #record(
    what: 'redelivery' | 'retry of delivery',
    outcome: RequestedEntry['outcome'],
    run?: InvocationId,
  ): void {
    const { queue, record } = this.#options;
    const { name } = this.#step;
    record({
      kind: 'requested',
      atUs: queue.nowUs,
      sinceUs: queue.nowUs,
      what,
      name,
      outcome,
      run,
    });
  }

  #untilEnded(id: InvocationId): Promise<unknown> {
    return this.#line.until(async ({ runs }) => {
      const run = await runs.find(id);
      return run === undefined || hasRunEnded(run);
    });
  }

  async #untilAnswered<T>(send: Send<T>, needsController: boolean): Promise<Result<T> | undefined> {
    for (let tries = 1; tries <= TRIES_MAX; tries += 1) {
      const { controller, serving } = this.#options.hosts;
      this.#turn += 1;
      const host = needsController ? controller : serving[this.#turn % serving.length];
      const answer = host && (await this.#line.ask(host, send));
      if (answer !== undefined && (answer.ok || answer.failure.type !== 'unavailable'))
        return answer;
      await this.#line.wait(tries * 100);
    }
    return undefined;
  }
}
