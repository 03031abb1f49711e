/** The table of events. A phone folds minor events away, so that answers and differences stay in sight. */
import { useState } from 'react';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { useIsNarrow } from '../use-is-narrow.ts';
import { EventTable } from './EventTable.tsx';
import { CAUSE_WEIGHT, weightOf } from './main-rows.ts';
import type { Scene } from './use-scene.ts';
import styles from './Stage.module.css';

/** Folding fewer rows gains little, because the button takes the room of one. */
const FOLDED_ROWS_MIN = 4;

interface FoldedTableProps {
  readonly scene: Scene;
  readonly onEvent: (event: number) => void;
}

export function FoldedTable({ scene, onEvent }: FoldedTableProps) {
  const { rows, event, script, stories } = scene;
  const [isUnfolded, setUnfolded] = useState(false);
  // A row that lists the replicas sums up all rows before it.
  const summary =
    stories.length > 1
      ? undefined
      : rows.findLast(
          ({ head }) => head.replica !== undefined && head.turnIndex < script.startIndex,
        );
  // The picture of a question's versions sums up the earlier steps.
  const isPictured =
    script.versions !== undefined && script.hasQuestion === true && script.startIndex > 0;
  const minor = rows.filter((row) =>
    isPictured
      ? row.head.turnIndex < script.startIndex
      : weightOf(row, rows) < CAUSE_WEIGHT || row.number < (summary?.number ?? 0),
  );
  const isCrowded =
    (script.hasQuestion === true || stories.length > 1) && minor.length >= FOLDED_ROWS_MIN;
  const mayFold = useIsNarrow() && (isCrowded || isPictured || summary !== undefined);
  const folded = mayFold && !isUnfolded ? minor.filter(({ number }) => number !== event) : [];
  return (
    <div className={styles['table']}>
      <EventTable scene={scene} variant="full" folded={folded} onEvent={onEvent} />
      {mayFold && (
        <TouchButton variant="plain" onClick={() => setUnfolded(!isUnfolded)}>
          {isUnfolded ? 'Show fewer events' : `Show all ${rows.length} events`}
        </TouchButton>
      )}
    </div>
  );
}
