/**
 * Reads the controller's log at rest, beside the events that the machines have fed it.
 */
import type { LogEntry } from '@stormglass/contract';
import { must } from '@stormglass/core';
import type { JointLogEntry } from '../history/controller-entries.ts';
import type { MachineWorld } from '../machines/sim-machine.ts';
import type { SimMachines } from '../machines/sim-machines.ts';
import type { EventQueue } from '../world/event-queue.ts';

/** The controller adds events of its own about the cluster, so only those of runs count. */
const namesOf = (entries: readonly LogEntry[]): readonly string[] =>
  entries.flatMap(({ kind, invocation, at }) =>
    invocation === undefined ? [] : `${kind} of ${invocation} at ${at} µs`,
  );

export async function jointLogEntry(
  queue: EventQueue,
  machines: SimMachines,
  fed: NonNullable<MachineWorld['fed']>,
): Promise<JointLogEntry> {
  const joint = must(machines.controller?.services?.jointLog, 'The controller has the log');
  const owed = fed.filter(
    ([{ lifetime }, { at }]) => lifetime.isAlive && at > joint.collectsSinceUs,
  );
  await joint.whenLogged();
  return {
    ...{ kind: 'joint-log', atUs: queue.nowUs, closedGroups: joint.closedGroups },
    logged: namesOf(joint.entries()),
    fed: namesOf(fed.map(([, entry]) => entry)),
    owed: namesOf(owed.map(([, entry]) => entry)),
  };
}
