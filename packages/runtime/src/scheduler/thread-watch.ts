/**
 * What follows when one call keeps the thread of a worker, on which all functions there take turns:
 * nothing new is placed there, what has not begun goes on elsewhere, and a call that nobody waits for
 * any more costs its worker when it does not end.
 */
import type { WorkerId } from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import { OVERTIME_MS, SLICE_MS } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { ComputingCall, Fleet, WorkerBelief } from './fleet.ts';
import type { Pace } from './pace.ts';
import type { Runs } from './runs.ts';

export interface ThreadWatchOptions {
  readonly clock: Clock;
  readonly fleet: Fleet;
  readonly pace: Pace;
  readonly runs: Runs;
  /** Which workers compute has changed. */
  readonly onChange: () => void;
  /** The call is over and computes on: nothing but the end of the process ends it. */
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
    const belief = fleet.worker(worker);
    if (belief === undefined) return;
    fleet.noteBusy(worker, clock.nowUs());
    if (computing !== undefined) this.#onComputing(belief, computing);
    else if (fleet.noteFree(belief, clock.nowUs())) {
      this.#options.runs.beginWaiting();
      this.#options.onChange();
    }
  }

  #onComputing(belief: WorkerBelief, computing: Computing): void {
    const { fleet, pace, runs, clock, onChange, onOvertime } = this.#options;
    const { invocation, attempt, node, function: name, forMs } = computing;
    // It ends by itself, unless it is in an operation that cannot be cut off.
    if (runs.isSliced(invocation) && forMs < 2 * SLICE_MS) return;
    const nowUs = clock.nowUs();
    const definition = runs.definitionOf(invocation, node);
    if (definition !== undefined) pace.noteLong(definition, forMs);
    const before = belief.computing;
    const isSame = before?.invocation === invocation && before.attempt === attempt;
    const overSinceUs = runs.isAlive(invocation, attempt)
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
    fleet.noteComputing(belief, call);
    if (overSinceUs !== undefined && nowUs - overSinceUs >= OVERTIME_MS * 1_000) {
      onOvertime(belief.id, call);
      return;
    }
    runs.moveFrom(belief);
    onChange();
  }
}
