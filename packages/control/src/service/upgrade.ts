/**
 * During a rolling upgrade, machines of the release before would misread what only this one knows.
 */
import { type ClusterStatus, unreleasedFieldOf } from '@stormglass/contract';
import type { Machines } from '../ports/machines.ts';
import type { Failure } from '@stormglass/core';
import { admitsLastRelease, type ClusterView, PROTOCOL_VERSION } from '@stormglass/runtime';
import { isoTimeOf } from './calendar.ts';

/** The field of the cluster's status that tells of a pending upgrade, or no field. */
export function upgradeOf({ protocol, upgradeAtMs }: ClusterView): Pick<ClusterStatus, 'upgrade'> {
  if (protocol >= PROTOCOL_VERSION) return {};
  const endsAt = upgradeAtMs === undefined ? undefined : isoTimeOf(upgradeAtMs);
  return { upgrade: { from: protocol, to: PROTOCOL_VERSION, endsAt } };
}

/**
 * Whether a machine of the last release may still be in the cluster, or come back to it. Nothing that it
 * would misread may then be sent or saved. Roles ask `Ports.isUpgrading`.
 */
export const isUpgrading = ({ machines }: { readonly machines: Pick<Machines, 'view'> }): boolean =>
  admitsLastRelease(machines.view().protocol);

/**
 * The reason to refuse a feature while the cluster speaks the last release's protocol.
 * @param what begins a sentence
 */
export function refusalDuringUpgrade(
  cluster: Parameters<typeof isUpgrading>[0],
  what: string,
): Failure | undefined {
  if (!isUpgrading(cluster)) return undefined;
  return {
    type: 'unavailable',
    detail: `${what} cannot be used until the cluster's upgrade has ended, ten minutes after its last older machine has left.`,
  };
}

/** The reason to refuse a function, a DAG or a trigger with a field that the last release would drop. */
export function refusalOfNewFields(
  cluster: Parameters<typeof isUpgrading>[0],
  body: object,
): Failure | undefined {
  const field = isUpgrading(cluster) ? unreleasedFieldOf(body) : undefined;
  return field === undefined ? undefined : refusalDuringUpgrade(cluster, `"${field}"`);
}
