/** The panel beside the graph: the repairs of a lost update, or the draft that is on trial. */
import type { DagDetail } from '@stormglass/contract';
import { useRef, useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import type { LiveDraft } from '../use-draft.ts';
import type { Figures } from '../use-figures.ts';
import { DraftTrial } from './DraftTrial.tsx';
import { RepairList, RepairTitle } from './RepairList.tsx';
import { useRepairs } from './use-repairs.ts';
import live from '../Live.module.css';
import styles from './Repair.module.css';

interface RepairPanelProps {
  readonly dag: DagDetail;
  readonly draft: LiveDraft;
  readonly figures: Figures;
}

export function RepairPanel({ dag, draft, figures }: RepairPanelProps) {
  const { loss, trial } = figures;
  const { offer, problem } = useRepairs(dag, loss);
  const [isChoosing, setChoosing] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const isListed = loss !== undefined && (trial === undefined || isChoosing);
  const [only, second] = offer?.applied ?? [];
  const title =
    only === undefined || second !== undefined ? 'Your changes' : <RepairTitle kind={only} />;
  return (
    <section
      className={`${live['panel']} ${styles['panel']}`}
      aria-label="Repair"
      data-trial={trial !== undefined}
      data-region
    >
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {isListed ? 'Repair it' : title}
        </h2>
        {trial === undefined && <small className={styles['quiet']}>as a draft, to try first</small>}
        {!isListed && <span className={live['draft']}>Draft</span>}
        {loss !== undefined && trial !== undefined && (
          <Button size="small" variant="plain" onPress={() => setChoosing(!isChoosing)}>
            {isChoosing ? 'Back to the draft' : 'Other repairs'}
          </Button>
        )}
      </header>
      {offer === undefined && (
        <p className={styles['quiet']}>{problem?.detail ?? 'Reading the code…'}</p>
      )}
      {offer !== undefined &&
        (isListed ? (
          <RepairList
            dag={dag.name}
            offer={offer}
            lostKey={loss.key}
            onApplied={() => {
              setChoosing(false);
              // The pressed button goes away.
              heading.current?.focus();
            }}
          />
        ) : (
          <DraftTrial dag={dag.name} draft={draft.checked?.draft} offer={offer} figures={figures} />
        ))}
    </section>
  );
}
