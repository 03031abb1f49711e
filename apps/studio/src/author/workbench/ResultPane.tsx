/** The workbench's right column: what the node returned or threw, logged, read and wrote. */
import type { NodeRun, Problem } from '@stormglass/contract';
import type { ReactNode, Ref } from 'react';
import stripAnsi from 'strip-ansi';
import { KeyLink } from '../../base/run/marks/KeyLink.tsx';
import { LogLevel } from '../../base/run/marks/LogLevel.tsx';
import { Mark } from '../../base/ui/Mark.tsx';
import { accessPreview, accessValueText, markOfRead } from '../../base/run/marks/read-outcome.ts';
import { outcomeWord } from '../../base/text/event-words.ts';
import { fetchOutcomeText } from '../../base/text/fetch-text.ts';
import { countText, durationText } from '../../base/text/format-amount.ts';
import { shortValue } from '../../base/text/short-value.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { detailWithFile } from '../editor/source-problem.ts';
import { spreadText } from '../inputs/input-text.ts';
import type { NodeOfRun } from './load-run.ts';
import { writeRowsOf } from './node-accesses.ts';
import { type Outcome, outcomeOf } from './node-outcome.ts';
import { ValueText } from '../../base/ui/ValueText.tsx';
import { isUnsafe } from '../../base/run/held/held-requests.ts';
import styles from './Workbench.module.css';

const ROWS_MAX = 100;
const OUTCOME_WORDS = { value: 'done', error: 'failed', held: 'stopped' };

interface RowsProps<Row> {
  readonly title: string;
  readonly rows: readonly Row[];
  readonly note?: string | undefined;
  readonly children: (row: Row) => ReactNode;
}

function Rows<Row>({ title, rows, note, children }: RowsProps<Row>) {
  if (rows.length === 0) return null;
  return (
    <div className={styles['rows']}>
      <h4>{title}</h4>
      <ul aria-label={title}>{rows.slice(0, ROWS_MAX).map((row) => children(row))}</ul>
      {rows.length > ROWS_MAX && (
        <p className={styles['quiet']}>And {countText(rows.length - ROWS_MAX, 'other')}.</p>
      )}
      {note !== undefined && <p className={styles['quiet']}>{note}</p>}
    </div>
  );
}

interface EffectsProps {
  readonly ran: NodeRun;
  readonly isDry: boolean;
  /** The unsafe requests are shown above. */
  readonly hasCards: boolean;
}

function Effects({ ran, isDry, hasCards }: EffectsProps) {
  const isDropped = ran.writes.every((write) => ran.uncommitted?.has(write) === true);
  return (
    <>
      <Rows title="Log" rows={ran.logs}>
        {({ seq, level, text }) => (
          <li key={seq} data-text>
            <LogLevel level={level} /> {stripAnsi(text)}
          </li>
        )}
      </Rows>
      <Rows
        title="Read"
        rows={ran.reads}
        note={isDry ? 'Keys are read as they are now.' : undefined}
      >
        {(read) => (
          <li key={read.seq}>
            <code>
              <KeyLink access={read} />
            </code>
            <span title={read.preview}>
              <b>{accessValueText(read)}</b>{' '}
              <small>
                <Mark kind={markOfRead(read)} /> {outcomeWord(read)}
              </small>
            </span>
          </li>
        )}
      </Rows>
      <Rows
        title={isDry || isDropped ? 'Would write' : 'Wrote'}
        rows={writeRowsOf(ran)}
        note={isDry || isDropped ? 'Nothing was written.' : undefined}
      >
        {({ write, before, after }) => (
          <li key={write.seq}>
            <code>{write.key}</code>
            <span title={accessPreview(write)}>
              {before !== undefined && `${before} → `}
              <b>{after}</b>
            </span>
          </li>
        )}
      </Rows>
      <Rows
        title="Requests"
        rows={hasCards ? ran.requests.filter((request) => !isUnsafe(request)) : ran.requests}
      >
        {(request) => (
          <li key={request.seq} data-text>
            <b>{fetchOutcomeText(request)}</b> {request.method} {request.url}
          </li>
        )}
      </Rows>
    </>
  );
}

