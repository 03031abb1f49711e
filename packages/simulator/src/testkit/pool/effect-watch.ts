/**
 * Watches the messages of a run for effects that a later attempt repeats. Only a lost worker excuses that.
 */
import { type InvocationId, parseCallAddress, type WorkerId } from '@stormglass/core';
import type { RoleMessage } from '@stormglass/runtime';

export class EffectWatch {
  /** One sentence for each repeated effect. */
  readonly broken: string[] = [];
  /** Invocation → the latest attempt that has flushed or sent. */
  readonly #attempts = new Map<InvocationId, number>();
  readonly #workers = new Map<InvocationId, Set<WorkerId>>();
  readonly #lost = new Set<WorkerId>();

  /** The number of invocations whose effects came from a later attempt than the first. */
  get late(): number {
    return [...this.#attempts.values()].filter((attempt) => attempt > 1).length;
  }

  onDelivery(message: RoleMessage): void {
    if (message.type === 'executor.start') {
      const { invocation } = message.session;
      const workers = this.#workers.get(invocation) ?? new Set();
      for (const { worker } of message.schedule.values()) workers.add(worker);
      this.#workers.set(invocation, workers);
    } else if (message.type === 'scheduler.worker' && message.status === 'lost') {
      this.#lost.add(message.worker);
    } else if (message.type === 'executor.flushed') this.#onEffect(message);
    else if (message.type === 'executor.deliver') {
      const sender = parseCallAddress(message.sender);
      if (sender !== undefined) this.#onEffect(sender);
    }
  }

  #onEffect({ invocation, attempt }: { invocation: InvocationId; attempt: number }): void {
    const before = this.#attempts.get(invocation) ?? attempt;
    this.#attempts.set(invocation, attempt);
    const workers = this.#workers.get(invocation) ?? [];
    if (before === attempt || [...workers].some((worker) => this.#lost.has(worker))) return;
    this.broken.push(`${invocation} had effects in the attempts ${before} and ${attempt}`);
  }
}
