/** Why a run failed: the problem in words, the line of the user's source, and the way to the code. */
import { getProgram } from '@stormglass/client';
import { topNodeOf } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import { Link } from 'wouter';
import { useBackend } from '../../backend/backend.ts';
import { Button } from '../../ui/Button.tsx';
import { openPanel } from '../../document/panel-store.ts';
import { failureHeadline, type RunFailure } from '../../text/run-failure.ts';
import { useRequest } from '../../backend/queries.ts';
import { useRun } from '../../backend/run-store.ts';
import { causesText } from '../../text/causes-text.ts';
import { sourceExcerpt } from './source-excerpt.ts';
import type { InvocationProgram } from '@stormglass/contract';
import styles from './ResultPanel.module.css';

export function FailureReport({ failure }: { readonly failure: RunFailure }) {
  const { node, function: name, thrown, file, line, column } = failure;
  const causes = causesText(thrown);
  return (
    <div className={styles['failure']} role="alert" data-testid="problem" data-type={failure.type}>
      <p className={styles['headline']}>{failureHeadline(failure)}</p>
      {causes !== undefined && (
        <p className={styles['causes']} data-testid="causes">
          {causes}
        </p>
      )}
      <p>{placeWords(failure)}</p>
      {failure.type === 'space-full' && <RefusedWrites />}
      {name !== undefined && line !== undefined && (
        <SourceLines name={name} file={file} line={line} column={column} />
      )}
      {thrown?.stack !== undefined && (
        <details className={styles['stack']}>
          <summary>Stack</summary>
          <pre>{stripAnsi(thrown.stack)}</pre>
        </details>
      )}
      {node !== undefined && (
        <Button size="small" onPress={() => openPanel(node, 'code')}>
          <span className="ellipsis">Open the code of {topNodeOf(node)}</span>
        </Button>
      )}
    </div>
  );
}

/** Explains why a space that shows free room is called full. */
function RefusedWrites() {
  const limit = useRun((run) => run.outcome?.error?.['limit']);
  if (limit !== 'keys' && limit !== 'bytes') return null;
  return (
    <>
      <p>
        This run's writes did not fit, so none was stored, except any that it had flushed before.
      </p>
      <Link href="/keys">Open the keys</Link>
    </>
  );
}

/** The position of a thrown error, or the problem's detail for any other failure. */
function placeWords({
  detail,
  node,
  function: name,
  thrown,
  file,
  line,
  column,
}: RunFailure): string {
  if (thrown === undefined) return detail;
  const parts = [
    node === undefined ? 'Thrown' : `Thrown by ${node}`,
    ...(line === undefined ? [] : [`at line ${line}`]),
    ...(file === undefined ? [] : [`in ${file}`]),
    ...(line === undefined || name === undefined || name === node ? [] : [`of ${name}`]),
    ...(column === undefined ? [] : [`(column ${column})`]),
  ];
  return parts.join(' ');
}

interface SourceLinesProps {
  readonly name: string;
  readonly file: string | undefined;
  /** 1-based. */
  readonly line: number;
  readonly column: number | undefined;
}

/** The lines around the failure, from the version of the source that ran. */
function SourceLines({ name, file, line, column }: SourceLinesProps) {
  const backend = useBackend();
  const invocation = useRun((run) => run.invocation);
  const program = useRequest<InvocationProgram | null>(['program', invocation], async () =>
    invocation === undefined
      ? ({ ok: true, value: null } as const)
      : getProgram(backend, invocation),
  ).value;
  const detail = program?.functions.find((ran) => ran.name === name);
  const text = file === undefined ? detail?.source : detail?.files?.[file];
  const lines = text === undefined ? [] : sourceExcerpt(text, line, column);
  if (lines.length === 0) return null;
  return (
    <pre className={styles['source']} data-testid="failing-line" data-line={line} tabIndex={0}>
      {lines.map(({ number, before, culprit, after }) => (
        <span key={number} className={styles['line']} data-failing={number === line || undefined}>
          <span className={styles['gutter']}>
            {number === line ? '▸' : ' '} {number}
          </span>
          <span className={styles['code']}>
            {before}
            {culprit !== undefined && <mark>{culprit}</mark>}
            {after}
          </span>
        </span>
      ))}
    </pre>
  );
}
