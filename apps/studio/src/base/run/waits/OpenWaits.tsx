/** The open waits of the shown run, each with its question and a form to resume it. */
import { resumeInvocation } from '@stormglass/client';
import type { OpenWait } from '@stormglass/contract';
import type { InvocationId, NodeId } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../backend/backend.ts';
import { runStoreOf, useRun } from '../../backend/run-store.ts';
import { useMayChange } from '../../backend/use-rights.ts';
import { isPause, promptOf } from '../../text/wait-texts.ts';
import { Button } from '../../ui/Button.tsx';
import { Field } from '../../ui/Field.tsx';
import { openWaitsOf } from './open-waits.ts';
import { TimeLeft } from './TimeLeft.tsx';
import styles from './Waits.module.css';

const PAGE = 10;
/** A short question takes few lines, so that its form stays in view. */
const UNINDENTED_LENGTH_MAX = 120;

function questionText(question: unknown): string {
  const indented = JSON.stringify(question, undefined, 2);
  if (JSON.stringify(question).length > UNINDENTED_LENGTH_MAX) return indented;
  // The blanks let a line break between values, and not within a number.
  return indented.replaceAll(/\n */g, ' ');
}

/** @param node leaves out the waits of all other nodes */
export function OpenWaits({ node }: { readonly node?: NodeId }) {
  const run = useRun((state) => state);
  const mayChange = useMayChange();
  const [shown, setShown] = useState(PAGE);
  const waits = openWaitsOf(run, node);
  const { outcome } = run;
  if (outcome?.waits === undefined) return null;
  if (outcome.waits.length === 0)
    return <p className={styles['quiet']}>It was started for a later time, and has not begun.</p>;
  return (
    <div className={styles['waits']}>
      {waits.slice(0, shown).map((wait) => (
        <div
          key={`${outcome.invocation} ${wait.node}`}
          role="group"
          aria-label={`The wait ${wait.node}`}
          className={styles['wait']}
        >
          <p className={styles['head']}>
            <code>{wait.node}</code> <TimeLeft wait={wait} />
          </p>
          {promptOf(wait) !== undefined && <p className={styles['prompt']}>{promptOf(wait)}</p>}
          {wait.question !== undefined && (
            <pre tabIndex={0} className={styles['question']}>
              {questionText(wait.question)}
            </pre>
          )}
          {mayChange && <ResumeForm invocation={outcome.invocation} wait={wait} />}
        </div>
      ))}
      {waits.length > shown && (
        <Button onPress={() => setShown(shown + PAGE)}>
          Show more of the {waits.length.toLocaleString('en')} waits
        </Button>
      )}
    </div>
  );
}

function ResumeForm({
  invocation,
  wait,
}: {
  readonly invocation: InvocationId;
  readonly wait: OpenWait;
}) {
  const backend = useBackend();
  const [text, setText] = useState('');
  const [refusal, setRefusal] = useState<string>();
  const [isSending, setSending] = useState(false);
  const resume = async () => {
    if (isSending) return;
    let value: unknown;
    try {
      value = text.trim() === '' ? null : JSON.parse(text);
    } catch {
      setRefusal('This is not JSON. A text needs quotes, as in "yes".');
      return;
    }
    setSending(true);
    const response = await resumeInvocation(backend, invocation, wait.node, value);
    setRefusal(response.ok ? undefined : response.problem.detail);
    if (response.ok) await runStoreOf(backend).reload();
    setSending(false);
  };
  return (
    <>
      <div className={styles['form']}>
        {!isPause(wait) && (
          <Field
            label="Its result, as JSON"
            placeholder="null"
            isMono
            rows={1}
            value={text}
            onChange={setText}
          />
        )}
        <Button variant="primary" onPress={() => void resume()}>
          Resume
        </Button>
      </div>
      {refusal !== undefined && (
        <p role="alert" className={styles['refusal']}>
          {refusal}
        </p>
      )}
    </>
  );
}
