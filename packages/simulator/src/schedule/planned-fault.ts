/**
 * The faults of a scenario, as plain data. Each is drawn from a fork named by its `id`, so it can be
 * removed or changed alone.
 *
 * A machine is a worker, a storage node, or `control` (scheduler and gateway). In a single server, a fault of
 * a storage node or of `control` hits the whole process, which a crash may also name as `server`.
 */
import type { Key, StorageId, WorkerId } from '@stormglass/core';
import type { Moment } from './machines-plan.ts';
import type { Range } from '../world/draws.ts';

/**
 * - `started`: the process of a single server has begun.
 * - `cancelled`: a cancellation is answered.
 * - `synced`: a disk has taken a save.
 * - `removed`: that save has removed a record, while another disk still saves what may have to replace it.
 * - `overtook`: another disk is still removing a record, which that save may have outdated.
 */
export type ServerMoment = Moment | 'started' | 'cancelled' | 'synced' | 'removed' | 'overtook';

/** From `atMs` on, the crash waits for the n-th such moment, and then for `afterUs`. */
interface AimedMoment {
  readonly atMs: number;
  readonly aim: { readonly moment: ServerMoment; readonly count: number; readonly afterUs: number };
}

/**
 * Counted from the end of set-up: virtual time, or the n-th delivery to the machine. For `server`,
 * deliveries to all its machines count.
 */
export type FaultMoment = { readonly atMs: number } | { readonly atDelivery: number } | AimedMoment;

/** Loses all state that is not durable. A worker is replaced by an empty one. */
interface Crash {
  readonly kind: 'crash';
  readonly machine: string;
  readonly when: FaultMoment;
  readonly restartAfterMs: number;
}

/** Blocks every link from `from` to `to`, and the reverse links unless it is one-way. */
interface Partition {
  readonly kind: 'partition';
  /** `hold`: messages wait, as on a connection that stalls. `lose`: they are lost. */
  readonly manner: 'hold' | 'lose';
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly isOneWay: boolean;
  readonly atMs: number;
  readonly durationMs: number;
  /** If set, the partition toggles at this interval. */
  readonly flapMs?: number | undefined;
}

/** The wall clock of a machine jumps; backwards with a negative `byMs`. */
interface ClockJump {
  readonly kind: 'clock-jump';
  readonly machine: string;
  readonly atMs: number;
  readonly byMs: number;
  /** It is reverted after this time, if at all. */
  readonly durationMs?: number | undefined;
}

/** Everything that is sent to the machine takes longer. */
interface SlowNode {
  readonly kind: 'slow-node';
  readonly machine: string;
  readonly atMs: number;
  readonly durationMs: number;
  readonly extraUs: Range;
}

/** The machine does nothing at all for a while, as in a long garbage collection. */
interface Pause {
  readonly kind: 'pause';
  readonly machine: string;
  /** All workers are paused with it, as when a laptop's lid is closed. */
  readonly hasWorkers?: boolean | undefined;
  readonly atMs: number;
  readonly durationMs: number;
}

/** Every load and save takes longer. The disk of `control` has the controller's store. */
interface SlowDisk {
  readonly kind: 'slow-disk';
  readonly machine: string;
  readonly atMs: number;
  readonly durationMs: number;
  readonly extraUs: Range;
}

/** The journal finds no room to spare, so commits take two phases, and a large one may be refused. */
interface TightDisk {
  readonly kind: 'tight-disk';
  readonly machine: StorageId;
  readonly atMs: number;
  readonly durationMs: number;
}

/** Every save that adds a record is refused, although the disk had promised room for it. */
interface FullDisk {
  readonly kind: 'full-disk';
  readonly machine: StorageId;
  readonly atMs: number;
  readonly durationMs: number;
}

/** One of the keys leaves the cache at every interval, as under memory pressure. */
interface Evictions {
  readonly kind: 'evictions';
  readonly machine: WorkerId;
  readonly atMs: number;
  readonly durationMs: number;
  readonly everyMs: number;
  readonly keys: readonly Key[];
}

/** At every interval, a storage node drops all values that it can reload from disk. */
interface StorageEvictions {
  readonly kind: 'storage-evictions';
  readonly machine: StorageId;
  readonly atMs: number;
  readonly durationMs: number;
  readonly everyMs: number;
}

/** No fault, but it meets them. It is left out unless the server is whole at that moment. */
interface Compaction {
  readonly kind: 'compaction';
  readonly atMs: number;
}

export type PlannedFault = {
  /** Unique in the scenario. */
  readonly id: string;
} & (
  | Crash
  | Partition
  | ClockJump
  | SlowNode
  | Pause
  | SlowDisk
  | TightDisk
  | FullDisk
  | Evictions
  | StorageEvictions
  | Compaction
);

export type FaultOf<Kind extends PlannedFault['kind']> = Extract<
  PlannedFault,
  { readonly kind: Kind }
>;
