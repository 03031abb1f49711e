/**
 * The parts of a storage node that its replicas use.
 */
import type { StorageId } from '@stormglass/core';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import type { ReplicaLinks } from './replica-links.ts';
import type { ReplicaRecords } from './replica-records.ts';

export interface ReplicaContext {
  readonly id: StorageId;
  readonly term: number;
  /** The timers of these ports are cancelled when the node closes. */
  readonly ports: Ports;
  readonly ring: Ownership;
  /** Default `GOSSIP_MS`. */
  readonly gossipMs?: number | undefined;
  readonly links: ReplicaLinks;
  readonly records: ReplicaRecords;
}
