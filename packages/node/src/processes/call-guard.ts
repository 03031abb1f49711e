/**
 * Around a FunctionHost: what a worker sends before user code may keep its thread busy.
 *
 * Frames leave when a turn of the event loop ends, and a call is part of a turn: what came before a
 * long call, its `function.started` for one, would wait for its end.
 */
import type { FunctionHost } from '@stormglass/runtime';

/** A call that took no longer than this last time does not make others wait. */
const SHORT_CALL_MS = 2;
/** So long messages wait for short calls, so that the answers to many questions leave in one write. */
const GATHER_MS = 0.5;
/** Functions whose last duration is remembered. */
const REMEMBERED_MAX = 4_096;

export interface CallGuardOptions {
  readonly nowMs: () => number;
  /** Whether another process waits for a message. */
  readonly hasMessages: () => boolean;
  /** Hands everything that is pending to the sockets. */
  readonly flush: () => void;
}

export class CallGuard {
  readonly #options: CallGuardOptions;
  /** Function and version → how long its last call took. */
  readonly #durations = new Map<string, number>();
  /** When messages were first seen to wait; `undefined` when none do. */
  #waitingSinceMs: number | undefined;

  constructor(options: CallGuardOptions) {
    this.#options = options;
  }

  wrap(host: FunctionHost): FunctionHost {
    return {
      cancel: (id) => host.cancel(id),
      pinnedFunctions: () => host.pinnedFunctions(),
      close: () => host.close(),
      start: (call, listener) => {
        const { name, version } = call.definition;
        const startedAtMs = this.#options.nowMs();
        const id = `${name}@${version}`;
        this.#prepare(this.#durations.get(id), startedAtMs);
        host.start(call, {
          request: listener.request,
          log: listener.log,
          // Not when `start` returns: a call that starts inside another one waits for it.
          finished: (outcome) => {
            if (this.#durations.size >= REMEMBERED_MAX) this.#durations.clear();
            this.#durations.set(id, this.#options.nowMs() - startedAtMs);
            listener.finished(outcome);
          },
        });
      },
    };
  }

  #prepare(lastMs: number | undefined, nowMs: number): void {
    const { hasMessages, flush } = this.#options;
    const isShort = lastMs !== undefined && lastMs <= SHORT_CALL_MS;
    this.#waitingSinceMs = hasMessages() ? (this.#waitingSinceMs ?? nowMs) : undefined;
    const isLate = nowMs - (this.#waitingSinceMs ?? nowMs) > GATHER_MS;
    if (isShort && !isLate) return;
    this.#waitingSinceMs = undefined;
    flush();
  }
}
