/** The story of a lesson at one of its steps. */
import { type Lesson, plainText, type Step } from '@stormglass/lessons';
import { useMemo } from 'react';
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
  return (
    <ScriptStage
      script={script}
      view={{ ...place, show }}
      anomalies={lesson.where.map(({ claim }) => claim)}
      onChange={(change) => onPlace({ ...place, ...change })}
    />
  );
}
