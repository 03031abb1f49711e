/** The facts outside a document that its problems depend on. */
import type { DagDetail, TriggerDetail } from '@stormglass/contract';
import type { CardFinding } from '../drawing/finding.ts';
import type { Sketch } from '../drawing/sketch.ts';
import type { Rollbacks } from '../triggers/rollbacks.ts';

export interface OutsideContext {
  /** The DAG's triggers, with the draft's changes. */
  readonly triggers: readonly Pick<TriggerDetail, 'http' | 'schedule'>[];
  /** The published DAGs. They are loaded only for a drawing with *Resume a run*. */
  readonly dags: readonly DagDetail[];
}

export interface ProblemContext extends Rollbacks {
  /** The checks of `outside-warnings.ts`. Absent until they have loaded, which only blocks cause. */
  readonly checkOutside?: ((sketch: Sketch) => readonly CardFinding[]) | undefined;
}
