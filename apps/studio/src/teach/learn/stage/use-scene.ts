/** Plays a script at the chosen levels, and selects one of its events. */
import type { ConsistencyLevel } from '@stormglass/core';
import type { PlayedStory } from '@stormglass/lessons';
import { useEffect, useState } from 'react';
import { play } from '../engine/engine-client.ts';
import { type Row, rowsOf } from './rows.ts';
import type { Script } from './script.ts';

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

export interface Scene {
  readonly script: Script;
  readonly stories: readonly PlayedStory[];
  readonly rows: readonly Row[];
  /** The number of the selected row. */
  readonly event: number;
}

export function levelsOf(script: Script, view: View): [ConsistencyLevel, ConsistencyLevel] {
  // Another level could answer the question, and stated times hold only at the story's own.
  if (script.maskIndex !== undefined || script.timing) return [script.level, script.level];
  const level = view.level ?? script.level;
  return [level, view.against ?? script.against ?? level];
}

/** An open question hides the rule, which would answer it. */
export const showsRule = (script: Script, view: View): boolean =>
  script.maskIndex === undefined &&
  script.timing === undefined &&
  (view.why ?? (script.opensRule === true && view.show !== 'cut'));

export async function playScene(script: Script, view: View): Promise<Scene> {
  const levels = [...new Set(levelsOf(script, view))];
  const stories = await Promise.all(levels.map((level) => play(script.lines, level)));
  const rows = rowsOf(stories, script);
  return { script, stories, rows, event: rows.length };
}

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
  if (scene?.script !== script || view.event === undefined) return played;
  return { scene: { ...scene, event: Math.min(Math.max(view.event, 1), scene.rows.length) } };
}