function OutcomeView({ outcome }: { readonly outcome: Outcome }) {
  if (outcome.kind === 'none' || outcome.kind === 'held')
    return <p className={styles['quiet']}>{outcome.text}</p>;
  return (
    <pre
      className={styles['value']}
      data-kind={outcome.kind}
      data-testid="node-result"
      tabIndex={0}
    >
      {outcome.kind === 'value' ? <ValueText json={spreadText(outcome.text)} /> : outcome.text}
    </pre>
  );
}

/** The outcome of *Run one node*: its run, or why the server did not start one. */
export type Trial = { readonly run: NodeOfRun } | { readonly problem: Problem };

interface ResultPaneProps {
  readonly trial: Trial | undefined;
  /** The code or the inputs have changed since the trial. */
  readonly isOutdated: boolean;
  /** The code on the screen is not the one that gave the result. */
  readonly hasOtherCode: boolean;
  /** The run that the inputs are taken from. */
  readonly origin: NodeOfRun | undefined;
  readonly ref: Ref<HTMLElement>;
  /** The trial's unsafe requests. */
  readonly children: ReactNode;
}

export function ResultPane(props: ResultPaneProps) {
  const { trial, isOutdated, hasOtherCode, origin, ref, children } = props;
  const last = trial === undefined ? origin : 'run' in trial ? trial.run : undefined;
  const shown = hasOtherCode ? undefined : last;
  const outcome = shown && outcomeOf(shown);
  const earlier = (trial !== undefined || hasOtherCode) && origin ? outcomeOf(origin) : undefined;
  const durationUs = shown?.ran?.durationUs;
  return (
    <section ref={ref} className={styles['result']} aria-label="Result of the node" tabIndex={0}>
      <h3 className={styles['heading']}>
        {trial === undefined && shown !== undefined ? 'Result in that run' : 'Result'}
        <span role="status" data-kind={outcome?.kind}>
          {outcome !== undefined && outcome.kind !== 'none' && (
            <>
              <b>{OUTCOME_WORDS[outcome.kind]}</b>
              {durationUs !== undefined && ` in ${durationText(durationUs)}`}
            </>
          )}
        </span>
      </h3>
      {trial !== undefined && 'problem' in trial && !hasOtherCode && (
        <Notice tone="danger">{detailWithFile(trial.problem)}</Notice>
      )}
      {trial === undefined && origin === undefined && (
        <p className={styles['quiet']}>
          <em>Run one node</em> shows here what the code returns, logs and reads, and what it would
          write.
        </p>
      )}
      {outcome !== undefined && (outcome.kind !== 'held' || trial === undefined) && (
        <OutcomeView outcome={outcome} />
      )}
      {children}
      {hasOtherCode ? (
        <p className={styles['warning']}>
          {trial === undefined ? 'That run had other code.' : 'The code has changed since.'}{' '}
          <em>Run one node</em> shows what this code gives.
        </p>
      ) : (
        isOutdated && <p className={styles['warning']}>The inputs have changed since.</p>
      )}
      {earlier !== undefined && earlier.kind !== 'none' && (
        <p className={styles['quiet']} data-testid="earlier-result">
          In that run:{' '}
          <span data-kind={earlier.kind}>
            {earlier.kind === 'value' ? <code>{shortValue(earlier.text)}</code> : earlier.text}
          </span>
        </p>
      )}
      {shown?.ran !== undefined && shown.record.status !== 'running' && (
        <Effects
          ran={shown.ran}
          isDry={shown.record.isDryRun === true}
          hasCards={trial !== undefined}
        />
      )}
      {trial !== undefined && shown?.missing !== undefined && (
        <p className={styles['quiet']}>{shown.missing}</p>
      )}
    </section>
  );
}
