/**
 * [SIM43] Finds the runs whose locks a fault may have ended. A storage node keeps its locks in memory, and a
 * lock expires unless the scheduler renews it.
 */
import type { SimHistory } from '../history/history.ts';
import type { WaitedEntry } from '../history/service-entries.ts';
import type { MachineFault } from '../schedule/machines-plan.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import type { Scenario } from '../schedule/scenario.ts';

/** Each of these can move a storage node to another machine, or interrupt the renewals. */
const OF_MACHINES: ReadonlySet<MachineFault['kind']> = new Set([
  'crash',
  'drain',
  'join',
  'pause',
  'partition',
  'engine',
]);

/** Compactions, dying or paused workers, and slow or full disks must leave a run its locks. */
const mayEndLocks = (fault: PlannedFault, { workers }: Scenario): boolean =>
  fault.kind === 'crash' || fault.kind === 'pause'
    ? workers.every(({ id }) => id !== fault.machine)
    : fault.kind === 'partition';

export function mayHaveLostLocks(
  { sinceUs, atUs }: WaitedEntry,
  history: SimHistory,
  scenario: Scenario,
): boolean {
  const faults = [
    ...scenario.faults.filter((fault) => mayEndLocks(fault, scenario)),
    ...(scenario.machines?.faults.filter(({ kind }) => OF_MACHINES.has(kind)) ?? []),
  ];
  const ids = new Set(faults.map(({ id }) => id));
  return history.some(
    (entry) =>
      entry.kind === 'disturbance' &&
      ids.has(entry.fault) &&
      entry.atUs <= atUs &&
      entry.untilUs >= sinceUs,
  );
}
