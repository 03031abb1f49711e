/**
 * The ports of `packages/control` on a simulated machine, but for its links and its history.
 */
import type { ControlPorts } from '@stormglass/control';
import { plainDataCodec, type Random } from '@stormglass/runtime';
import type { EventQueue } from '../world/event-queue.ts';
import { EXACT_CLOCK, simTimers, WallClock } from '../world/sim-clock.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';

/** A bug or a warning stops the run, since no simulated fault damages a record or breaks a handler. */
export function simControlPorts(
  queue: EventQueue,
  lifetime: SimLifetime,
  random: Random,
  wall = new WallClock(queue, EXACT_CLOCK),
): ControlPorts {
  const timers = simTimers(queue, lifetime);
  const onBug = (error: unknown): void => {
    if (lifetime.isAlive) queue.throwSoon(error);
  };
  const add = (job: Iterator<unknown>): void =>
    timers.inLaterTurn(() => {
      if (job.next().done !== true) add(job);
    });
  return {
    clock: { nowUs: () => queue.nowUs },
    nowMs: () => wall.nowMs(),
    timers,
    random,
    turns: {
      add,
      // So that other work gets in between wherever it can.
      isSliceOver: () => random.next() < 0.25,
      nextTurn: () => new Promise((resolve) => timers.inLaterTurn(resolve)),
      finish: async (job) => {
        for (let step = job.next(); ; step = job.next()) if (step.done === true) return step.value;
      },
    },
    codecOf: plainDataCodec,
    warn: (cause, message) => onBug(new Error(`${message}: ${String(cause)}`)),
    onBug,
  };
}
