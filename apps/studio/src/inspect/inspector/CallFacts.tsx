/** One call of a node: its arguments with their sources, its result, what it sent on, and its log. */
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
import { bytesText, countText } from '../../base/text/format-amount.ts';
import { prettyJson } from '../../base/text/sink-results.ts';
import { streamedText } from '../../base/text/streamed-text.ts';
import { LogLevel } from '../../base/run/marks/LogLevel.tsx';
import { type ArgumentRow, argumentRowsOf } from './argument-source.ts';
import { ValueText } from '../../base/ui/ValueText.tsx';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import styles from './Inspector.module.css';

interface RunProps {
  readonly run: NodeRun;
}

interface ArgumentsProps extends RunProps {
  readonly node: NodeId;
  readonly edges: readonly DagEdge[];
}

export function Arguments({ node, run, edges }: ArgumentsProps) {
  const record = useRun(({ outcome }) => outcome);
  const inputs = record?.dag === undefined ? undefined : record.arguments;
  const given = inputs && Object.entries(inputs).find(([id]) => id === run.node)?.[1];
  const rows = argumentRowsOf(node, run, edges, inputs && Object.assign({}, given));
  if (rows.length > 0) return rows.map((row) => <ArgumentView key={row.parameter} row={row} />);
  return (
    <p className={styles['quiet']}>
      {run.startedAt === undefined ? 'It has not started yet.' : 'It was called without arguments.'}
    </p>
  );
}

export const SentOn = ({ run }: RunProps) =>
  run.triggers
    .filter(({ taken }) => taken !== false)
    .map((trigger) => <TriggerView key={trigger.seq} trigger={trigger} />);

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

export function Result({ run }: RunProps) {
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

export function Log({ logs }: { readonly logs: readonly LogRecord[] }) {
  return (
    <ol className={styles['log']} tabIndex={0} aria-label="Log lines">
      {logs.map((line) => (
        <li key={line.seq} data-level={line.level}>
          <LogLevel level={line.level} /> <Drawn>{stripAnsi(line.text)}</Drawn>
        </li>
      ))}
    </ol>
  );
}
