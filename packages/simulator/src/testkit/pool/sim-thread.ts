/**
 * The thread that all functions of a simulated worker share, with its watchdog. A function whose first
 * parameter is {@link COMPUTE_MS} blocks the whole worker for that long before its script runs.
 */
import { must, parseCallAddress } from '@stormglass/core';
import type { CallListener, FunctionCall, FunctionHost, MessageOf } from '@stormglass/runtime';
import type { EventQueue } from '../../world/event-queue.ts';
import type { SimLifetime } from '../../world/sim-lifetime.ts';

export const COMPUTE_MS = 'computeMs';

/** The pace of the real watchdog: its first report of a call, the later ones, and that of the end. */
const FIRST_REPORT_MS = 30;
const REPORT_INTERVAL_MS = 250;
const POLL_MS = 10;

type Computing = MessageOf<'scheduler.busy'>['computing'];

export class SimThread {
  readonly #queueOf: () => EventQueue;
  readonly #lifetime: SimLifetime;
  readonly #report: (computing: Computing) => void;
  /** Calls that have not computed to their end and are not cancelled, by id. */
  readonly #open = new Set<string>();

  /** @param queueOf a function, because the first workers exist before a test can reach the queue */
  constructor(
    queueOf: () => EventQueue,
    lifetime: SimLifetime,
    report: (computing: Computing) => void,
  ) {
    this.#queueOf = queueOf;
    this.#lifetime = lifetime;
    this.#report = report;
  }

  hostOf(scripted: FunctionHost): FunctionHost {
    return {
      start: (call, listener) => {
        if (call.definition.parameters[0]?.name !== COMPUTE_MS) {
          scripted.start(call, listener);
          return;
        }
        this.#open.add(call.id);
        this.#afterMessages(() => this.#compute(call, listener, scripted));
      },
      cancel: (id) => {
        if (!this.#open.delete(id)) scripted.cancel(id);
      },
      pinnedFunctions: () => scripted.pinnedFunctions(),
      close: () => scripted.close(),
    };
  }

  /** Runs `step` once the worker has read what arrived while it was blocked, such as cancellations. */
  #afterMessages(step: () => void): void {
    const queue = this.#queueOf();
    queue.after(1, () => {
      if (this.#lifetime.isRunningAt(queue.nowUs)) step();
      else this.#lifetime.run(queue, () => this.#afterMessages(step));
    });
  }

  #compute(call: FunctionCall, listener: CallListener, scripted: FunctionHost): void {
    if (!this.#open.has(call.id)) return;
    const { definition, sliceMs = Infinity, leftMs = Infinity } = call;
    const wantedMs = Number(call.arguments[0]);
    const limitMs = Math.min(definition.timeoutMs, leftMs);
    const forMs = Math.min(wantedMs, sliceMs, limitMs);
    const endUs = this.#queueOf().nowUs + Math.round(forMs * 1_000);
    this.#lifetime.pauseUntil(endUs);
    this.#watch(call, forMs);
    if (call.meter !== undefined) call.meter.computedMs += forMs;
    this.#queueOf().at(endUs, () => {
      this.#open.delete(call.id);
      if (!this.#lifetime.isAlive) return;
      const failure = { type: 'timeout', detail: `${definition.name} ran too long.` } as const;
      if (forMs === wantedMs) scripted.start(call, listener);
      else if (forMs === sliceMs) listener.finished({ status: 'cut-off' });
      else listener.finished({ status: 'failed', failure });
    });
  }

  #watch({ id, definition }: FunctionCall, totalMs: number): void {
    if (totalMs <= FIRST_REPORT_MS) return;
    const { invocation, attempt, node } = must(parseCallAddress(id), 'the address of a call');
    const reportAfter = (delayMs: number, computing: Computing): void => {
      this.#queueOf().after(delayMs * 1_000, () => {
        if (this.#lifetime.isAlive) this.#report(computing);
      });
    };
    for (let forMs = FIRST_REPORT_MS; forMs < totalMs; forMs += REPORT_INTERVAL_MS) {
      reportAfter(forMs, { invocation, attempt, node, function: definition.name, forMs });
    }
    reportAfter(totalMs + POLL_MS, undefined);
  }
}
