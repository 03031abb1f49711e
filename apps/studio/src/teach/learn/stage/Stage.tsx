/** The story of a lesson at one of its steps. */
import type { ConsistencyLevel } from '@stormglass/core';
import { fitsTheLab, type Lesson } from '@stormglass/lessons';
import { useMemo } from 'react';
import { goAside } from '../../../base/class/aside.ts';
import { isPacked } from '../page-parts.ts';
import { showNotice } from '../state/notice.ts';
import { hasNamedPicture, scriptOf } from './script.ts';
import { Reasons } from './Reasons.tsx';
import { ScriptStage, type StageControls, StageTools } from './ScriptStage.tsx';
import { useScene, type View } from './use-scene.ts';
import { useIsNarrow } from '../use-is-narrow.ts';
import { TimingDials } from './late-parts.tsx';

export interface StagePlace extends View {
  /** Counts from 1. */
  readonly step: number;
}

interface StageProps {
  readonly lesson: Lesson;
  readonly place: StagePlace;
  /** Whether the step's question is still to be revealed. */
  readonly isAnswerHidden: boolean;
  readonly onPlace: (place: StagePlace) => void;
}

function useControls({ lesson, place, isAnswerHidden, onPlace }: StageProps): StageControls {
  const { step } = place;
  const script = useMemo(
    () => scriptOf(lesson, step, isAnswerHidden),
    [lesson, step, isAnswerHidden],
  );
  return {
    script,
    view: place,
    onChange: (change) => onPlace({ ...place, ...change }),
  };
}

export function Stage(props: StageProps) {
  return (
    <ScriptStage {...useControls(props)} anomalies={props.lesson.where.map(({ claim }) => claim)} />
  );
}

/** For the top bar, and on a phone below the picture. */
export function StageButtons(props: StageProps) {
  const controls = useControls(props);
  const { lines } = controls.script;
  const openLab = (level: ConsistencyLevel) => {
    goAside();
    void import('./open-in-lab.ts').then(
      ({ openInLab }) => openInLab(props.lesson, props.place.step, lines, level),
      () => showNotice('The Lab needs the network. Connect, reload and try again.'),
    );
  };
  return <StageTools {...controls} onLab={!isPacked && fitsTheLab(lines) ? openLab : undefined} />;
}

/** For the column of the text. */
export function StageReasons(props: StageProps) {
  const { script, view, onChange } = useControls(props);
  const { scene } = useScene(script, view);
  const isNarrow = useIsNarrow();
  if (script.timing !== undefined) return !isNarrow && <TimingDials block={script.timing} />;
  return (
    scene?.script === script &&
    !hasNamedPicture(script) &&
    script.maskIndex === undefined && <Reasons {...{ scene, view, onChange }} />
  );
}
