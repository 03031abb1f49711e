/**
 * The machines of a scenario that runs on an engine, and their faults, as plain data.
 *
 * A host (`h1`, `h2`, …) runs one machine at a time: a server with the scenario's workers. Its launcher
 * starts a new machine when that one has ended.
 */
import type { Key } from '@stormglass/core';
import type { ClockError } from '../world/sim-clock.ts';

export type Host = string;

export const hostsOf = (count: number): readonly Host[] =>
  Array.from({ length: count }, (_, index) => `h${index + 1}`);

/** `kill -9`, or with `isSilent` a loss of power: messages in flight are lost, and no link closes. */
interface Crash {
  readonly kind: 'crash';
  readonly isSilent: boolean;
  readonly restartAfterMs: number;
}

/** SIGTERM. */
interface Drain {
  readonly kind: 'drain';
  readonly restartAfterMs: number;
}

/** A further host starts its first machine. */
interface Join {
  readonly kind: 'join';
  readonly joiner: Host;
}

interface Pause {
  readonly kind: 'pause';
  /** Otherwise only the server is paused. */
  readonly hasWorkers: boolean;
  readonly durationMs: number;
}

interface Partition {
  readonly kind: 'partition';
  /** `hold`: messages to and from the peers wait. `cut`: the links break. */
  readonly manner: 'hold' | 'cut';
  readonly peers: readonly Host[];
  readonly durationMs: number;
}

/**
 * - `outage`: the statement fails and has no effect.
 * - `lost answer`: it takes effect and fails.
 * - `late`: it fails, and takes effect up to `lateMs` later.
 * - `deposed`: a former primary, whose data are `lateMs` old, answers reads and refuses batches; writes hang.
 * - `full`: batches with entries are refused.
 * - `slow`: it takes up to `lateMs` longer.
 */
export type EngineManner = 'outage' | 'lost answer' | 'late' | 'deposed' | 'full' | 'slow';

export interface EngineFault {
  readonly kind: 'engine';
  readonly manner: EngineManner;
  /** Otherwise it hits only the statements of the fault's host. */
  readonly hitsAll: boolean;
  /** The share of their statements that it hits. */
  readonly share: number;
  readonly lateMs: number;
  readonly durationMs: number;
}

/** The engine's clock jumps; backwards with a negative `byMs`. */
interface EngineClockJump {
  readonly kind: 'engine clock';
  readonly byMs: number;
  /** It is reverted after this time, if at all. */
  readonly durationMs?: number | undefined;
}

/** The engine's clock, or the monotonic clock of the host, runs fast or slow for a while. */
interface ClockRate {
  readonly kind: 'clock rate';
  readonly of: 'engine' | 'host';
  /** Its gain in each millisecond; negative if it runs slow. */
  readonly gain: number;
  readonly durationMs: number;
}

interface WorkerCrash {
  readonly kind: 'worker crash';
  /** An index into the scenario's workers. */
  readonly worker: number;
  readonly restartAfterMs: number;
}

/** No fault, but it meets them. The host's machine begins it, if that serves. */
interface Compaction {
  readonly kind: 'compaction';
}

/**
 * - `answered`: a request to the controller's services is answered.
 * - `saved`: the engine takes a batch of the controller's store.
 * - `called`: the function of an accepted invocation or a due time starts.
 * - `committed`: the engine takes a key that such a run, or a batch, has written.
 */
export type Moment = 'answered' | 'saved' | 'called' | 'committed';

/** Makes a fault wait for a step of the controller's services, and hit the machine that is at work. */
export interface Aim {
  readonly moment: Moment;
  /** The fault begins at the n-th such moment. */
  readonly count: number;
  /** `runner`: the host of the last `called`. Without such a machine, the fault hits its own host. */
  readonly at: 'controller' | 'runner';
}

export type MachineFault = {
  /** Unique in the scenario. */
  readonly id: string;
  readonly host: Host;
  /** Counted from the end of set-up. */
  readonly atMs: number;
  /**
   * The fault then waits until the host's server has received this many messages, so that it meets work in
   * progress.
   */
  readonly afterMessages?: number | undefined;
  /** In place of `afterMessages`. */
  readonly aim?: Aim | undefined;
} & (
  | Crash
  | Drain
  | Join
  | Pause
  | Partition
  | EngineFault
  | EngineClockJump
  | ClockRate
  | WorkerCrash
  | Compaction
);

export interface MachinesPlan {
  /** The hosts that have a machine from the start. */
  readonly count: number;
  readonly leaseMs: number;
  readonly faults: readonly MachineFault[];
  /** A client waits this long for an early try of a request with an idempotency key, then tries elsewhere. */
  readonly patienceMs?: number | undefined;
  /** The memory of a machine's storage nodes; defaults to the production limit. */
  readonly storageBytesMax?: number | undefined;
  /**
   * The key that the n-th worker of every machine reads when it starts, so that arguments can steer
   * placement.
   */
  readonly homes?: readonly Key[] | undefined;
  /** Whether the machines start the services of `packages/control`, which service steps need. */
  readonly hasServices?: boolean | undefined;
  /** With the services, the machines also send their events to the controller. */
  readonly hasJointLog?: boolean | undefined;
  /** The errors of the hosts' own clocks, in their order. The drift is that of the monotonic clock too. */
  readonly clocks?: readonly ClockError[] | undefined;
  /** The hosts that have a label, and lend workers to the others. */
  readonly labelled?: readonly Host[] | undefined;
}
