/** The differences between the graph and code that a run used and their current versions. */
import { getDag, getFunction } from '@stormglass/client';
import type { DagDetail, InvocationProgram } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { Link } from 'wouter';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { FunctionDiff, describeChanges } from '../../author/versions/Diffs.tsx';
import { GraphDiff } from '../../author/versions/GraphDiff.tsx';
import { TextDiff } from '../../base/diff/TextDiff.tsx';
import { dagChangesOf } from '../../base/diff/dag-changes.ts';
import { versionsAddress } from '../../base/address/addresses.ts';
import { functionBehind, type PastRun } from '../../base/backend/past-run.ts';
import { BlockChanges } from '../../base/diff/BlockChanges.tsx';
import page from '../../base/page/Page.module.css';

interface HeadingProps {
  readonly kind: 'dag' | 'function';
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

function Heading({ kind, name, from, to }: HeadingProps) {
  return (
    <div className={page['line']}>
      <h3 className={page['heading']}>
        {kind === 'dag' ? 'DAG' : 'Function'} {name}
      </h3>
      <span className={page['grow']}>
        {from === to ? `still version ${to}` : `version ${from} → ${to}`}
      </span>
      <Link href={versionsAddress(kind, name, { from, to })}>All versions</Link>
    </div>
  );
}

function OfDag({
  name,
  ran,
  edited,
}: {
  readonly name: DagName;
  readonly ran: DagDetail;
  readonly edited: readonly string[];
}) {
  const backend = useBackend();
  const { value: today, problem } = useRequest(['dag', name], () => getDag(backend, name));
  if (today === undefined) return <RetryNotice problem={problem} />;
  const { blocks, texts } = describeChanges({ before: ran, after: today });
  const { before, after } = texts;
  return (
    <>
      <Heading kind="dag" name={name} from={ran.version} to={today.version} />
      <BlockChanges changes={blocks} />
      <GraphDiff changes={dagChangesOf(ran, today, edited)} />
      {before !== after && (
        <details open={edited.length === 0}>
          <summary>The graph’s changes as text</summary>
          <TextDiff before={before} after={after} />
        </details>
      )}
    </>
  );
}

function OfFunction({
  name,
  ran,
}: {
  readonly name: string;
  readonly ran: InvocationProgram['functions'][number];
}) {
  const backend = useBackend();
  const { value: today, problem } = useRequest(['function', name], () =>
    getFunction(backend, name),
  );
  if (today === undefined) return <RetryNotice problem={problem} />;
  return (
    <>
      <Heading kind="function" name={name} from={ran.version} to={today.version} />
      <FunctionDiff before={ran} after={today} />
    </>
  );
}

export function RunChanges({ run: { record, program } }: { readonly run: PastRun }) {
  const edited = program.functions.filter(
    (ran) => ran.version > 0 && (ran.current === undefined || functionBehind(ran) > 0),
  );
  return (
    <div className={page['stack']}>
      {program.dag !== undefined &&
        program.dag.version > 0 &&
        record.dag !== undefined &&
        record.deleted !== true && (
          <OfDag name={record.dag} ran={program.dag} edited={edited.map(({ name }) => name)} />
        )}
      {edited.map((ran) =>
        ran.current === undefined ? (
          <p key={ran.name}>Function {ran.name} has been deleted.</p>
        ) : (
          <OfFunction key={ran.name} name={ran.current.name} ran={ran} />
        ),
      )}
    </div>
  );
}
