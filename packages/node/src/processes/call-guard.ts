/**
 * Flushes a worker's links before a call that may block the thread.
 *
 * Frames are normally written at the end of the event-loop turn, and calls run inside a turn. Without
 * the flush, everything sent before a long call, such as its `function.started`, would wait for the
 * call.
 */
import { functionVersionId } from '@stormglass/core';
import type { FunctionHost } from '@stormglass/runtime';

/** A function whose previous call took at most this long starts without a flush. */
const SHORT_CALL_MS = 2;
/** How long messages may wait behind short calls, so that many replies share one write. */
const GATHER_MS = 0.5;
/** Functions whose last duration is remembered. */
const REMEMBERED_MAX = 4_096;

export interface CallGuardOptions {
  readonly nowMs: () => number;
  /** Whether any link has buffered frames. */
  readonly hasMessages: () => boolean;
  /** Hands everything that is pending to the sockets. */
  readonly flush: () => void;
  /** Called before each request of a Python call. */
  readonly gatherEvents?: () => void;
}

export class CallGuard {
  readonly #options: CallGuardOptions;
  /** Function and version → how long its last call took. */
  readonly #durations = new Map<string, number>();
  /** When buffered frames were first seen; `undefined` if there are none. */
  #waitingSinceMs: number | undefined;

  constructor(options: CallGuardOptions) {
    this.#options = options;
  }

  wrap(host: FunctionHost): FunctionHost {
    return {
      cancel: (id) => host.cancel(id),
      returnsAtOnce: host.returnsAtOnce,
      evict: (versionId) => host.evict?.(versionId),
      warm: host.warm,
      onWarmth: host.onWarmth,
      pinnedFunctions: () => host.pinnedFunctions(),
      close: () => host.close(),
      start: (call, listener) => {
        const startedAtMs = this.#options.nowMs();
        const id = functionVersionId(call.definition);
        this.#prepare(this.#durations.get(id), startedAtMs);
        host.start(call, {
          request:
            call.definition.language === 'python'
              ? (request, reply, line) => {
                  this.#options.gatherEvents?.();
                  listener.request(request, reply, line);
                }
              : listener.request,
          repeatable: listener.repeatable,
          log: listener.log,
          // Measured here because `start` may return early: a call started inside another is queued.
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
