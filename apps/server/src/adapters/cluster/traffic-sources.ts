import { must } from '@stormglass/core';
import type { TrafficSources } from '@stormglass/history';
import type { Cluster } from './cluster.ts';
import { askAllMachines, LIST_REFUSED, LIST_WORKERS } from './machine-calls.ts';
import { callsNameOf, refusalsOf } from './refused-requests.ts';

export const trafficSourcesOf = (cluster: Cluster): TrafficSources => ({
  gateway: cluster.gateway,
  whenLogged: () => cluster.whenLogged(),
  async listWorkers() {
    const answers = await askAllMachines(cluster, LIST_WORKERS, null);
    const silentMachines = cluster.machines
      .view()
      .machines.filter(({ id, state }) => state !== 'joining' && !answers.has(id))
      .map(({ id }) => id);
    const isCluster = answers.size + silentMachines.length > 1;
    const workers = [...answers].flatMap(([machine, own]) =>
      own.map((worker) => ({ worker, ...(isCluster && { machine }) })),
    );
    return { workers, silentMachines };
  },
  async listRefusals(fromMs) {
    const answers = await askAllMachines(cluster, LIST_REFUSED, { space: cluster.space, fromMs });
    const all = [...answers.values()].flat();
    return (trigger) => refusalsOf(trigger, all);
  },
  async countRefusedCalls({ kind, dag, draft }, fromMs) {
    const request = { space: cluster.space, fromMs, calls: callsNameOf(kind, dag, draft) };
    const answers = await askAllMachines(cluster, LIST_REFUSED, request);
    const counts = new Map<number, number>();
    for (const refused of [...answers.values()].flat()) {
      const second = must(refused.second, 'refused calls are counted by the second');
      counts.set(second, (counts.get(second) ?? 0) + refused.requests);
    }
    return counts;
  },
});
