/**
 * Watches for a call that waits beside an idle worker while the pool has room. One worker is kept free for
 * short calls, so a call may wait only while the pool is at its bound, or a worker is starting.
 */
import { type InvocationId, must, parseCallAddress } from '@stormglass/core';
import type { FunctionHost, RoleMessage } from '@stormglass/runtime';
import type { SimLifetime } from '../../world/sim-lifetime.ts';
import type { SupervisedWorker } from './sim-supervisor.ts';

/** The scheduler needs a few reports of the watchdog to notice that a call is held up. */
const WAIT_MS_MAX = 1_000;

interface RunningCall {
  readonly invocation: InvocationId;
  readonly lifetime: SimLifetime;
}

export class IdleWatch {
  /** The invocations that have waited for too long. */
  readonly waiting = new Set<InvocationId>();
  readonly #workersMax: number;
  /** By unanswered invocation: the last time at which it ran, or had a reason to wait. */
  readonly #excusedAtMs = new Map<InvocationId, number>();
  readonly #calls = new Map<string, RunningCall>();

  constructor(workersMax: number) {
    this.#workersMax = workersMax;
  }

  hostOf(lifetime: SimLifetime, host: FunctionHost): FunctionHost {
    return {
      ...host,
      start: (call, listener) => {
        const { invocation } = must(parseCallAddress(call.id), 'A call has an address');
        this.#calls.set(call.id, { invocation, lifetime });
        host.start(call, {
          request: (...asked) => listener.request(...asked),
          log: (...line) => listener.log(...line),
          finished: (outcome) => {
            this.#calls.delete(call.id);
            listener.finished(outcome);
          },
        });
      },
      cancel: (id) => {
        this.#calls.delete(id);
        host.cancel(id);
      },
    };
  }

  onDelivery(message: RoleMessage, nowMs: number): void {
    if (message.type === 'scheduler.invoke') this.#excusedAtMs.set(message.invocation, nowMs);
    else if (message.type === 'invoked') this.#excusedAtMs.delete(message.invocation);
  }

  /** Call several times a second. */
  look(workers: readonly Readonly<SupervisedWorker>[], nowMs: number): void {
    const calls = [...this.#calls.values()].filter(({ lifetime }) => lifetime.isAlive);
    const hasIdleWorker = workers.some(({ declared }) =>
      calls.every(({ lifetime }) => lifetime.machine !== declared.id),
    );
    const hasRoom =
      workers.length < this.#workersMax && workers.every(({ status }) => status === 'up');
    for (const [invocation, atMs] of this.#excusedAtMs) {
      const isRunning = calls.some((call) => call.invocation === invocation);
      if (isRunning || !hasIdleWorker || !hasRoom) this.#excusedAtMs.set(invocation, nowMs);
      else if (nowMs - atMs > WAIT_MS_MAX) this.waiting.add(invocation);
    }
  }
}
