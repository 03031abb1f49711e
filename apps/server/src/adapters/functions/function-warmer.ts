/**
 * Has every machine load the Python functions of a deploy.
 */
import { type FunctionWarmer, WARM_FUNCTIONS } from '@stormglass/control';
import type { Cluster } from '../cluster/cluster.ts';
import { machineIdsOf } from '../cluster/machine-calls.ts';

/** A machine that does not answer in time is still loading, or gone. Neither is the deploy's concern. */
export const warmerOf =
  (cluster: Cluster): FunctionWarmer =>
  async (names) => {
    const { calls, isAlone } = cluster.machines;
    const ofMachines = machineIdsOf(cluster).map(async (machine) => {
      const failures = (await calls.call(machine, WARM_FUNCTIONS, [...names])) ?? [];
      const where = isAlone ? '' : ` on ${machine}`;
      return failures.map((failure) => ({
        ...failure,
        detail: `It is deployed, but not warm${where}. ${failure.detail}`,
      }));
    });
    return (await Promise.all(ofMachines)).flat();
  };
