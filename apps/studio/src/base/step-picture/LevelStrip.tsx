/** The seven levels, each with what becomes of one order there. Narrow, they are marks and a menu. */
import type { ConsistencyLevel } from '@stormglass/core';
import { Check, CircleDashed } from 'lucide-react';
import { Mark } from '../ui/Mark.tsx';
import { isConsistencyLevel, levels } from '../text/levels.ts';
import { TouchSelect } from '../ui/TouchSelect.tsx';
import styles from './LevelStrip.module.css';

export interface LevelOutcome {
  readonly text: string;
  /** Without it, the outcome is neither a fault nor its remedy. */
  readonly tone?: 'bad' | 'warn' | 'good' | undefined;
  readonly title?: string | undefined;
}

export function OutcomeMark({ tone }: Pick<LevelOutcome, 'tone'>) {
  if (tone === 'good') return <Check size={14} strokeWidth={2.6} aria-hidden />;
  if (tone === undefined) return <CircleDashed size={12} aria-hidden />;
  return <Mark kind={tone === 'bad' ? 'lost' : 'stale'} size={12} />;
}

interface LevelStripProps {
  /** One, or the two that are compared. The menu shows the first. */
  readonly chosen: readonly ConsistencyLevel[];
  readonly outcomes: Partial<Record<ConsistencyLevel, LevelOutcome | undefined>>;
  readonly onChoose: (level: ConsistencyLevel) => void;
}

export function LevelStrip({ chosen, outcomes, onChoose }: LevelStripProps) {
  return (
    <div className={styles['strip']} role="group" aria-label="Levels">
      <div className={styles['cells']}>
        {levels.map(({ level, words, sentence }) => {
          const outcome = outcomes[level];
          return (
            <button
              key={level}
              type="button"
              aria-pressed={chosen.includes(level)}
              title={outcome?.title ?? sentence}
              // Space and Enter keep their meaning after a click.
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => onChoose(level)}
            >
              {words}{' '}
              {outcome && (
                <small data-tone={outcome.tone}>
                  <OutcomeMark tone={outcome.tone} />
                  {outcome.text}
                </small>
              )}
            </button>
          );
        })}
      </div>
      <div className={styles['menu']}>
        <TouchSelect
          aria-label="Level"
          value={chosen[0]}
          onChange={({ currentTarget: { value } }) => isConsistencyLevel(value) && onChoose(value)}
        >
          {levels.map(({ level, words }) => (
            <option key={level} value={level}>
              {words}
              {outcomes[level] && `: ${outcomes[level].text}`}
            </option>
          ))}
        </TouchSelect>
        <p aria-hidden>
          {levels.map(({ level }) => (
            <small
              key={level}
              data-tone={outcomes[level]?.tone}
              data-chosen={chosen.includes(level) || undefined}
            >
              <OutcomeMark tone={outcomes[level]?.tone} />
            </small>
          ))}
        </p>
      </div>
    </div>
  );
}
