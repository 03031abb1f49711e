/** Why a block failed, in its own words and without its code: the sentence, and the row at fault. */
import { type NodeRun, thrownError } from '@stormglass/contract';
import { useRun } from '../../backend/run-store.ts';
import { faultOf } from '../../blocks/block-fault.ts';
import { RowName, Sentence } from '../../blocks/Sentence.tsx';
import type { BlockSentence } from '../../blocks/sentence.ts';
import { causesText } from '../../text/causes-text.ts';
import styles from './ResultPanel.module.css';

interface BlockFailureProps {
  /** With the run's values. */
  readonly sentence: BlockSentence;
  readonly run: NodeRun;
}

export function BlockFailure({ sentence, run: { node, error } }: BlockFailureProps) {
  const problem = useRun(({ outcome }) => outcome?.error);
  const thrown =
    problem?.['node'] === node ? thrownError.safeParse(problem['error']).data : undefined;
  const row = faultOf(sentence, thrown)?.row;
  const causes = row === undefined ? causesText(thrown) : undefined;
  return (
    <div className={styles['failure']} role="alert" data-testid="block-problem">
      <p className={styles['headline']}>{error?.message}</p>
      {causes !== undefined && <p className={styles['causes']}>{causes}</p>}
      <p>
        In <Sentence parts={row ? sentence.brief : sentence.parts} />
        {row && (
          <>
            , at <RowName row={row} />: <Sentence parts={row.parts} />
          </>
        )}
      </p>
    </div>
  );
}
