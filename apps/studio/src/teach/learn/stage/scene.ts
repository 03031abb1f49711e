/** A script as it was played at one or two levels, with its stage. */
import type { ConsistencyLevel } from '@stormglass/core';
import type { PlayedStory } from '@stormglass/lessons';
import type { StageLayout } from '../../../base/stage/stage-layout.ts';
import { type Row, rowsOf } from './rows.ts';
import type { Script } from './script.ts';
import { storyLayoutOf } from './story-layout.ts';

export interface Scene {
  readonly script: Script;
  readonly stories: readonly PlayedStory[];
  readonly rows: readonly Row[];
  /** The same for every step of the story. */
  readonly layout: StageLayout;
  /** The number of the selected row, or 0 before the first. */
  readonly event: number;
}

export async function sceneOf(
  script: Script,
  levels: readonly ConsistencyLevel[],
  play: (lines: readonly string[], level: ConsistencyLevel) => Promise<PlayedStory>,
): Promise<Scene> {
  const playAt = (some: readonly ConsistencyLevel[]) =>
    Promise.all([...new Set(some)].map((level) => play(script.lines, level)));
  const stories = await playAt(levels);
  const layout = storyLayoutOf(await playAt([...script.levels, ...levels]));
  const rows = rowsOf(stories, script);
  return { script, stories, rows, layout, event: rows.length };
}
