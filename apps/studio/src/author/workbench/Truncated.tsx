/** Stands for an input of which a run has kept only the beginning, and offers a way to the whole value. */
import { invokeDag } from '@stormglass/client';
import { type InvocationStatus, PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { argumentsByNode } from '../../base/run/again/fill-form.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { isRepeatable } from './node-inputs.ts';
import { invocationOf } from './run-alone.ts';
import styles from './Workbench.module.css';

interface TruncatedProps {
  readonly beginning: string;
  readonly run: InvocationStatus;
  /** Gets the dry run that has repeated `run`, and kept its values. */
  readonly onRepeated: (invocation: InvocationId) => void;
}

export function Truncated({ beginning, run, onRepeated }: TruncatedProps) {
  const backend = useBackend();
  const [isRunning, setRunning] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  const { invocation, dag, arguments: given, consistency } = run;
  async function repeat(name: string, args: Readonly<Record<string, unknown>>) {
    setRunning(true);
    const body = {
      arguments: argumentsByNode(args),
      consistency,
      keepResults: true,
      hold: { invocation },
    };
    const started = invocationOf(await invokeDag(backend, name, body, { dryRun: 'hold' }));
    setRunning(false);
    if (started.ok) onRepeated(started.value);
    else setRefusal(started.problem.detail);
  }
  const wasKept = beginning.length > PREVIEW_LENGTH_MAX;
  return (
    <div className={styles['truncated']}>
      <details>
        <summary>
          <strong>Truncated.</strong> The run kept only the beginning of this value.
        </summary>
        <pre>{beginning.slice(0, PREVIEW_LENGTH_MAX)}…</pre>
      </details>
      {dag !== undefined && given !== undefined && !wasKept && isRepeatable(run) && (
        <>
          <Button size="small" isPending={isRunning} onPress={() => void repeat(dag, given)}>
            Get the whole value
          </Button>
          <p>
            Repeats the run as a dry run: it writes no key, and its requests get the recorded
            answers.
          </p>
        </>
      )}
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
    </div>
  );
}
