/** A node's open wait in one row of its box: its answers, and the time that is left. */
import type { OpenWait } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { countText } from '../../text/format-amount.ts';
import { Button } from '../../ui/Button.tsx';
import { TimeLeft } from './TimeLeft.tsx';
import { WaitAnswers } from './WaitAnswers.tsx';
import styles from './Waits.module.css';

interface NodeWaitsProps {
  readonly invocation: InvocationId;
  readonly node: string;
  readonly waits: readonly OpenWait[];
  /** Shows the whole form, for several waits or a typed result. */
  readonly onOpen: () => void;
}

export function NodeWaits({ invocation, node, waits, onOpen }: NodeWaitsProps) {
  const [first] = waits.toSorted((a, b) => Date.parse(a.until) - Date.parse(b.until));
  if (first === undefined) return null;
  const opener = (
    <Button size="small" onPress={onOpen}>
      {waits.length > 1 ? countText(waits.length, 'wait') : 'Answer…'}
    </Button>
  );
  return (
    <div className={`${styles['onNode'] ?? ''} nodrag`} data-testid={`node-${node}-waits`}>
      {waits.length > 1 ? (
        opener
      ) : (
        <WaitAnswers
          key={`${invocation} ${first.node}`}
          invocation={invocation}
          wait={first}
          isCompact
          otherwise={opener}
        />
      )}
      <TimeLeft wait={first} />
    </div>
  );
}
