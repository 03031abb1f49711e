/**
 * The part of a running cluster that the services of one space may see.
 */
import type { Failure, SpaceId } from '@stormglass/core';
import type { Clock, EventSink, ServerRoles, SpaceGateway, Store } from '@stormglass/runtime';
import type { Machines } from './machines.ts';
import type { ControlPorts } from './ports.ts';

/** Manages the free space and the damaged records of the stores. */
export interface Disk {
  /** Reserves room for a change of several writes, or returns why it cannot. */
  readonly reserve: (bytes: number) => Failure | undefined;
  /** The store keys of the records that cannot be read. */
  readonly damaged: () => readonly string[];
  /** Describes a damaged record and how to fix it, for an error message. */
  readonly describeDamage: (storeKey: string) => string;
  /** Makes the next start wipe the remains of deleted records. */
  readonly requestPurge: (deletedSpace?: SpaceId) => Promise<void>;
  /** Removes damaged records for good. */
  readonly drop: (storeKeys: ReadonlySet<string>) => Promise<void>;
}

/**
 * A `Disk` that does nothing. Used for in-memory stores and for PostgreSQL, which refuses writes by itself
 * when it is full, and is restored from a backup when it is damaged.
 */
export const NO_DISK: Disk = {
  reserve: () => undefined,
  damaged: () => [],
  describeDamage: (storeKey) => storeKey,
  requestPurge: () => Promise.resolve(),
  drop: () => Promise.resolve(),
};

/** Signs the session tokens that clients get, so that none can be forged. */
interface TokenSigner {
  readonly sign: (token: string, startedAtMs?: number, isReadOnly?: boolean) => string;
  /** Returns the token inside, or a string that the scheduler refuses if the signature is invalid. */
  readonly verify: (signed: string) => string;
  readonly refusalOf: (signed: string) => Failure | undefined;
}

export interface ControlCluster extends Pick<ServerRoles, 'client'> {
  readonly ports: ControlPorts;
  /** Only on a single server: by how many milliseconds `ports.nowMs` has run ahead of the events' `at`. */
  readonly driftMs?: (() => number) | undefined;
  /** The clock for irreversible actions. Absent in tests, whose clock does not jump. */
  readonly wallClock?: Pick<Clock, 'wallMs' | 'jumpedAheadMs'> | undefined;
  /** The space to which `gateway` and `ownStore` belong. */
  readonly space: SpaceId;
  readonly gateway: SpaceGateway;
  readonly signer: TokenSigner;
  /** Adds an event of this process. */
  readonly emit: EventSink['emit'];
  /** The server's own durable state. It holds no user keys. */
  readonly ownStore: Store;
  readonly disk: Disk;
  readonly machines: Machines;
}

/** `nowMs`, ignoring a forward clock jump that has not persisted yet. Use it to delete data by age. */
export const lastingMsOf = (
  { wallClock }: Pick<ControlCluster, 'wallClock'>,
  nowMs: number,
): number => Math.min(nowMs, wallClock?.wallMs() ?? nowMs);
