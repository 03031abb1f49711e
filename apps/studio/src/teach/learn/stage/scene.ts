/** A script as it was played at one or two levels, with its stage. */
import type { ConsistencyLevel } from '@stormglass/core';
import { needsStory, type PlayedStory } from '@stormglass/lessons';
import type { StageLayout } from '../../../base/story-stage/stage-layout.ts';
import { type Row, rowsOf } from './rows.ts';
import type { Script } from './script.ts';
import { storyLayoutOf } from './story-layout.ts';

export interface Scene {
  readonly script: Script;
  readonly stories: readonly PlayedStory[];
  readonly rows: readonly Row[];
  /** The same for every step of the story. */
  readonly layout: StageLayout;
  /** The key whose replicas take the place of the fixed stage. */
  readonly replicatedKey?: string | undefined;
  /** The number of the selected row, or 0 before the first. */
  readonly event: number;
}

/** A story of a single key with replicas shows them unasked, unless its step draws other versions. */
function replicatedKeyOf({ picture, versions }: Script, story: PlayedStory | undefined) {
  const replicas = story?.events.flatMap((event) => event.replicas) ?? [];
  if (picture !== undefined)
    return picture.name === 'replicas'
      ? replicas.find(({ key }) => key === (picture.key ?? key))?.key
      : undefined;
  const drawsOthers =
    versions !== undefined &&
    (replicas[0]?.shares === undefined ||
      versions.lines.some(({ line }) => replicas.every(({ machine }) => machine !== line)));
  return story?.facts.keys.length === 1 && !drawsOthers ? replicas[0]?.key : undefined;
}

export async function buildScene(
  script: Script,
  levels: readonly ConsistencyLevel[],
  play: (lines: readonly string[], level: ConsistencyLevel) => Promise<PlayedStory>,
): Promise<Scene> {
  const isPlayed = script.picture === undefined || needsStory(script.picture);
  const playAt = (some: readonly ConsistencyLevel[]) =>
    Promise.all([...new Set(isPlayed ? some : [])].map((level) => play(script.lines, level)));
  const stories = await playAt(levels);
  const layout = storyLayoutOf(await playAt([...script.levels, ...levels]));
  const rows = rowsOf(stories, script);
  const replicatedKey = script.isAuthored ? replicatedKeyOf(script, stories[0]) : undefined;
  return { script, stories, rows, layout, replicatedKey, event: rows.length };
}
