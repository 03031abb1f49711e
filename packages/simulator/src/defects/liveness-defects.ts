/**
 * Defects that lose no write and break no level, but keep the cluster from serving.
 */
import type { InvocationId } from '@stormglass/core';
import { type MachineOptions, type Role, SCHEDULER } from '@stormglass/runtime';
import type { Planted } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

/** The scheduler hears no result of a run that has met an outage, and takes its functions for busy. */
const forgetsRunsOfOutages: Planted['machine'] = (options, create) => {
  const outages = new Set<string>();
  const begun = new Set<InvocationId>();
  const forgotten = new Set<InvocationId>();
  const deaf = (scheduler: Role): Role => ({
    ...scheduler,
    receive: (message) => {
      if (message.type === 'scheduler.invoke')
        (outages.size > 0 ? forgotten : begun).add(message.invocation);
      if (message.type === 'scheduler.progress' && forgotten.has(message.invocation))
        scheduler.receive({ ...message, isBusy: true });
      else if (message.type !== 'scheduler.sink' || !forgotten.has(message.invocation))
        scheduler.receive(message);
    },
  });
  const onCondition: MachineOptions['onCondition'] = (condition, detail) => {
    if (detail === undefined) outages.delete(condition);
    else outages.add(condition);
    if (detail !== undefined) for (const invocation of begun) forgotten.add(invocation);
    options.onCondition(condition, detail);
  };
  const add = (role: Role): void =>
    options.roles.add(role.address === SCHEDULER ? deaf(role) : role);
  return create({ ...options, onCondition, roles: { ...options.roles, add } });
};

export const livenessDefects: readonly Defect[] = [
  {
    name: 'hang-after-outage',
    source: 'progress',
    what: 'a run that has met an outage is neither committed nor restarted',
    level: 'causal',
    hasMachines: true,
    plant: () => ({ machine: forgetsRunsOfOutages }),
  },
];
