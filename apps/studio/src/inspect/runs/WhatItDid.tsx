/** The cell of a list that says what a run did, where it failed, or what it waits for. */
import { getProgram } from '@stormglass/client';
import { topNodeOf } from '@stormglass/core';
import type { InvocationStatus } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useSnapshot } from '../../base/backend/queries.ts';
import { hasBlockName } from '../../base/document/block-functions.ts';
import { Sentence } from '../../base/blocks/Sentence.tsx';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { Clauses } from '../../base/run/result/Clauses.tsx';
import { type RunFailure, runFailureOf } from '../../base/text/run-failure.ts';
import { outputText } from '../../base/text/run-texts.ts';
import { clausesOf, clausesText, shortfallOf } from '../../base/text/summary-words.ts';
import { capital } from '../../base/text/phrases.ts';
import { promptOf, waitingText } from '../../base/text/wait-texts.ts';
import page from '../../base/page/Page.module.css';
import styles from './Runs.module.css';

interface Props {
  readonly run: InvocationStatus;
}

const Cell = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <td title={title}>
    <span className={styles['lines']}>{children}</span>
  </td>
);

const failureClassOf = ({ retriedBy, supersededBy, dismissed }: InvocationStatus) =>
  (retriedBy ?? supersededBy) !== undefined || dismissed === true
    ? page['quiet']
    : styles['failure'];

/** All runs of one version share the request for its program. */
function FailedBlock({ run, failure }: Props & { readonly failure: RunFailure }) {
  const backend = useBackend();
  const { invocation, dag: name, dagVersion, functionVersions, isDraft, deleted } = run;
  const version =
    isDraft === true || deleted === true ? invocation : [name, dagVersion, functionVersions];
  const { dag, functions } =
    useSnapshot(['program of', version], () => getProgram(backend, invocation)).value ?? {};
  const node = dag?.nodes.find(({ id }) => id === topNodeOf(failure.node ?? ''));
  const sentence = dag && node && sentenceOf(node, { ...dag, functions });
  const text = (sentence && failure.thrown?.message) ?? outputText(run);
  return (
    <Cell title={text}>
      {sentence && <Sentence parts={sentence.brief} />}{' '}
      <span className={failureClassOf(run)}>{text}</span>
    </Cell>
  );
}

function waitingOf({ onHold, heldBy, waits }: InvocationStatus): string | undefined {
  if (onHold === true) return 'on hold';
  if (heldBy !== undefined) return 'waits for a limit';
  const [only, second] = waits ?? [];
  return (only && !second && promptOf(only)) || (waits && waitingText(waits));
}

export function WhatItDid({ run }: Props) {
  const [waiting, output] = [waitingOf(run), outputText(run)];
  if (waiting !== undefined)
    return (
      <Cell title={waiting}>
        <span className={page['quiet']}>{waiting}</span>
      </Cell>
    );
  const failure = runFailureOf(undefined, run, new Map());
  if (failure?.function !== undefined && hasBlockName(failure.function))
    return <FailedBlock run={run} failure={failure} />;
  if (run.error !== undefined)
    return (
      <Cell title={output}>
        <span className={failureClassOf(run)}>{output}</span>
      </Cell>
    );
  const clauses = run.summary === undefined ? [] : clausesOf(run.summary);
  const hasCode = Object.keys(run.functionVersions ?? {}).some((name) => !hasBlockName(name));
  const showsReturn = output !== '' && (clauses.length === 0 || hasCode);
  const returned = showsReturn ? [{ verb: 'returned', object: output, isCode: true }] : [];
  const shortfall = shortfallOf(run.summary);
  const lead = shortfall === undefined ? '' : `${capital(shortfall)}. `;
  return (
    <Cell title={lead + clausesText([...clauses, ...returned])}>
      {lead !== '' && <span className={styles['failure']}>{lead}</span>}
      <Clauses clauses={[...clauses, ...returned]} />
    </Cell>
  );
}
