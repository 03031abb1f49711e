/** The smallest way that breaks the rule: its stair, its steps, and the choices at the selected step. */
import { type Experiment, type FoundWay, setupSentences } from '@stormglass/contract/lab';
import { memo, useMemo, useState } from 'react';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { ScheduleGrid } from '../schedule-grid/ScheduleGrid.tsx';
import { Choices } from './Choices.tsx';
import { Stair } from './Stair.tsx';
import { useCells } from './use-cells.ts';
import styles from './Find.module.css';

interface FindProps {
  readonly experiment: Experiment;
  readonly way: FoundWay;
  readonly followed: string | undefined;
  /** False while the search may still change the way. */
  readonly isSettled: boolean;
}

/** Memoized, because the other levels report their progress while it stays the same. */
export const Find = memo(function Find({
  experiment: searched,
  way,
  followed,
  isSettled,
}: FindProps) {
  // Progress brings a new copy of the same setup, which must not play the cells again.
  const setup = JSON.stringify(way.setup ?? null);
  const experiment = useMemo<Experiment>(
    () => ({ ...searched, setup: JSON.parse(setup) ?? undefined }),
    [searched, setup],
  );
  const lines = way.lines.slice(0, way.choices.length);
  const cells = useCells(experiment, lines, followed);
  const [wanted, select] = useState<number>();
  const step = Math.max(1, Math.min(lines.length, wanted ?? (isSettled ? way.decidedStep : 1)));
  useCommandKeys({
    'next-step': () => select(step + 1),
    'previous-step': () => select(step - 1),
    'first-step': () => select(1),
    'last-step': () => select(lines.length),
  });
  const decided = isSettled ? way.decidedStep : undefined;
  return (
    <div className={styles['find']}>
      {way.setup && <p>{setupSentences(way.setup).join(' ')}</p>}
      <h3>Of the ways it can still go, how many break the rule</h3>
      <ScheduleGrid
        cells={cells}
        selected={step}
        onSelect={select}
        followed={followed}
        decided={decided}
        header={<Stair stair={way.stair} decided={decided} />}
      />
      {lines.length > 0 && (
        <Choices
          experiment={experiment}
          way={way}
          step={step}
          followed={followed}
          isSettled={isSettled}
        />
      )}
    </div>
  );
});
