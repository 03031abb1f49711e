/** The Inputs tab: a node's arguments with their sources, its result, its triggers, requests and log. */
import {
  type LogRecord,
  type NodeRun,
  thrownError,
  type TriggerRecord,
} from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import { Button } from '../../base/ui/Button.tsx';
import { selectNode } from '../../base/document/selection-store.ts';
import { causesText } from '../../base/text/causes-text.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useRunningDuration } from '../../base/backend/use-running-duration.ts';
import { callWord } from '../../base/text/status-words.ts';
import { fetchOutcomeText } from '../../base/text/fetch-text.ts';
import { bytesText, countText, durationText } from '../../base/text/format-amount.ts';
import { prettyJson } from '../../base/text/sink-results.ts';
import { streamedText } from '../../base/text/streamed-text.ts';
import { LogLevel } from '../../base/run/marks/LogLevel.tsx';
import { type ArgumentRow, argumentRowsOf } from './argument-source.ts';
import { NoRunYet } from './NoRunYet.tsx';
import { ValueText } from '../../base/ui/ValueText.tsx';
import styles from './Inspector.module.css';

interface InputsTabProps {
  readonly node: NodeId;
  readonly edges: readonly DagEdge[];
  readonly run: NodeRun | undefined;
  /** `run` belongs to a run that the shown one retries. */
  readonly isEarlier: boolean;
}

export function InputsTab({ node, run, edges, isEarlier }: InputsTabProps) {
  const record = useRun(({ outcome }) => outcome);
  if (run === undefined) return <NoRunYet what="arguments and its result" />;
  if (run.skipped !== undefined)
    return (
      <p className={styles['empty']}>{node} was skipped, so it has no arguments and no result.</p>
    );
  const inputs = record?.dag === undefined ? undefined : record.arguments;
  const given = inputs && Object.entries(inputs).find(([id]) => id === run.node)?.[1];
  const rows = argumentRowsOf(node, run, edges, inputs && Object.assign({}, given));
  const triggers = run.triggers.filter(({ taken }) => taken !== false);
  return (
    <div className={styles['tab']}>
      <Facts run={run} isEarlier={isEarlier} />
      <h3 className={styles['heading']}>Arguments</h3>
      {rows.length === 0 && (
        <p className={styles['quiet']}>
          {run.startedAt === undefined
            ? 'It has not started yet.'
            : 'It was called without arguments.'}
        </p>
      )}
      {rows.map((row) => (
        <ArgumentView key={row.parameter} row={row} />
      ))}
      <h3 className={styles['heading']}>Result</h3>
      <ResultView run={run} />
      {triggers.length > 0 && <h3 className={styles['heading']}>Sent on to</h3>}
      {triggers.map((trigger) => (
        <TriggerView key={trigger.seq} trigger={trigger} />
      ))}
      {run.requests.length > 0 && <h3 className={styles['heading']}>Requests</h3>}
      {run.requests.length > 0 && <RequestsView requests={run.requests} />}
      {run.logs.length > 0 && <h3 className={styles['heading']}>Log</h3>}
      {run.logs.length > 0 && <LogView logs={run.logs} />}
    </div>
  );
}

function Facts({ run, isEarlier }: { readonly run: NodeRun; readonly isEarlier: boolean }) {
  const runningUs = useRunningDuration(run.status === 'running' ? run.startedAt : undefined);
  const durationUs = run.durationUs ?? runningUs;
  const facts = [
    isEarlier ? `${callWord(run)} in an earlier run` : callWord(run),
    durationUs !== undefined && durationText(durationUs),
    run.executor !== undefined && `on executor ${run.executor}`,
    run.attempt > 1 && `attempt ${run.attempt}${run.cause === undefined ? '' : `: ${run.cause}`}`,
  ];
  return (
    <p className={styles['quiet']} data-testid="node-facts">
      {facts.filter(Boolean).join(' · ')}
    </p>
  );
}

function ArgumentView({ row }: { readonly row: ArgumentRow }) {
  const { from } = row;
  return (
    <figure className={styles['value']}>
      <figcaption className={styles['caption']}>
        <code>{row.parameter}</code>
        {from === undefined ? (
          <span className={styles['quiet']}>{row.source}</span>
        ) : (
          <Button
            size="small"
            variant="plain"
            onPress={() => {
              selectNode(from);
            }}
          >
            <span className="ellipsis">{row.source}</span>
          </Button>
        )}
      </figcaption>
      <pre className={styles['json']} tabIndex={0}>
        <ValueText json={row.text ?? 'waiting'} />
      </pre>
    </figure>
  );
}

function ResultView({ run }: { readonly run: NodeRun }) {
  const problem = useRun(({ outcome }) => outcome?.error);
  if (run.error !== undefined) {
    const thrown =
      problem?.['node'] === run.node ? thrownError.safeParse(problem['error']).data : undefined;
    const causes = causesText(thrown ?? run.error);
    return (
      <p className={styles['error']}>
        {run.error.name}: {stripAnsi(run.error.message)}
        {run.error.line !== undefined &&
          ` (${run.error.file === undefined ? '' : `${run.error.file}, `}line ${run.error.line})`}
        {causes !== undefined && `\n${causes}`}
      </p>
    );
  }
  const streamed = streamedText(run.result);
  if (streamed !== undefined) return <p className={styles['quiet']}>It streamed {streamed}.</p>;
  if (run.result !== undefined) {
    return (
      <pre className={styles['json']} tabIndex={0}>
        <ValueText json={prettyJson(run.result) ?? ''} />
      </pre>
    );
  }
  const words = run.status === 'succeeded' ? 'It returned nothing.' : 'None yet.';
  return <p className={styles['quiet']}>{words}</p>;
}

function TriggerView({ trigger }: { readonly trigger: TriggerRecord }) {
  const reads = Object.keys(trigger.readSet).length;
  const dependencies = Object.keys(trigger.dependencies).length;
  return (
    <p className={styles['caption']}>
      <code>{trigger.to}</code>
      <span className={styles['quiet']}>
        {bytesText(trigger.bytes)} · session carries {countText(reads, 'read')},{' '}
        {countText(dependencies, 'dependency', 'dependencies')}
      </span>
    </p>
  );
}

function RequestsView({ requests }: Pick<NodeRun, 'requests'>) {
  return (
    <ol className={styles['requests']} tabIndex={0} aria-label="Requests">
      {requests.map((request) => (
        <li key={request.seq} data-level={request.error === undefined ? 'info' : 'error'}>
          <b>{fetchOutcomeText(request)}</b> {request.method} {request.url}
          {request.replayed && ' (recorded)'}
        </li>
      ))}
    </ol>
  );
}

function LogView({ logs }: { readonly logs: readonly LogRecord[] }) {
  return (
    <ol className={styles['log']} tabIndex={0} aria-label="Log lines">
      {logs.map((line) => (
        <li key={line.seq} data-level={line.level}>
          <LogLevel level={line.level} /> {stripAnsi(line.text)}
        </li>
      ))}
    </ol>
  );
}
