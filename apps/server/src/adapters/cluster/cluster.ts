/**
 * A running cluster as the server sees it: the gateway, the workers, and the event log. Storage nodes,
 * scheduler and caches are reached only by the gateway's messages, so they may be in other processes.
 */
import type { EventEmitter } from 'node:events';
import type { ClusterStatus } from '@stormglass/contract';
import {
  type ControlCluster,
  type Disk,
  type EventLog,
  type EventRouter,
  NO_DISK,
  type Service,
} from '@stormglass/control';
import { type Capsule, type Key, type SpaceId, unqualify } from '@stormglass/core';
import type { Blobs, InstalledPackages, Supervisor } from '@stormglass/node';
import type { Clock, EventSink, ServerRoles } from '@stormglass/runtime';
import type { Conditions } from '../../data/conditions.ts';
import type { DataFolder } from '../../data/data-folder.ts';
import type { ImageSource } from './cluster-image.ts';
import type { Eras } from './eras.ts';
import type { SessionTokenSigner } from './session-token-signer.ts';
import type { RefusedRequests } from './refused-requests.ts';
import type { LoadPython } from './load-python.ts';

export type ValueChanges = EventEmitter<
  Record<`replaced in ${SpaceId}`, [key: Key, before: Capsule]>
>;

/** Announces each replaced value to its space, under the key's name there. */
export const announceIn =
  (valueChanges: ValueChanges | undefined) =>
  (key: Key, before: Capsule): void => {
    const { space, name } = unqualify(key);
    valueChanges?.emit(`replaced in ${space}`, name, before);
  };

/** The wall time from which `at` of recent events counts. A sleep of the machine moves it. */
export const eventOriginMs = ({ startedAtMs, driftMs }: Cluster): number =>
  startedAtMs + (driftMs?.() ?? 0);

export interface Cluster extends ControlCluster, Pick<ServerRoles, 'ring' | 'compactor'> {
  /** Wall time in milliseconds since 1970; `at` of events counts from here. */
  readonly startedAtMs: number;
  /** Whether the engine's planner may have samples of keys and values. Absent without an engine. */
  readonly hasStatistics?: (() => boolean) | undefined;
  /** The labels of this machine. */
  readonly labels?: readonly string[] | undefined;
  /** Absent where functions run in the server's own process, as in tests. */
  readonly loadPython?: LoadPython | undefined;
  /** Absent there too, and in every space but `main`. */
  readonly blobs?: Blobs | undefined;
  readonly packages?: InstalledPackages | undefined;
  readonly supervisor: Pick<
    Supervisor,
    | 'workers'
    | 'spares'
    | 'failedStarts'
    | 'coldStarts'
    | 'use'
    | 'residentBytes'
    | 'pythonBytes'
    | 'refresh'
    | 'addWorker'
    | 'drainWorker'
    | 'killWorker'
    | 'prepareRenewal'
  > &
    Partial<Pick<Supervisor, 'pythonSocket' | 'backlogs'>>;
  readonly signer: SessionTokenSigner;
  readonly eras: Eras;
  readonly disk: Disk & Pick<DataFolder, 'refreshConditions'>;
  /** Absent on an engine, and if the stores are in memory. */
  readonly folder?: DataFolder | undefined;
  readonly conditions: Conditions;
  /** The writes of user keys that this machine's storage nodes have taken, by their role for the key. */
  readonly merges: Readonly<Record<'owner' | 'replica', number>>;
  readonly refusedRequests: RefusedRequests;
  /** The events of all processes, in causal order. */
  readonly log: EventLog;
  readonly router: EventRouter;
  /**
   * This machine's events. `log`, `router` and `whenLogged` are of all machines, and only on the
   * controller.
   */
  readonly ownEvents: Pick<Cluster, 'router' | 'whenLogged'>;
  /** Resolves if this machine becomes the controller. `ownStore` works from then on, until it hands over. */
  readonly whenController: Promise<unknown>;
  /**
   * The controller starts it once its services listen to the log. The machines keep their events
   * meanwhile.
   */
  readonly logCollector: Service;
  readonly images: ImageSource;
  /** Adds an event of this process. */
  readonly emit: EventSink['emit'];
  /** Absent if values must stay out of the history. */
  readonly valueChanges?: ValueChanges | undefined;
  /**
   * Answers overtake events. Resolves when the log has the events of every invocation answered so far, or
   * after two seconds.
   */
  readonly whenLogged: () => Promise<void>;
  /** Resolves when the configured number of workers has joined. */
  readonly whenWorkersJoined: () => Promise<unknown>;
  /** Ends every process of the cluster. Acknowledged writes are durable. */
  readonly close: () => Promise<void>;
}

export const blobOptionsOf = (clock: Pick<Clock, 'wallMs'>, conditions: Conditions) => ({
  nowMs: clock.wallMs,
  onDamage: (detail: string | undefined) => conditions.set('damaged-records', detail, 'blobs'),
});

/** For a cluster without a data folder. */
export const WITHOUT_FOLDER: Cluster['disk'] = {
  ...NO_DISK,
  refreshConditions: () => undefined,
};

/** The part of the status that this process knows without asking scheduler and storage nodes. */
export async function healthOfCluster(
  cluster: Cluster,
): Promise<Omit<ClusterStatus, 'storage' | 'schedulers'>> {
  const { supervisor, disk } = cluster;
  await supervisor.refresh();
  disk.refreshConditions();
  const conditions = cluster.conditions.all();
  const damagedRecords = disk.damaged().length;
  const failedStarts = supervisor.failedStarts();
  return {
    startedAt: new Date(cluster.startedAtMs).toISOString(),
    workers: [...supervisor.workers()],
    spares: [...supervisor.spares()],
    ...(failedStarts === undefined ? {} : { failedStarts }),
    ...(conditions.length > 0 && { conditions }),
    ...(damagedRecords > 0 && { damagedRecords }),
  };
}
