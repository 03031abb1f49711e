import type { Refusals } from '@stormglass/contract';
import type { MachineId, WorkerId } from '@stormglass/core';
import type { SpaceGateway } from '@stormglass/runtime';

/** The running cluster, as far as the traffic of one space shows it. */
export interface TrafficSources {
  readonly gateway: Pick<SpaceGateway, 'get' | 'peek'>;
  /** Resolves when the log has every event that was emitted so far. */
  readonly whenLogged: () => Promise<void>;
  /** The workers of the machines that answer in time, and the other machines. */
  readonly listWorkers: () => Promise<{
    /** A worker names its machine only among several. */
    readonly workers: readonly { readonly worker: WorkerId; readonly machine?: MachineId }[];
    readonly silentMachines: MachineId[];
  }>;
  /** The requests that HTTP endpoints have refused since then, by the name of their trigger. */
  readonly listRefusals: (fromMs: number) => Promise<(trigger: string) => Refusals[]>;
  /** The refused calls of a DAG or function, or of one of its drafts, by the second since 1970. */
  readonly countRefusedCalls: (
    subject: {
      readonly kind: 'dag' | 'function';
      readonly dag: string;
      readonly draft?: string | undefined;
    },
    fromMs: number,
  ) => Promise<ReadonlyMap<number, number>>;
}
