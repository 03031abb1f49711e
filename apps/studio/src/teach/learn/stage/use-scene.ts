/** Plays a script at the chosen levels, and selects one of its events. */
import type { ConsistencyLevel } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { play } from '../engine/engine-client.ts';
import { type Scene, buildScene } from './scene.ts';
import { hasNamedPicture, type Script } from './script.ts';

/** The reader's choices. Without them: the last event, and the levels of the script. */
export interface View {
  readonly event?: number | undefined;
  readonly level?: ConsistencyLevel | undefined;
  /** Equal to the level for no comparison. */
  readonly against?: ConsistencyLevel | undefined;
  readonly show?: string | undefined;
  /** Whether the session and the read rule are open. Absent: as the script says. */
  readonly why?: boolean | undefined;
}

export function levelsOf(script: Script, view: View): [ConsistencyLevel, ConsistencyLevel] {
  // Another level could answer the question, and stated times hold only at the story's own.
  if (script.maskIndex !== undefined || script.timing || hasNamedPicture(script))
    return [script.level, script.level];
  const level = view.level ?? script.level;
  return [level, view.against ?? script.against ?? level];
}

/** An open question hides the rule, which would answer it. */
export const showsRule = (script: Script, view: View): boolean =>
  script.maskIndex === undefined &&
  script.timing === undefined &&
  !hasNamedPicture(script) &&
  (view.why ?? (script.opensRule === true && view.show !== 'cut'));

export const showsCut = (script: Script, view: View): boolean =>
  script.maskIndex === undefined &&
  !hasNamedPicture(script) &&
  !showsRule(script, view) &&
  (view.show === 'cut' || (script.opensCut === true && view.show !== 'caches'));

export const playScene = (script: Script, view: View): Promise<Scene> =>
  buildScene(script, levelsOf(script, view), play);

interface Played {
  readonly scene?: Scene;
  readonly failure?: string;
}

/** The last scene stays until the next is played, so that nothing flickers. `script` must be memoised. */
export function useScene(script: Script, view: View = {}): Played {
  const [played, setPlayed] = useState<Played>({});
  const [level, against] = levelsOf(script, view);
  useEffect(() => {
    let isWanted = true;
    void playScene(script, { level, against })
      .then(
        (scene): Played => ({ scene }),
        (error: unknown) => ({ failure: error instanceof Error ? error.message : String(error) }),
      )
      .then((next) => isWanted && setPlayed(next));
    return () => {
      isWanted = false;
    };
  }, [script, level, against]);
  const { scene } = played;
  // The address already names an event of the next scene, so the last one keeps its own.
  const [lastEvent, setLastEvent] = useState(0);
  if (scene === undefined) return played;
  const isCurrent =
    scene.script === script &&
    scene.stories[0]?.level === level &&
    scene.stories.at(-1)?.level === against;
  const event = Math.max(0, Math.min(view.event ?? Infinity, scene.rows.length));
  if (isCurrent && event !== lastEvent) setLastEvent(event);
  return { scene: { ...scene, event: isCurrent ? event : Math.min(lastEvent, scene.rows.length) } };
}
