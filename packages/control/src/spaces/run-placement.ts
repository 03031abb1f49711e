/**
 * Decides where the runs of a space execute: on any machine, or only on the controller.
 */
import type { Usage } from '@stormglass/contract';
import { type InvocationId, type MachineId, SPACE_LIMITS } from '@stormglass/core';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import { within } from '../ports/within.ts';
import { AssignedRuns } from '../runs/assigned-runs.ts';
import { Assigner, localSchedulers, type Schedulers } from '../runs/assigner.ts';
import type { InvocationRecord } from '../runs/invocation-record.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import type { KeptResponses } from '../responses/kept-responses.ts';
import { RemoteResponses, serveResponses } from '../responses/remote-responses.ts';
import { RemoteRuns } from '../directory/remote-runs.ts';
import { RunReporter } from '../directory/run-reporter.ts';
import { listening, type Service } from '../service/service.ts';
import { serveProbes } from '../triggers/stall-meter.ts';

/** A segment in a space with limits may first wait for the run before it. */
const LAST_SEGMENTS_MS_MAX = 2 * SPACE_LIMITS.timeoutMs;

interface PlacementDependencies {
  readonly cluster: ControlCluster;
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  readonly responses: KeptResponses;
  /** Whether the machine has all the settings that a function may need. */
  readonly isReady: () => boolean;
}

interface PlacedServices {
  readonly invocations: InvocationService;
  /** Called when the record of another machine's run has arrived. */
  readonly onEnded: (id: InvocationId) => void;
  readonly isEndAwaited: () => boolean;
}

interface PlacedRuns {
  readonly remote?: RemoteRuns;
  /** Reports an ended run whose id names this machine. */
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

/**
 * Runs everything on the controller. Nothing is assigned, reported or fetched, so a call has no extra
 * overhead.
 */
export function onController({ cluster, responses }: PlacementDependencies): RunPlacement {
  const local = localSchedulers(cluster, (id) => responses.has(id));
  const sent = new Set<Promise<unknown>>();
  const send: Schedulers['send'] = (...segment) => {
    const answer = local.send(...segment);
    const forget = (): void => void sent.delete(answer);
    sent.add(answer);
    answer.then(forget, forget);
    return answer;
  };
  // Wait for these segments. The next controller cannot find them, and would rerun them while they still run
  // here.
  const stop = () => within(cluster.ports.timers, LAST_SEGMENTS_MS_MAX, Promise.allSettled(sent));
  const { isAlone } = cluster.machines;
  return {
    schedulers: isAlone ? local : { ...local, send },
    connect: () => ({
      onMachine: listening(() => cluster.client.outbound.keepWith(cluster.space, responses)),
      onController: isAlone ? {} : { stop },
    }),
  };
}

export function onAnyMachine(deps: PlacementDependencies): RunPlacement {
  const { cluster, history, masking, responses } = deps;
  const { machines, client, ports } = cluster;
  const schedulers = new Assigner(cluster, (id) => responses.has(id));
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
          // Only the controller may write to the store.
          const saveIntent: KeptResponses['saveIntent'] = async (id, record) =>
            invocations.accepted.isLeading && !responses.takes(id)
              ? responses.saveIntent(id, record)
              : undefined;
          const keeper = new RemoteResponses(
            machines,
            { assigned, local: { saveIntent } },
            masking,
            scope,
            ports.onBug,
          );
          client.outbound.keepWith(cluster.space, keeper);
          invocations.handedPlaces.serve(invocations.accepted.limits, invocations.whenSettled);
          remote.serveStarts(signal);
          serveProbes(machines, signal);
        },
        stop: drain,
      },
      onController: {
        start: (signal) => {
          serveResponses(machines, responses, signal);
          return remote.start(signal);
        },
        stop: async () => {
          // Calls are delivered in order, so after this each machine has the segments that the next
          // controller asks about.
          await Promise.all([drain(), remote.noteStarts(), schedulers.findRunning()]);
          invocations.accepted.releaseKeys();
        },
      },
    };
  };
  return { schedulers, machine: machines.self, connect };
}
