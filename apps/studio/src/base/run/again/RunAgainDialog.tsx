/** Shows a run's input and what it would repeat, and starts a new run with it. Loaded lazily. */
import { getInvocation, startDag, startFunction } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { listedRunAddress, subjectOf, workbenchAddress } from '../../address/addresses.ts';
import { useBackend } from '../../backend/backend.ts';
import { useRequest } from '../../backend/queries.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogWindow } from '../../ui/DialogWindow.tsx';
import { Notice } from '../../ui/Notice.tsx';
import { argumentsByNode, fillForm, keptArguments, reusableArguments } from './fill-form.ts';
import { documentStore } from '../../document/document-store.ts';
import { offeredCommands } from '../../ui/commands.ts';
import { Repeats } from './Repeats.tsx';
import { runTitleOf } from '../../text/run-label.ts';
import styles from './RunAgain.module.css';

interface RunAgainDialogProps {
  readonly invocation: InvocationId;
  readonly onClose: () => void;
}

export function RunAgainDialog({ invocation, onClose }: RunAgainDialogProps) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  // A list leaves out long inputs.
  const { value: run, problem } = useRequest(['run again', invocation], () =>
    getInvocation(backend, invocation),
  );
  const [refusal, setRefusal] = useState<string>();
  const [isStarting, setStarting] = useState(false);
  const given = run && keptArguments(run);
  const isWhole = !run || JSON.stringify(reusableArguments(run)) === JSON.stringify(given);
  // In the editor of the run's DAG the new run brings the draft.
  const pressRun = run?.dag === documentStore.getState().name && offeredCommands().get('run');

  async function start(of: InvocationStatus, args: Readonly<Record<string, unknown>>) {
    const { kind, name } = subjectOf(of);
    if (pressRun && fillForm(of)) {
      onClose();
      pressRun();
      return;
    }
    const options = { consistency: of.consistency, keepResults: true };
    setStarting(true);
    const response = await (kind === 'dag'
      ? startDag(backend, name, { ...options, arguments: argumentsByNode(args) })
      : startFunction(backend, name, { ...options, arguments: args }));
    setStarting(false);
    if (!response.ok) {
      setRefusal(response.problem.detail);
      return;
    }
    onClose();
    navigate(listedRunAddress({ ...of, invocation: response.value.invocation }));
  }

  function edit(of: InvocationStatus) {
    fillForm(of);
    onClose();
    navigate(workbenchAddress(of));
  }

  const failure = refusal ?? problem?.detail;
  return (
    <DialogWindow
      title="Again, with this input"
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button slot="close">Cancel</Button>
          {run !== undefined && given !== undefined && (
            <>
              <Button {...(!isWhole && { variant: 'primary' })} onPress={() => edit(run)}>
                Edit first
              </Button>
              {isWhole && (
                <Button variant="primary" isPending={isStarting} onPress={() => start(run, given)}>
                  Start run
                </Button>
              )}
            </>
          )}
        </>
      }
    >
      <div className={styles['stack']}>
        {run !== undefined && given !== undefined && (
          <>
            <p>
              Runs <strong>{subjectOf(run).name}</strong> with the input of{' '}
              <strong>{runTitleOf(run)}</strong>,{' '}
              {pressRun ? 'as it is in the editor' : 'as it is published now'}, and{' '}
              <strong>writes real keys</strong>. To try a draft or change the inputs, edit first.
            </p>
            <Repeats run={run} />
            <pre tabIndex={0} role="group" aria-label="Inputs">
              {JSON.stringify(given, undefined, 2)}
            </pre>
          </>
        )}
        {run !== undefined && given === undefined && (
          <Notice tone="warning">The history did not keep the inputs of this run.</Notice>
        )}
        {given !== undefined && !isWhole && (
          <Notice tone="warning">
            A part of this input cannot be sent again, because the history has masked it, or because
            it would read a key. Edit first, and fill it in.
          </Notice>
        )}
        {failure !== undefined && <Notice tone="danger">{failure}</Notice>}
      </div>
    </DialogWindow>
  );
}
