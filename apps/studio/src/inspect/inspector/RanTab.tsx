/** The first tab of a block, or of a function that has sent requests: what it did in the shown run. */
import type { NodeRun } from '@stormglass/contract';
import type { ReactNode } from 'react';
import type { Row } from '../../base/blocks/ports.ts';
import { RowName, Sentence } from '../../base/blocks/Sentence.tsx';
import type { BlockSentence } from '../../base/blocks/sentence.ts';
import { Exchanges } from '../../base/run/requests/Exchanges.tsx';
import { BlockFailure } from '../../base/run/result/BlockFailure.tsx';
import { Body } from '../../base/run/requests/Wire.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { skipReason } from '../../base/text/phrases.ts';
import wire from '../../base/run/requests/Wire.module.css';
import styles from './Inspector.module.css';

interface RanTabProps {
  readonly run: NodeRun | undefined;
  /** With the run's values. */
  readonly sentence: BlockSentence | undefined;
  /** Why it ran. */
  readonly cause?: ReactNode;
}

const GIVES: Partial<Record<BlockSentence['kind'], string>> = { get: 'It got', put: 'It put' };

const Form = ({ rows }: { readonly rows: readonly Row[] }) => (
  <dl className={styles['form']}>
    {rows.map((row, at) => (
      <div key={at}>
        <dt>
          <RowName row={row} />
        </dt>
        <dd>
          <Sentence parts={row.parts} />
        </dd>
      </div>
    ))}
  </dl>
);

export function RanTab({ run, sentence, cause }: RanTabProps) {
  const { requests = [], omitted, result, skipped, triggeredBy } = run ?? {};
  const hasSent = requests.length > 0;
  return (
    <div className={styles['ran']}>
      {run?.status === 'skipped' && (
        <p>It did not run{skipped && `: ${skipReason(skipped, triggeredBy)}`}.</p>
      )}
      {sentence && run?.error && <BlockFailure sentence={sentence} run={run} />}
      {sentence && !hasSent && sentence.rows.length > 0 && <Form rows={sentence.rows} />}
      <Exchanges requests={requests} rows={sentence?.rows} />
      {(omitted?.requests ?? 0) > 0 && (
        <p>The trace leaves out {countText(omitted?.requests ?? 0, 'further request')}.</p>
      )}
      {sentence && !hasSent && result !== undefined && (
        <>
          <h3>{GIVES[sentence.kind] ?? 'It gave'}</h3>
          <div className={wire['got']} role="group" aria-label="Its result" tabIndex={0}>
            <Body body={result} type="" />
          </div>
        </>
      )}
      {Boolean(cause) && <p className={styles['cause']}>{cause}</p>}
    </div>
  );
}
