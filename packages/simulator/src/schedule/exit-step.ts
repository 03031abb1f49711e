/**
 * The step whose runs let something leave before they end: a parcel at the carrier, or the chunks of an
 * answer. They share a few credits, and meet limits, retries, cancellations and handlers.
 */
import type { ConsistencyLevel, Dag, Key } from '@stormglass/core';

export interface ExitRun {
  /** A parcel is booked by an accepted run, and an answer is streamed to a caller. */
  readonly kind: 'parcel' | 'answer';
  /** It calls `cloud.commit()` once it has taken its credit. */
  readonly commits: boolean;
  /** Its first call throws at its end. */
  readonly throwsOnce: boolean;
  readonly workMs: number;
  /** From the beginning of the step to its request. */
  readonly afterMs: number;
  readonly cancelsAfterMs?: number | undefined;
  /** The caller of an answer hangs up after this time, and the function continues until it hears of that. */
  readonly hangsUpAfterMs?: number | undefined;
}

export interface ExitStep {
  readonly do: 'exits';
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  readonly credits: number;
  readonly concurrent?: number | undefined;
  readonly hasRetry: boolean;
  /** The client retries each accepted run that fails, once. A handler would forbid that, so there is none. */
  readonly retriesRuns?: boolean | undefined;
  readonly runs: readonly ExitRun[];
}

export const EXIT_FUNCTION = 'serveCustomer';
export const EXIT_HANDLER = 'apologise';
export const EXIT_NODE = 'serve';

export const exitNameOf = (step: string, index: number): string => `${step}/${index}`;

/**
 * `credits` lists the runs that have taken one, and `usage` those that have come to their end. `handled` counts
 * the handlers of one run.
 */
export const exitKeyOf = (name: string, part: 'credits' | 'usage' | 'handled'): Key =>
  `~/${name}/${part}`;

export const exitDagOf = ({
  name,
  concurrent,
  hasRetry,
  retriesRuns,
}: ExitStep): Pick<Dag, 'name' | 'nodes' | 'edges' | 'limits' | 'onFailure'> => ({
  name,
  nodes: [
    {
      id: EXIT_NODE,
      function: EXIT_FUNCTION,
      ...(hasRetry && { retry: { maxRetries: 1, delayMs: 10 } }),
    },
  ],
  edges: [],
  onFailure: retriesRuns === true ? undefined : { function: EXIT_HANDLER },
  limits: concurrent === undefined ? undefined : [{ concurrent }],
});
