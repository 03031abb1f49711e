/** Says what a rerun repeats, and starts it. Loaded lazily. */
import { startDag } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import type { DagName, NodeId } from '@stormglass/core';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { runAddress } from '../../address/addresses.ts';
import { useBackend } from '../../backend/backend.ts';
import { ActionDialog } from '../../ui/ActionDialog.tsx';
import { preparerOf } from '../form/editor-draft.ts';
import { rememberOwnRun } from '../form/own-run.ts';
import styles from './RunAgain.module.css';

interface RerunDialogProps {
  readonly run: InvocationStatus;
  readonly dag: DagName;
  /** Without it, the segment that failed is repeated. */
  readonly from: NodeId | undefined;
  readonly onClose: () => void;
}

export function RerunDialog({ run, dag, from, onClose }: RerunDialogProps) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const [dryRun, setDryRun] = useState(from !== undefined || run.isDryRun === true);
  const prepare = preparerOf(dag);

  async function start() {
    const prepared = prepare === undefined ? { name: dag, draft: undefined } : await prepare();
    if (prepared === undefined) return 'The draft has a problem, which the editor shows.';
    const { name, draft } = prepared;
    const rerun = { invocation: run.invocation, from: from === undefined ? undefined : [from] };
    const body = { rerun, draft, consistency: run.consistency, keepResults: true };
    const response = await startDag(backend, name, body, { dryRun });
    if (!response.ok) return response.problem.detail;
    rememberOwnRun(response.value.invocation);
    navigate(runAddress(name, response.value.invocation));
    return undefined;
  }

  const code = prepare === undefined ? 'as it is published now' : 'as it is in the editor';
  return (
    <ActionDialog
      title={from === undefined ? 'Retry run' : `Rerun from ${from}`}
      action={dryRun ? 'Start dry run' : 'Start run'}
      perform={start}
      onClose={onClose}
    >
      {from === undefined ? (
        <p>
          A new run of <strong>{dag}</strong>, {code}, repeats all that the failed run has not
          committed, with its writes, and goes on.
        </p>
      ) : (
        <p>
          A new run of <strong>{dag}</strong>, {code}, calls <strong>{from}</strong> and the nodes
          behind it. The others keep their results of then, and write nothing.
          {run.status === 'failed' &&
            ' Only “Retry run” repeats the writes that the failure dropped.'}
        </p>
      )}
      <label className={styles['choice']}>
        <input type="checkbox" checked={dryRun} onChange={() => setDryRun(!dryRun)} />
        Dry run: no key is written and waits time out at once, but fetch does send
      </label>
    </ActionDialog>
  );
}
