/**
 * Where the runs of a space take place: on any machine, or on the controller's alone.
 */
import type { Usage } from '@stormglass/contract';
import type { InvocationId, MachineId } from '@stormglass/core';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import { AssignedRuns } from '../runs/assigned-runs.ts';
import { Assigner, localSchedulers, type Schedulers } from '../runs/assigner.ts';
import type { InvocationRecord } from '../runs/invocation-record.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import type { KeptResponses } from '../responses/kept-responses.ts';
import { RemoteResponses, serveResponses } from '../responses/remote-responses.ts';
import { RemoteRuns } from '../directory/remote-runs.ts';
import { RunReporter } from '../directory/run-reporter.ts';
import { listening, type Service } from '../service/service.ts';

interface PlacementDependencies {
  readonly cluster: ControlCluster;
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  readonly responses: KeptResponses;
  /** Whether the machine has all that a function may ask for. */
  readonly isReady: () => boolean;
}

interface PlacedServices {
  readonly invocations: InvocationService;
  /** The record of a machine's run has arrived. */
  readonly onEnded: (id: InvocationId) => void;
  readonly isEndAwaited: () => boolean;
}

interface PlacedRuns {
  readonly remote?: RemoteRuns;
  /** Takes an ended run whose id names this machine. */
  readonly report?: (record: InvocationRecord) => void;
  /** The reported runs that no controller has taken yet. */
  readonly unreported?: () => Usage | undefined;
  readonly onMachine: Service;
  /** Starts when the accepted invocations have been resumed. */
  readonly onController: Service;
}

export interface RunPlacement {
  readonly schedulers: Schedulers;
  /** The machine that the ids of synchronous runs name. */
  readonly machine?: MachineId;
  readonly connect: (services: PlacedServices) => PlacedRuns;
}

/** Nothing has to be assigned, reported or fetched, so a call costs no more than the gateway's work. */
export const onController = ({ cluster, responses }: PlacementDependencies): RunPlacement => ({
  schedulers: localSchedulers(cluster, (id) => responses.has(id)),
  connect: () => ({
    onMachine: listening(() => cluster.client.outbound.keepWith(cluster.space, responses)),
    onController: {},
  }),
});

export function onAnyMachine(deps: PlacementDependencies): RunPlacement {
  const { cluster, history, masking, responses } = deps;
  const { machines, client, ports } = cluster;
  const connect = ({ invocations, ...listener }: PlacedServices): PlacedRuns => {
    const remote = new RemoteRuns({ machines, history, ...listener });
    let reporter: RunReporter | undefined;
    const drain = async (): Promise<void> => reporter?.drain();
    return {
      remote,
      unreported: () => reporter?.backlog,
      report: (record) => {
        reporter?.add(record);
        invocations.release([record.id]);
      },
      onMachine: {
        start: (signal) => {
          const scope = { timers: ports.timers, signal };
          reporter = new RunReporter(machines, invocations, history, scope, ports.onBug);
          const assigned = new AssignedRuns(machines, client, signal, deps.isReady);
          const keeper = new RemoteResponses(machines, assigned, masking, scope, ports.onBug);
          client.outbound.keepWith(cluster.space, keeper);
        },
        stop: drain,
      },
      onController: {
        start: (signal) => {
          serveResponses(machines, responses, signal);
          remote.start(signal);
        },
        stop: drain,
      },
    };
  };
  const schedulers = new Assigner(cluster, (id) => responses.has(id));
  return { schedulers, machine: machines.self, connect };
}
