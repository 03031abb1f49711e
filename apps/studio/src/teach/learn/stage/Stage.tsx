/** The story of a lesson at one of its steps. */
import type { ConsistencyLevel } from '@stormglass/core';
import { fitsTheLab, type Lesson, plainText, type Step } from '@stormglass/lessons';
import { useMemo } from 'react';
import { goAside } from '../../../base/class/aside.ts';
import { isPacked } from '../page-parts.ts';
import { showNotice } from '../state/notice.ts';
import { scriptOf } from './script.ts';
import { ScriptStage } from './ScriptStage.tsx';
import type { View } from './use-scene.ts';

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

/** Lessons introduce a term in bold. */
const introducesCut = ({ prose }: Step): boolean =>
  prose
    .flatMap((block) => (block.kind === 'paragraph' ? block.children : []))
    .some(
      (part) =>
        part.kind === 'bold' &&
        plainText([{ kind: 'paragraph', children: [part] }]) === 'causal cut',
    );

export function Stage({ lesson, place, isAnswerHidden, onPlace }: StageProps) {
  const { step } = place;
  const script = useMemo(
    () => scriptOf(lesson, step, isAnswerHidden),
    [lesson, step, isAnswerHidden],
  );
  const show = place.show ?? (lesson.steps.slice(0, step).some(introducesCut) ? 'cut' : undefined);
  const openLab = (level: ConsistencyLevel) => {
    goAside();
    void import('./open-in-lab.ts').then(
      ({ openInLab }) => openInLab(lesson, step, script.lines, level),
      () => showNotice('The Lab needs the network. Connect, reload and try again.'),
    );
  };
  return (
    <ScriptStage
      script={script}
      view={{ ...place, show }}
      anomalies={lesson.where.map(({ claim }) => claim)}
      onChange={(change) => onPlace({ ...place, ...change })}
      onLab={!isPacked && fitsTheLab(script.lines) ? openLab : undefined}
    />
  );
}
