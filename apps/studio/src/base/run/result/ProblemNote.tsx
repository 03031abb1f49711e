/**
 * A problem document as a notice, with a button to the node or function that it names.
 */
import type { Problem } from '@stormglass/contract';
import { Button } from '../../ui/Button.tsx';
import { Notice } from '../../ui/Notice.tsx';
import { selectFunction, selectNode } from '../../document/selection-store.ts';
import styles from './ProblemNote.module.css';

interface ProblemNoteProps {
  readonly problem: Problem;
  readonly onDismiss?: (() => void) | undefined;
}

export function ProblemNote({ problem, onDismiss }: ProblemNoteProps) {
  return (
    <Notice
      tone="danger"
      data-testid="problem"
      actions={
        <>
          <WayThere problem={problem} />
          {onDismiss !== undefined && (
            <Button size="small" variant="plain" onPress={onDismiss}>
              Dismiss
            </Button>
          )}
        </>
      }
    >
      <strong>{problem.title}.</strong> {problem.detail}
      <span className={styles['place']}>{placeText(problem)}</span>
    </Notice>
  );
}

function WayThere({ problem }: { readonly problem: Problem }) {
  const { node, function: name } = problem;
  if (typeof node === 'string') {
    return (
      <Button
        size="small"
        onPress={() => {
          selectNode(node);
        }}
      >
        Show {node}
      </Button>
    );
  }
  if (typeof name === 'string') {
    return (
      <Button
        size="small"
        onPress={() => {
          selectFunction(name);
        }}
      >
        Open {name}
      </Button>
    );
  }
  return null;
}

/** Such as ` (line 3, column 7)`. */
function placeText({ line, column }: Problem): string {
  if (typeof line !== 'number') return '';
  return typeof column === 'number' ? ` (line ${line}, column ${column})` : ` (line ${line})`;
}
