/** The open waits of the shown run, each with its question and a form to resume it. */
import type { NodeId } from '@stormglass/core';
import { useState } from 'react';
import { useRun } from '../../backend/run-store.ts';
import { promptOf } from '../../text/wait-texts.ts';
import { Button } from '../../ui/Button.tsx';
import { openWaitsOf } from './open-waits.ts';
import { TimeLeft } from './TimeLeft.tsx';
import { WaitAnswers } from './WaitAnswers.tsx';
import styles from './Waits.module.css';

const PAGE = 10;
/** A short question takes few lines, so that its form stays in view. */
const UNINDENTED_LENGTH_MAX = 120;

function questionText(question: unknown): string {
  const indented = JSON.stringify(question, undefined, 2);
  if (JSON.stringify(question).length > UNINDENTED_LENGTH_MAX) return indented;
  // The spaces let a line break between values, and not within a number.
  return indented.replaceAll(/\n */g, ' ');
}

/** @param node leaves out the waits of all other nodes */
export function OpenWaits({ node }: { readonly node?: NodeId }) {
  const run = useRun((state) => state);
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
          <WaitAnswers invocation={outcome.invocation} wait={wait} />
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
