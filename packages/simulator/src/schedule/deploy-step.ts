/**
 * The step whose DAG is deployed again while its runs wait. They are moved, resumed, put on hold and retried,
 * and a failure trigger counts their failures.
 */
import type { ConsistencyLevel, Dag, Key } from '@stormglass/core';

export interface DeployedRun {
  readonly workMs: number;
  /** From the acceptance of the first runs to its own. Absent for those first runs. */
  readonly startsAfterMs?: number | undefined;
  /** From its acceptance to its resume, which names the wait's first path. */
  readonly resumesAfterMs: number;
  /** Its last node throws, and its retry succeeds. */
  readonly fails: boolean;
}

export interface DeployStep {
  readonly do: 'deploy';
  /** Unique in the scenario, and the name of its DAG and its trigger. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  readonly timeoutMs: number;
  /** From the acceptance of the first runs to the deploy, which the moves follow. */
  readonly deploysAfterMs: number;
  /** The second version has other ids for the first node and the wait. */
  readonly isRenamed: boolean;
  readonly hold?: { readonly afterMs: number; readonly forMs: number } | undefined;
  readonly runs: readonly DeployedRun[];
}

export const DEPLOY_FUNCTIONS = { part: 'doPart', alert: 'countFailures' } as const;

/** `first`, `last` and `told` are counters, and `seen` has a {@link SeenByLast}. */
export const deployKeyOf = (name: string, part: 'first' | 'last' | 'seen' | 'told'): Key =>
  `~/${name}/${part}`;

export interface SeenByLast {
  readonly version: number;
  /** The value of the resume, or `null` after a timeout. */
  readonly answer: unknown;
}

export function deployedDagOf(
  { name, isRenamed, timeoutMs }: DeployStep,
  version: 1 | 2,
): Pick<Dag, 'name' | 'nodes' | 'edges'> {
  const [first, wait] = isRenamed && version === 2 ? ['begin', 'approve'] : ['take', 'review'];
  return {
    name,
    nodes: [
      { id: first, function: DEPLOY_FUNCTIONS.part },
      { id: wait, wait: { timeoutMs } },
      { id: 'ship', function: DEPLOY_FUNCTIONS.part, arguments: { version } },
    ],
    edges: [
      { from: first, to: wait },
      { from: wait, to: 'ship', parameter: 'answer' },
    ],
  };
}
