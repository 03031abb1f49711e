/**
 * The ports of `packages/control` on a simulated machine, but for its links and its history.
 */
import type {
  ControlCluster,
  ControlPorts,
  Endpoints,
  RunMasking,
  ValueCipher,
} from '@stormglass/control';
import { succeed } from '@stormglass/core';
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

const same = <T>(value: T): T => value;
const nothing = (): undefined => undefined;

export const NO_SIGNATURES: ControlCluster['signer'] = {
  sign: same,
  verify: same,
  refusalOf: nothing,
};

export const NO_SECRETS: RunMasking = {
  isReady: true,
  whenReady: async () => undefined,
  readable: undefined,
  withPlaceholders: same,
  beginRun: nothing,
  endRun: nothing,
  inArguments: (_id, args) => args,
  inAnswer: same,
  inJson: (_id, json) => json,
  seal: same,
  unseal: same,
};

export const NO_ENDPOINTS: Endpoints = {
  open: async () => succeed(undefined),
  reopen: async () => undefined,
};

export const NO_CIPHER: ValueCipher = {
  encrypt: async (value) => succeed(new TextEncoder().encode(value)),
  decrypt: async (bytes) => succeed(new TextDecoder().decode(bytes)),
};
