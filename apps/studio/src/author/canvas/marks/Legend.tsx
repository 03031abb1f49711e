/** The two kinds of line, and what each means. */
import { Panel } from '@xyflow/react';
import { arrowAt } from '../edges/wires.ts';
import styles from './Marks.module.css';

export function Legend() {
  return (
    <Panel position="bottom-right" className={styles['legend'] ?? ''} data-testid="legend">
      <svg aria-hidden>
        <path d="M5 6H39" />
        <circle cx={5} cy={6} r={4} />
        <circle cx={39} cy={6} r={4} />
      </svg>
      <p>
        <b>Brings a value.</b> Each port needs one.
      </p>
      <svg aria-hidden data-dashed>
        <path d="M1 6H34" />
        <path d={arrowAt({ x: 39, y: 6 })} />
      </svg>
      <p>
        <b>Says when.</b> Any one lets the node run.
      </p>
    </Panel>
  );
}
