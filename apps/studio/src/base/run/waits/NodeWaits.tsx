/** A node's open waits inside its box: the one that is due first, and the way to all their forms. */
import type { NodeId } from '@stormglass/core';
import { useRun } from '../../backend/run-store.ts';
import { countText } from '../../text/format-amount.ts';
import { valueWithin } from '../../text/short-value.ts';
import { promptOf } from '../../text/wait-texts.ts';
import { openWaitsOf } from './open-waits.ts';
import { showWaits } from './resume-store.ts';
import { TimeLeft } from './TimeLeft.tsx';
import styles from './Waits.module.css';

const QUESTION_LENGTH_MAX = 200;

export function NodeWaits({ node }: { readonly node: NodeId }) {
  const waits = openWaitsOf(
    useRun((run) => run),
    node,
  );
  const [first] = waits.toSorted((a, b) => Date.parse(a.until) - Date.parse(b.until));
  if (first === undefined) return null;
  const prompt = promptOf(first);
  const question =
    first.question === undefined
      ? undefined
      : valueWithin(JSON.stringify(first.question), QUESTION_LENGTH_MAX);
  return (
    // The keyboard has the same forms in the run's overview.
    <button
      type="button"
      tabIndex={-1}
      className={`${styles['onNode'] ?? ''} nodrag`}
      data-testid={`node-${node}-waits`}
      title="Show the form to resume it"
      onClick={(event) => {
        event.stopPropagation();
        showWaits(node);
      }}
    >
      {first.node !== node && (
        <span className={styles['line']} title={first.node}>
          {waits.length > 1 ? countText(waits.length, 'wait') : first.node}
        </span>
      )}
      {prompt !== undefined && (
        <span className={styles['line']} title={prompt}>
          {prompt}
        </span>
      )}
      {question !== undefined && (
        <code className={styles['line']} title={question}>
          {question}
        </code>
      )}
      <TimeLeft wait={first} />
    </button>
  );
}
