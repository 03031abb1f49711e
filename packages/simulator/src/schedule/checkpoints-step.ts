/**
 * The step whose run has a checkpoint behind each node, and whose nodes mostly write nothing. Each node adds
 * the time of its call to a trail, so a node that has run again shows in all that follows.
 */
import type { ConsistencyLevel, Dag, Key } from '@stormglass/core';

export interface CheckpointsStep {
  readonly do: 'checkpoints';
  /** Unique in the scenario, and the name of its DAG and its run. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  /** With `flush` the starter continues for a while, so after a crash it makes the note again. */
  readonly startedBy: 'request' | 'request with key' | 'function' | 'flush' | 'schedule';
  readonly nodes: readonly {
    /** It puts its time into a key, unless that has a value. Other nodes only read their key. */
    readonly writes: boolean;
    readonly workMs: number;
    /** The timeout of the wait behind it, whose question is the trail. */
    readonly waitMs: number;
  }[];
  readonly hold?: { readonly afterMs: number; readonly forMs: number } | undefined;
  readonly cancelsAfterMs?: number | undefined;
}

export const CHECKPOINT_FUNCTIONS = {
  node: 'extendTrail',
  end: 'endTrail',
  start: 'startTrail',
} as const;

export interface Trail {
  readonly name: string;
  readonly timesUs: readonly number[];
}

/** A number is the index of a node. The last node adds 1 to `ends`, and puts its {@link Trail} into `trail`. */
export const checkpointKeyOf = (name: string, part: number | 'ends' | 'trail'): Key =>
  `~/${name}/${part}`;

/** The first argument of a node, under which the history has its calls. */
export const nodeCallOf = (name: string, index: number): string => `${name}/${index}`;

export const FIRST_NODE = 'n0';

export const checkpointsDagOf = ({
  name,
  nodes,
}: CheckpointsStep): Pick<Dag, 'name' | 'nodes' | 'edges' | 'runName'> => ({
  name,
  runName: `${FIRST_NODE}.trail.name`,
  nodes: [
    ...nodes.flatMap(({ writes, workMs, waitMs }, at) => [
      {
        id: `n${at}`,
        function: CHECKPOINT_FUNCTIONS.node,
        arguments: { call: nodeCallOf(name, at), writes, workMs },
      },
      { id: `w${at}`, wait: { timeoutMs: waitMs } },
    ]),
    { id: `n${nodes.length}`, function: CHECKPOINT_FUNCTIONS.end },
  ],
  edges: nodes.flatMap((_, at) => [
    { from: `n${at}`, to: `w${at}`, parameter: 'question' },
    { from: `w${at}`, to: `n${at + 1}` },
    { from: `n${at}`, to: `n${at + 1}`, parameter: 'trail' },
  ]),
});
