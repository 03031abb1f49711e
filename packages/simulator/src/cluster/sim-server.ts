/**
 * The storage nodes, the scheduler and the gateway of a simulated cluster, as its workers, clients and faults
 * see them.
 */
import type { StorageId } from '@stormglass/core';
import type { DiskCodecs, Gateway, Scheduler, StorageNode } from '@stormglass/runtime';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import type { SimDisk } from '../world/sim-store.ts';

/** A client's connection to one life of the server. */
export interface ClientConnection {
  readonly client: Gateway;
  /** Resolves when the server dies. Pending requests are then never answered. */
  readonly lost: Promise<'lost'>;
}

export interface SimServer {
  /** The process that has the scheduler and the gateway now, or had them last. */
  readonly lifetime: SimLifetime;
  readonly scheduler: Scheduler;
  readonly client: Gateway;
  /** Whether all its roles are at work. */
  readonly isWhole: boolean;
  /** The last cluster start that storage has begun. */
  readonly generation: number;
  readonly valueCodec: DiskCodecs['value'];
  /** Starts the roles, and then the workers. */
  readonly start: () => void;
  /** Resolves when it is up. */
  readonly connect: () => Promise<ClientConnection>;
  /** The process of a storage node, and the node once that process has made it. */
  readonly storageOf: (id: StorageId) => {
    readonly lifetime: SimLifetime;
    readonly node: StorageNode | undefined;
  };
  /** @param disk replaces the node's disk, as a restored backup would */
  readonly crashStorage: (id: StorageId, restartAfterMs: number, disk?: SimDisk) => void;
  /** The nodes' disks, as the next start would find them. */
  readonly disks: () => ReadonlyMap<StorageId, SimDisk>;
}

/** Tells the history that a process has died, or starts again. */
export type OnFault = (kind: 'crash' | 'restart', machine: string) => void;
