/**
 * Reacts when a call blocks the thread that all functions of a worker share: nothing new is placed there,
 * held-up attempts move, and the worker is ended if an unwanted call goes on for `OVERTIME_MS`.
 */
import type { WorkerId } from '@stormglass/core';
import { OVERTIME_MS, SLICE_MS } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { ComputingCall, Fleet, WorkerState } from '../workers/fleet.ts';
import type { Invocations } from './invocations.ts';

export interface ThreadWatchOptions {
  readonly clock: Clock;
  readonly fleet: Fleet;
  readonly invocations: Invocations;
  /** The set of blocked workers may have changed. */
  readonly onChange: () => void;
  /** A call keeps computing after its attempt has ended. Only ending its worker stops it. */
  readonly onOvertime: (worker: WorkerId, call: ComputingCall) => void;
}

type Computing = NonNullable<MessageOf<'scheduler.busy'>['computing']>;

export class ThreadWatch {
  readonly #options: ThreadWatchOptions;

  constructor(options: ThreadWatchOptions) {
    this.#options = options;
  }

  onBusy({ worker, computing }: MessageOf<'scheduler.busy'>): void {
    const { fleet, clock } = this.#options;
    const state = fleet.worker(worker);
    if (state === undefined) return;
    fleet.noteBusy(worker, clock.nowUs());
    if (computing !== undefined) this.#onComputing(state, computing);
    else if (state.computing !== undefined) {
      fleet.noteComputing(state, undefined);
      this.#options.invocations.beginWaiting();
      this.#options.onChange();
    }
  }

  #onComputing(state: WorkerState, computing: Computing): void {
    const { fleet, invocations, clock, onChange, onOvertime } = this.#options;
    const { longCalls } = invocations;
    const { invocation, attempt, node, function: name, forMs } = computing;
    // The time slice will end the call, unless it is in an operation that cannot be interrupted.
    if (longCalls.isSliced(invocation) && forMs < 2 * SLICE_MS) return;
    const nowUs = clock.nowUs();
    longCalls.noteComputing(invocation, node, forMs);
    const before = state.computing;
    const isSame = before?.invocation === invocation && before.attempt === attempt;
    // An attempt that has moved may have begun here all the same. Its caller has done nothing wrong, so
    // it may finish while another worker is free.
    const isTolerated =
      invocations.isInFlight(invocation) && fleet.freeWorkers().some(({ id }) => id !== state.id);
    const overSinceUs =
      isTolerated || invocations.isAlive(invocation, attempt)
        ? undefined
        : ((isSame ? before.overSinceUs : undefined) ?? nowUs);
    const call = {
      invocation,
      attempt,
      node,
      function: name,
      sinceUs: nowUs - forMs * 1_000,
      overSinceUs,
    };
    fleet.noteComputing(state, call);
    if (overSinceUs !== undefined && nowUs - overSinceUs >= OVERTIME_MS * 1_000) {
      onOvertime(state.id, call);
      return;
    }
    if (!longCalls.cutOffIfLast(state, call)) longCalls.moveFrom(state);
    // A waiting invocation may have become due for a trial.
    invocations.beginWaiting();
    onChange();
  }
}
