/** The last step as a sentence, with the controls that change the whole experiment. */
import type { ConsistencyLevel } from '@stormglass/core';
import { memo } from 'react';
import { LevelPicker } from '../../../base/run/form/LevelPicker.tsx';
import { timeText } from '../../../inspect/step/step-sentence.ts';
import { changeExperiment } from '../lab-store.ts';
import { LabHeadline } from '../LabHeadline.tsx';
import { SetupButton } from '../setup/SetupButton.tsx';
import type { PlayScene } from './play-scene.ts';
import type { Played } from './use-played.ts';
import styles from './Play.module.css';

/** The picker's `key` takes the focus off it after a change, or ← would pick another level. */
const Controls = memo(({ level }: { readonly level: ConsistencyLevel }) => (
  <div className={styles['controls']}>
    <SetupButton />
    <LevelPicker
      key={level}
      value={level}
      onChange={(chosen) => changeExperiment({ level: chosen })}
    />
  </div>
));

interface PlayHeadlineProps {
  readonly played: Played;
  readonly shown: PlayScene;
  readonly isPlaying: boolean;
}

export function PlayHeadline({
  played: { experiment, play, way },
  shown,
  isPlaying,
}: PlayHeadlineProps) {
  const { scene, leadScene } = shown;
  const { head } = leadScene?.timeline === scene.timeline ? leadScene : scene;
  const [step, count] = [play.steps.length, way.steps.length];
  return (
    <LabHeadline
      sentence={shown.sentence}
      position={step < count ? `Step ${step} of ${count}` : `Step ${step}`}
      detail={<span className={styles['time']}>{timeText(head)}</span>}
      isChanging={isPlaying}
    >
      <Controls level={experiment.level} />
    </LabHeadline>
  );
}
