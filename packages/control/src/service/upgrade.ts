/**
 * Holds back new features during a rolling upgrade, because machines on the previous release would misread
 * them.
 */
import { type ClusterStatus, unreleasedFieldOf } from '@stormglass/contract';
import type { Machines } from '../ports/machines.ts';
import type { Failure } from '@stormglass/core';
import { type Addition, type ClusterView, PROTOCOL_VERSION, speaks } from '@stormglass/runtime';
import { isoTimeOf } from './calendar.ts';

/** The `upgrade` field of the cluster's status, or no field if no upgrade is pending. */
export function upgradeOf({ protocol, upgradeAtMs }: ClusterView): Pick<ClusterStatus, 'upgrade'> {
  if (protocol >= PROTOCOL_VERSION) return {};
  const endsAt = upgradeAtMs === undefined ? undefined : isoTimeOf(upgradeAtMs);
  return { upgrade: { from: protocol, to: PROTOCOL_VERSION, endsAt } };
}

interface WithMachines {
  readonly machines: Pick<Machines, 'view'>;
}

/**
 * Refuses a feature until the cluster's protocol version includes the addition that it needs.
 * @param what the subject of the error message
 */
export function refusalUnlessSpoken(
  { machines }: WithMachines,
  name: Addition,
  what: string,
): Failure | undefined {
  if (speaks(name, machines.view().protocol)) return undefined;
  return {
    type: 'unavailable',
    detail: `${what} cannot be used until the cluster's upgrade has ended, ten minutes after its last older machine has left.`,
  };
}

/** The reason to refuse a function, a DAG or a trigger with a field that the last release would drop. */
export function checkNewFields(cluster: WithMachines, body: object): Failure | undefined {
  const field = unreleasedFieldOf(body);
  return field === undefined
    ? undefined
    : refusalUnlessSpoken(cluster, 'definition-fields', `"${field}"`);
}
