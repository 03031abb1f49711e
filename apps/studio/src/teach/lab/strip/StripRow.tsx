/** The strip of levels, with the switch to two of them. */
import type { ConsistencyLevel } from '@stormglass/core';
import { Columns2 } from 'lucide-react';
import type { ComponentProps } from 'react';
import { LevelStrip } from '../../../base/step-picture/LevelStrip.tsx';
import { Button } from '../../../base/ui/Button.tsx';
import { changeExperiment, changeLevels } from '../lab-store.ts';
import styles from '../Lab.module.css';

interface StripRowProps extends Pick<ComponentProps<typeof LevelStrip>, 'outcomes'> {
  readonly subject: string;
  readonly level: ConsistencyLevel;
  /** The level beside it, if there are two. */
  readonly other: ConsistencyLevel | undefined;
  readonly onToggle: () => void;
}

export function StripRow({ subject, level, other, outcomes, onToggle }: StripRowProps) {
  const choose = (chosen: ConsistencyLevel) =>
    other === undefined
      ? changeExperiment({ level: chosen })
      : changeLevels([chosen === other ? level : other, chosen]);
  return (
    <div className={styles['strip']}>
      <p>
        <b>{subject}</b> at each level
      </p>
      <LevelStrip
        chosen={other === undefined ? [level] : [level, other]}
        outcomes={outcomes}
        onChoose={choose}
      />
      <Button
        variant="plain"
        aria-pressed={other !== undefined}
        preventFocusOnPress
        onPress={onToggle}
      >
        <Columns2 size={15} aria-hidden />
        <span>Two levels</span>
      </Button>
    </div>
  );
}
