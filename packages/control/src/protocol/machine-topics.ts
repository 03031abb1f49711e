/**
 * The calls about a machine itself: its status, its workers, its process and its ports.
 */
import { clusterStatus, refusals } from '@stormglass/contract';
import { migrateMachineStatus } from '@stormglass/migrations';
import { functionUse } from '@stormglass/runtime';
import * as z from 'zod';
import { QUESTION_TIMEOUT_MS, topic } from './topic.ts';

/** Short, because people watch the status when a machine hangs, and it must not wait for that machine. */
const STATUS_TIMEOUT_MS = 750;
const CHANGE_TIMEOUT_MS = 3_000;
/** Longer than a worker process may take to start. */
const START_TIMEOUT_MS = 60_000;
/** How long a machine tries to get ready for a compaction. */
export const PREPARE_WAIT_MS = 10_000;

const ownStatus = z.preprocess(
  migrateMachineStatus,
  clusterStatus.omit({ version: true, machines: true, engine: true }),
);
/** One machine's part of the cluster's status. `storage` has the nodes that it holds, if they answer. */
export type OwnStatus = z.infer<typeof ownStatus>;

export const machineTopics = {
  /** Names the space whose keys and bytes are wanted. Answered with `null` while the machine starts. */
  status: topic({
    name: 'machine.status',
    request: z.string(),
    answer: ownStatus.nullable(),
    timeoutMs: STATUS_TIMEOUT_MS,
  }),
  workers: topic({
    name: 'machine.workers',
    request: z.null(),
    answer: z.array(z.string()),
    timeoutMs: STATUS_TIMEOUT_MS,
  }),
  /**
   * Answered with the requests that the machine's HTTP endpoints have refused since `fromMs`. If `calls` is
   * set, answered instead with the refused calls of that name, per `second`.
   */
  refused: topic({
    name: 'machine.refused',
    request: z.object({ space: z.string(), fromMs: z.number(), calls: z.string().optional() }),
    answer: z.array(refusals.extend({ trigger: z.string(), second: z.number().optional() })),
    timeoutMs: STATUS_TIMEOUT_MS,
  }),
  /** Names a space. Answered with what its functions have used on the machine's workers since `sinceMs`. */
  use: topic({
    name: 'machine.use',
    request: z.string(),
    answer: z.object({ sinceMs: z.number(), functions: z.array(functionUse) }),
    timeoutMs: STATUS_TIMEOUT_MS,
  }),
  addWorker: topic({
    name: 'machine.add-worker',
    request: z.null(),
    answer: z.union([z.object({ id: z.string() }), z.object({ error: z.string() })]),
    timeoutMs: START_TIMEOUT_MS,
  }),
  /** Answered with whether the machine has such a worker. */
  endWorker: topic({
    name: 'machine.end-worker',
    request: z.object({ id: z.string(), how: z.enum(['drain', 'kill']) }),
    answer: z.boolean(),
    timeoutMs: CHANGE_TIMEOUT_MS,
  }),
  /** Answered when the machine is ready for a short pause, or has tried for long enough. */
  prepareCompaction: topic({
    name: 'machine.prepare-compaction',
    request: z.null(),
    answer: z.null(),
    timeoutMs: PREPARE_WAIT_MS + CHANGE_TIMEOUT_MS,
  }),
  /** Answered with the milliseconds for which the machine's oldest attempt has been running. */
  longestAttempt: topic({
    name: 'machine.longest-attempt',
    request: z.null(),
    answer: z.number(),
    timeoutMs: STATUS_TIMEOUT_MS,
  }),
  end: topic({
    name: 'machine.end',
    request: z.enum(['term', 'kill']),
    answer: z.null(),
    timeoutMs: CHANGE_TIMEOUT_MS,
  }),
};

/**
 * Asks a machine to stop sending requests to this term's controller. Answered when its requests have
 * finished.
 */
export const CONTROLLER_CLOSING = topic({
  name: 'controller.closing',
  request: z.object({
    term: z.number(),
    waitMs: z.number(),
    /** The controller keeps serving, because a request did not finish in time. */
    isCalledOff: z.literal(true).optional(),
  }),
  answer: z.null(),
});

/** Asks a machine to load these Python functions. Answered with the functions that failed to load. */
export const WARM_FUNCTIONS = topic({
  name: 'functions.warm',
  request: z.array(z.string()),
  answer: z.array(z.object({ function: z.string(), detail: z.string() })),
  timeoutMs: 120_000,
});

/**
 * Asks a machine to open its endpoints' port. The request says whether to keep trying if the port is in use.
 */
export const OPEN_ENDPOINTS = topic({
  name: 'endpoints.open',
  request: z.boolean(),
  answer: z.union([
    z.object({ port: z.number(), apiPort: z.number() }),
    z.object({ refusal: z.string() }),
  ]),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

/** To the controller, from a machine that starts. */
export const ARE_ENDPOINTS_NEEDED = topic({
  name: 'endpoints.needed',
  request: z.null(),
  answer: z.boolean(),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

const answered = z.object({
  invocation: z.string(),
  method: z.string(),
  route: z.string(),
  status: z.number(),
});
export type Answered = z.infer<typeof answered>;

/** A notice to the controller, for its traces: an HTTP endpoint has answered with the result of a run. */
export const ENDPOINT_ANSWERED = topic({
  name: 'telemetry.answered',
  request: answered,
  answer: z.null(),
});

/** To the controller: this machine has accepted the named token with this key. */
export const TOKEN_USED = topic({ name: 'tokens.used', request: z.string(), answer: z.null() });
