/**
 * Decides when a cluster switches to this release's protocol (docs/internals/machines.md#upgrades).
 */
import { UPGRADE_DELAY_MS } from '../limits.ts';
import { PROTOCOL_VERSION } from '../protocol/protocol-version.ts';
import {
  type ClusterState,
  type Member,
  memberIdOf,
  OF_THIS_RELEASE,
  type Reports,
} from './cluster-state.ts';

/**
 * Raises the protocol version and the data format, or schedules or cancels that upgrade. Returns the same
 * object if nothing changes.
 *
 * Each member's version is read from its report, because an older machine that writes the state drops the
 * fields that it does not know.
 */
export function withUpgrade(
  state: ClusterState,
  seen: { readonly self: Member; readonly reports: Reports; readonly engineMs: number },
): ClusterState {
  if (state.protocol >= PROTOCOL_VERSION) return state;
  const others = state.members.filter(({ id }) => id !== seen.self.id);
  const reports = others.map((member) => seen.reports.get(memberIdOf(member)));
  if (reports.some((report) => report !== undefined && report.protocol < PROTOCOL_VERSION))
    return state.upgradeAtMs === undefined ? state : { ...state, upgradeAtMs: undefined };
  if (reports.includes(undefined)) return state;
  // If no machine is serving, the whole cluster is starting, so upgrade without the delay.
  if (state.founding === undefined || seen.engineMs >= (state.upgradeAtMs ?? Infinity))
    return { ...state, ...OF_THIS_RELEASE };
  if (state.upgradeAtMs !== undefined) return state;
  return { ...state, upgradeAtMs: Math.ceil(seen.engineMs) + UPGRADE_DELAY_MS };
}
