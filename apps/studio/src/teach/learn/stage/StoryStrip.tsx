/** The strip of levels above a story: what becomes of its events so far at each. */
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import type { Claim } from '@stormglass/lessons';
import { useEffect, useState } from 'react';
import { LevelStrip } from '../../../base/step-picture/LevelStrip.tsx';
import { outcomesOf } from './outcome.ts';
import type { Script } from './script.ts';
import type { Scene } from './scene.ts';
import { playScene } from './use-scene.ts';

interface StoryStripProps {
  readonly scene: Scene;
  readonly anomalies: readonly Claim[];
  /** The picture shows only the second of two levels. */
  readonly isOneShown: boolean;
  readonly onChoose: (level: ConsistencyLevel) => void;
}

export function StoryStrip({ scene, anomalies, isOneShown, onChoose }: StoryStripProps) {
  const { script, stories } = scene;
  const [played, setPlayed] = useState<{
    readonly script: Script;
    readonly scenes: readonly Scene[];
  }>();
  // The other levels could answer the next step's question, or the task.
  const isBlank = script.isBeforeQuestion === true || anomalies.length === 0;
  useEffect(() => {
    let isWanted = !isBlank;
    const playAll = async () => {
      const scenes: Scene[] = [];
      // One at a time, so that the next step's story need not wait for all seven.
      for (const level of allLevels)
        if (isWanted) scenes.push(await playScene(script, { level, against: level }));
      if (isWanted) setPlayed({ script, scenes });
    };
    // The strip then stays blank. The level itself says why, once it is chosen.
    playAll().catch(() => undefined);
    return () => {
      isWanted = false;
    };
  }, [script, isBlank]);
  return (
    <LevelStrip
      chosen={stories
        .map(({ level }) => level)
        .toReversed()
        .slice(0, isOneShown ? 1 : 2)}
      outcomes={played?.script === script ? outcomesOf(played.scenes, anomalies) : {}}
      onChoose={onChoose}
    />
  );
}
