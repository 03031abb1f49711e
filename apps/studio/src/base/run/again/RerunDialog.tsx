/** Says what a new run from one node repeats, and starts it. Loaded lazily. */
import { getProgram } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { type NodeId, withAllBehind } from '@stormglass/core';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { useBackend } from '../../backend/backend.ts';
import { useRequest } from '../../backend/queries.ts';
import { ActionDialog } from '../../ui/ActionDialog.tsx';
import { Select } from '../../ui/Select.tsx';
import { Repeats } from './Repeats.tsx';
import { codeWords, startRerun } from './start-rerun.ts';
import { runTitleOf } from '../../text/run-label.ts';
import styles from './RunAgain.module.css';

interface RerunDialogProps {
  readonly run: InvocationStatus;
  /** The node that is chosen at first. */
  readonly from: NodeId;
  readonly onClose: () => void;
}

export function RerunDialog({ run, from: first, onClose }: RerunDialogProps) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const [from, setFrom] = useState(first);
  const [dryRun, setDryRun] = useState(true);
  const { invocation } = run;
  const dag = useRequest(['program', invocation], () => getProgram(backend, invocation)).value?.dag;
  const ids = new Set([...(dag?.nodes.map(({ id }) => id) ?? []), first]);
  return (
    <ActionDialog
      title={`Again from ${from}`}
      action={dryRun ? 'Start dry run' : 'Start run'}
      perform={() => startRerun(backend, run, { from, dryRun }, navigate)}
      onClose={onClose}
    >
      <Select
        label="From the node"
        choices={Array.from(ids, (id) => ({ id, label: id }))}
        value={from}
        onChange={setFrom}
      />
      <p>
        A new run of <strong>{run.dag}</strong> with the input of <strong>{runTitleOf(run)}</strong>
        , {codeWords(run)}, calls <strong>{from}</strong> and the nodes after it. The other nodes
        keep their earlier results, and write nothing.
        {run.status === 'failed' && ' Only Retry repeats the writes that the failure dropped.'}
      </p>
      <label className={styles['choice']}>
        <input type="checkbox" checked={dryRun} onChange={() => setDryRun(!dryRun)} />
        Dry run: it writes no key, and waits time out immediately
      </label>
      {dryRun ? (
        <p data-testid="repeats">
          No request that could have an effect is sent. Such a request gets its mock or the response
          that this run got, or else stops the dry run.
        </p>
      ) : (
        <Repeats run={run} nodes={dag && withAllBehind([from], dag)} />
      )}
    </ActionDialog>
  );
}
