/**
 * Watches the members from outside, for a process that is none: they may all be dead, with nobody left to
 * end them.
 */
import { CONTROLLER, type Engine, type EngineView } from '../ports/engine.ts';
import { changeOf, type ClusterState, type Member } from './cluster-state.ts';
import type { Silence } from './silence.ts';
import { withAssigned, withEnded } from './state-changes.ts';

export interface WatchOptions {
  readonly engine: Engine;
  readonly monotonicMs: () => number;
}

/** One look. Ends the silent members, and resolves to those that were seen to beat. */
export async function endSilent(
  { engine, monotonicMs }: WatchOptions,
  silence: Silence,
  state: ClusterState,
  view: EngineView,
): Promise<Member[]> {
  // In place of a beat: an engine that answers only reads would show every member as silent.
  await engine.confirm(CONTROLLER);
  silence.observe(view.members, monotonicMs());
  const silent = state.members.filter((member) => silence.isSilent(member)).map(({ id }) => id);
  if (silent.length > 0) {
    const next = withAssigned(withEnded(state, silent), new Set());
    await engine.change(changeOf(state, next, view.members));
  }
  return state.members.filter((member) => silence.isBeating(member));
}
