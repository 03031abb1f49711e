/** The two levels side by side at one step. */
import { MAIN_RUN } from '@stormglass/contract/lab';
import type { ConsistencyLevel } from '@stormglass/core';
import { useMemo } from 'react';
import { levels, levelWords } from '../../../base/text/levels.ts';
import { Select } from '../../../base/ui/Select.tsx';
import { useRunGraph } from '../play/use-run-graph.ts';
import type { Comparison } from './comparison.ts';
import { mapBoth } from './differences.ts';
import { paneContents } from './pane-content.ts';
import { SmallGraph } from './SmallGraph.tsx';
import { ValueCards } from './ValueCards.tsx';
import styles from './Pane.module.css';

const choices = levels.map(({ level, words, sentence }) => ({
  id: level,
  label: words,
  description: sentence,
}));

interface PanesProps {
  readonly comparison: Comparison;
  readonly step: number;
  readonly followed: string | undefined;
  readonly onLevel: (side: 0 | 1, level: ConsistencyLevel) => void;
}

export function Panes({ comparison, step, followed, onLevel }: PanesProps) {
  const contents = useMemo(
    () => paneContents(comparison, step, followed),
    [comparison, step, followed],
  );
  const move = comparison.sides[1].steps[step - 1]?.move;
  const run = move !== undefined && 'run' in move ? move.run : MAIN_RUN;
  const graph = useRunGraph(comparison.experiment, run);
  return (
    <div className={styles['panes']}>
      {mapBoth(comparison.sides, (side, at) => {
        const { key, cards, vectors } = contents[at];
        const place = at === 0 ? 'Left' : 'Right';
        return (
          <section
            key={place}
            className={styles['pane']}
            aria-label={`${place}: ${levelWords(side.level)}`}
          >
            <div className={styles['head']}>
              <Select
                label={`${place} level`}
                isLabelHidden
                choices={choices}
                value={side.level}
                onChange={(level) => onLevel(at, level)}
              />
              <code className="ellipsis">{side.level}</code>
              <strong>{contents[at].figure}</strong>
            </div>
            <SmallGraph
              graph={graph}
              run={run}
              side={side}
              step={step}
              followed={followed}
              vectors={key === followed && cards.length > 0 ? vectors : undefined}
            />
            <div className={styles['values']}>
              <ValueCards content={contents[at]} all={contents.flatMap((one) => one.cards)} />
              <p className={styles['sentence']}>{contents[at].sentence}</p>
            </div>
          </section>
        );
      })}
    </div>
  );
}
