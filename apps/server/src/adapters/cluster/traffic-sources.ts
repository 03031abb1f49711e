import type { TrafficSources } from '@stormglass/history';
import type { Cluster } from './cluster.ts';
import { askAllMachines, LIST_REFUSED, LIST_WORKERS } from './machine-calls.ts';
import { refusalsOf } from './refused-requests.ts';

export const trafficSourcesOf = (cluster: Cluster): TrafficSources => ({
  gateway: cluster.gateway,
  whenLogged: () => cluster.whenLogged(),
  async listWorkers() {
    const answers = await askAllMachines(cluster, LIST_WORKERS, null);
    const silentMachines = cluster.machines
      .view()
      .machines.filter(({ id, state }) => state !== 'joining' && !answers.has(id))
      .map(({ id }) => id);
    return { workers: [...answers.values()].flat(), silentMachines };
  },
  async listRefusals(fromMs) {
    const answers = await askAllMachines(cluster, LIST_REFUSED, { space: cluster.space, fromMs });
    const all = [...answers.values()].flat();
    return (trigger) => refusalsOf(trigger, all);
  },
});
