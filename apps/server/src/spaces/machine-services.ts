/**
 * The services that every machine of a cluster has, for synchronous invocations and keys of `main`. They store
 * nothing: definitions come from the scheduler's registry, and runs go to the controller's history.
 */
import { AssignedRuns, RemoteResponses, RunReporter } from '@stormglass/control';
import { MAIN_SPACE } from '@stormglass/core';
import { makeServices, type ManagedServices, type ServicesDependencies } from './space-services.ts';

/** The machine answers the controller from now on. `close` hands it the last run records. */
export function manageMachineServices(deps: ServicesDependencies): ManagedServices {
  const { cluster, onBug } = deps;
  const { machines } = cluster;
  const { services } = makeServices(deps, {
    machine: machines.self,
    onSettled: (record) => {
      reporter.add(record);
      services.invocations.release([record.id]);
    },
  });
  const running = new AbortController();
  const scope = { timers: cluster.ports.timers, signal: running.signal };
  const reporter = new RunReporter(machines, services.invocations, scope, onBug);
  // Without its hosts and secrets a function's `fetch` would fail, and with it the run.
  const assigned = new AssignedRuns(
    machines,
    cluster.client,
    scope.signal,
    () => services.outboundHosts.isCurrent && services.secrets.isCurrent,
  );
  cluster.client.outbound.keepWith(
    MAIN_SPACE,
    new RemoteResponses(machines, assigned, services.masking, scope, onBug),
  );
  const stopMasking = cluster.router.maskWith(MAIN_SPACE, services.masking.inEvent);
  const life = new AbortController();
  return {
    services,
    start: async () => {
      const { triggers, apiKeys, outboundHosts, secrets } = services;
      for (const copy of [triggers, apiKeys, outboundHosts, secrets]) copy.follow(life.signal);
      await cluster.whenWorkersJoined();
    },
    close: async () => {
      life.abort();
      await reporter.drain();
      running.abort();
      stopMasking();
    },
  };
}
