/**
 * Monitors the members from a process that is not a member. This is needed because all members may be dead,
 * with nobody left to evict them.
 */
import { CONTROLLER, type Engine, type EngineView } from '../ports/engine.ts';
import { changeOf, type ClusterState, type Member } from './cluster-state.ts';
import type { Silence } from './silence.ts';
import { withAssigned, withEnded } from './state-changes.ts';

export interface WatchOptions {
  readonly engine: Engine;
  readonly monotonicMs: () => number;
}

/**
 * Checks the members once. Evicts the silent members, and resolves to the members that were seen sending
 * heartbeats.
 */
export async function endSilent(
  { engine, monotonicMs }: WatchOptions,
  silence: Silence,
  state: ClusterState,
  view: EngineView,
): Promise<Member[]> {
  // Confirm with a write, in place of a heartbeat. A database that only serves reads would make every member
  // look silent.
  await engine.confirm(CONTROLLER);
  silence.observe(view.members, monotonicMs());
  const silent = state.members.filter((member) => silence.isSilent(member)).map(({ id }) => id);
  if (silent.length > 0) {
    const next = withAssigned(withEnded(state, silent), new Set());
    await engine.change(changeOf(state, next, view.members));
  }
  return state.members.filter((member) => silence.isBeating(member));
}
