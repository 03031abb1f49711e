/**
 * Tells the requests that no fault can have reached from the others.
 */
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';

/** As long as the rules of liveness give a cluster. */
const RECOVERY_US = 12_000_000;

/** Returns a test of whether no fault was near while a request was open. */
export function calmRequestsIn(
  history: SimHistory,
  { network }: Pick<Scenario, 'network'>,
): (request: RequestedEntry) => boolean {
  const isLossy = (network.lossShare ?? 0) > 0;
  const faults = history.filter((entry) => entry.kind === 'disturbance');
  return ({ sinceUs, atUs }) =>
    !isLossy && faults.every((fault) => fault.atUs > atUs || fault.untilUs + RECOVERY_US < sinceUs);
}
