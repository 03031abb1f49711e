/** Retries a run, and asks where each node went that has committed or sent and is gone. */
import type { InvocationStatus } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { useBackend } from '../../backend/backend.ts';
import { Field } from '../../ui/Field.tsx';
import { startRerun } from './start-rerun.ts';
import styles from './RunAgain.module.css';

export function useRetry(run: InvocationStatus) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  // An empty id is no answer, so that a second press alone repeats no call.
  const [newIds, setNewIds] = useState<ReadonlyMap<NodeId, string | null>>(new Map());
  const answer = (node: NodeId, id: string | null) => setNewIds(new Map(newIds).set(node, id));
  const answered = [...newIds].filter(([, id]) => id !== '');
  const renamed = answered.length === 0 ? undefined : Object.fromEntries(answered);
  function onGone(node: NodeId): string {
    answer(node, '');
    return (
      `The node ${node} committed or sent a request, but no longer exists. A new node would ` +
      'make its call again. Enter its new id, and retry.'
    );
  }
  const options = { dryRun: run.isDryRun === true, renamed, onGone };
  return {
    start: () => startRerun(backend, run, options, navigate),
    startSuperseded: () => startRerun(backend, run, { ...options, isConfirmed: true }, navigate),
    startAndSend: () => startRerun(backend, run, { ...options, onMismatch: 'send' }, navigate),
    questions: Array.from(newIds, ([node, id]) => (
      <div key={node} className={styles['stack']}>
        <Field
          label={`New id of ${node}`}
          isMono
          hint="It keeps its result and its idempotency keys."
          isDisabled={id === null}
          value={id ?? ''}
          onChange={(text) => answer(node, text.trim())}
        />
        <label className={styles['choice']}>
          <input
            type="checkbox"
            checked={id === null}
            onChange={({ target }) => answer(node, target.checked ? null : '')}
          />
          {node} was deleted, and the new call is meant
        </label>
      </div>
    )),
  };
}
