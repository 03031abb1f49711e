/** The conditions of the edges into a node. They sit on its border, because wires can be very short. */
import type { DagEdge } from '@stormglass/core';
import { outputKindOf, shortExpression } from '../../../base/text/conditions.ts';
import styles from './StepGraph.module.css';

export function Conditions({ inputs }: { readonly inputs: readonly DagEdge[] }) {
  const byCondition = Map.groupBy(inputs, ({ when }) => when);
  return (
    <span className={styles['conditions']}>
      {Array.from(
        byCondition,
        ([when, edges]) =>
          when !== undefined && (
            <code
              key={when}
              className="ellipsis"
              data-kind={outputKindOf({ when })}
              title={`From ${edges.map(({ from }) => from).join(', ')}: ${shortExpression(when)}`}
            >
              {shortExpression(when)}
            </code>
          ),
      )}
    </span>
  );
}
