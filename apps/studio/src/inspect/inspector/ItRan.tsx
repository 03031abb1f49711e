/** A node's part of the shown run: its requests, its reads and writes with their reasons, values and log. */
import type { NodeRun } from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import { type ReactNode, useRef } from 'react';
import { Fold, Hint, PreviewFoot } from '../../author/panel-parts/parts.tsx';
import { focusIn, useAskedRow } from '../../author/panel-parts/use-asked-row.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useRunningDuration } from '../../base/backend/use-running-duration.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import type { Row } from '../../base/blocks/parts.ts';
import { RowName, Sentence } from '../../base/blocks/Sentence.tsx';
import type { BlockSentence } from '../../base/blocks/sentence.ts';
import { Rerun } from '../../base/run/again/Rerun.tsx';
import { useShownNode } from '../../base/run/marks/use-shown-node.ts';
import { Exchanges } from '../../base/run/requests/Exchanges.tsx';
import { Body } from '../../base/run/requests/Wire.tsx';
import { BlockFailure } from '../../base/run/result/BlockFailure.tsx';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { namesText } from '../../base/text/phrases.ts';
import { callWord } from '../../base/text/status-words.ts';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import { Accesses } from './Accesses.tsx';
import { BoxItems } from './BoxItems.tsx';
import { Arguments, Log, Result, SentOn } from './CallFacts.tsx';
import { Edges, FlowReport } from './FlowReport.tsx';
import wire from '../../base/run/requests/Wire.module.css';
import styles from './Inspector.module.css';

interface ItRanProps {
  readonly node: NodeId;
  readonly edges: readonly DagEdge[];
  /** A block's, with the values of the shown run. */
  readonly sentence?: BlockSentence | undefined;
  /** The *For each* of which the node is a part. */
  readonly box?: Card | undefined;
  /** No form above it shows the node's values. */
  readonly isAlone?: boolean;
  /** Why the node ran. */
  readonly cause?: ReactNode;
}

const TITLES: Partial<Record<NodeRun['status'], string>> = {
  succeeded: 'It ran',
  failed: 'It failed',
  running: 'It runs',
  skipped: 'It did not run',
};

const GIVES: Partial<Record<BlockSentence['kind'], string>> = { get: 'It got', put: 'It put' };

export const FormRows = ({ rows }: { readonly rows: readonly Row[] }) => (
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

function Facts({ run, isEarlier }: { readonly run: NodeRun; readonly isEarlier: boolean }) {
  const runningUs = useRunningDuration(run.status === 'running' ? run.startedAt : undefined);
  const durationUs = run.durationUs ?? runningUs;
  const hasStarted = run.status !== 'skipped';
  const facts = [
    TITLES[run.status] === undefined && callWord(run),
    isEarlier && 'in an earlier run',
    hasStarted && run.executor !== undefined && `on ${run.executor}`,
    hasStarted && durationUs !== undefined && `in ${durationText(durationUs)}`,
    run.attempt > 1 && `attempt ${run.attempt}${run.cause === undefined ? '' : `: ${run.cause}`}`,
  ];
  return (
    <span data-testid="node-facts">
      <Drawn>{facts.filter(Boolean).join(', ')}</Drawn>
    </span>
  );
}

export function ItRan({ node, edges, sentence, box: card, isAlone = false, cause }: ItRanProps) {
  const { run, isEarlier } = useShownNode(node);
  const outcome = useRun((state) => state.outcome);
  const box = useRef<HTMLDivElement>(null);
  useAskedRow('ran', () => focusIn(box));
  if (run === undefined) return null;
  const { requests, omitted, result, error, logs, skipped } = run;
  const hasSent = requests.length > 0;
  if (card?.node.id === node && run.items !== undefined)
    return (
      <div ref={box} className={styles['ran']} data-alone={isAlone} data-testid="it-ran">
        <PreviewFoot
          title={TITLES[run.status] ?? 'In this run'}
          note={<Facts run={run} isEarlier={isEarlier} />}
          action={<Rerun run={outcome} from={card.entry} />}
        >
          <BoxItems box={card} run={run} />
          <Accesses run={run} />
          {logs.length > 0 && <Log logs={logs} />}
        </PreviewFoot>
      </div>
    );
  const onward = run.triggers.filter(({ taken }) => taken !== false).map(({ to }) => to);
  return (
    <div ref={box} className={styles['ran']} data-alone={isAlone} data-testid="it-ran">
      {sentence && hasSent && (
        <div className={styles['sent']}>
          <Exchanges requests={requests} rows={sentence.rows} />
        </div>
      )}
      <PreviewFoot
        title={TITLES[run.status] ?? 'In this run'}
        note={<Facts run={run} isEarlier={isEarlier} />}
        action={<Rerun run={outcome} from={node} />}
      >
        {error &&
          (sentence ? <BlockFailure sentence={sentence} run={run} /> : <Result run={run} />)}
        {isAlone && sentence && !hasSent && <FormRows rows={sentence.rows} />}
        {sentence === undefined && <Exchanges requests={requests} />}
        {(omitted?.requests ?? 0) > 0 && (
          <Hint>The trace leaves out {countText(omitted?.requests ?? 0, 'further request')}.</Hint>
        )}
        {isAlone && sentence && !hasSent && result !== undefined && (
          <>
            <h4 className={styles['heading']}>{GIVES[sentence.kind] ?? 'It gave'}</h4>
            <div className={wire['got']} role="group" aria-label="Its result" tabIndex={0}>
              <Body body={result} type="" />
            </div>
          </>
        )}
        <Accesses run={run} />
        <FlowReport run={run} name={card?.id} />
        {skipped && sentence === undefined && card === undefined && (
          <Edges run={run} edges={edges} />
        )}
        {logs.length > 0 && <Log logs={logs} />}
        <div>
          {skipped === undefined && !(isAlone && sentence) && (
            <Fold
              row="values"
              title="Values"
              summary="What it got and gave, in full"
              isOpenAtFirst={isAlone}
            >
              {sentence ? (
                <FormRows rows={sentence.rows} />
              ) : (
                <Arguments node={node} run={run} edges={edges} />
              )}
              {error === undefined && <h4 className={styles['heading']}>Result</h4>}
              {error === undefined && <Result run={run} />}
            </Fold>
          )}
          {skipped === undefined && run.triggers.length > 0 && !(isAlone && sentence) && (
            <Fold
              row="sent-on"
              title="Sent on to"
              summary={onward.length === 0 ? 'no node' : `${namesText(onward)}, with its session`}
            >
              <SentOn run={run} />
              <Edges run={run} edges={edges} />
            </Fold>
          )}
          {Boolean(cause) && <p className={styles['cause']}>{cause}</p>}
        </div>
      </PreviewFoot>
    </div>
  );
}
