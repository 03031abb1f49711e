/**
 * The history of one space's runs. A query sees everything that was added before it.
 */
import type { EventKind, HeldBefore, RunMarks, TraceSummary, RunTotal } from '@stormglass/contract';
import { copyOfText, type InvocationId } from '@stormglass/core';
import type { ClosedRuns } from '../protocol/closed-batches.ts';
import type { Program } from '../protocol/program.ts';
import type { Member } from '../protocol/run-groups.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import type { RunFilter } from './run-filter.ts';

export interface RunPage {
  readonly runs: readonly RunRecord[];
  /** The search has covered all runs from this ordinal upwards; 0 if no older runs remain. */
  readonly reached: number;
}

/** A run without its values, which may be large. */
type RunHead = Pick<RunRecord, 'id' | 'ordinal' | 'status' | 'startedAtMs' | 'durationUs'>;

/** The id of a DAG → its newest run. */
export type LatestRuns = Map<string, RunHead>;

/** Copies the strings, because a slice would keep its whole block in memory. */
export function keepIfLater(latest: LatestRuns, dag: string, run: RunHead): void {
  const { id, ordinal, status, startedAtMs, durationUs } = run;
  if (ordinal < (latest.get(dag)?.ordinal ?? 0)) return;
  latest.set(copyOfText(dag), {
    id: copyOfText(id),
    ordinal,
    status: copyOfText(status),
    startedAtMs,
    durationUs,
  });
}

/** A trace serialized on the history's thread, so that a long one costs the main thread little. */
export interface TraceText<Text = string> {
  /** JSON text of the array. */
  readonly events: Text;
  /** The kinds of the run's own events. */
  readonly kinds: readonly EventKind[];
  /** When `at` was 0, in milliseconds since 1970. */
  readonly epochMs?: number | undefined;
  readonly before?: readonly HeldBefore[] | undefined;
  readonly othersOmitted?: boolean | undefined;
}

export interface FailedMember extends Member {
  /** The history drops the run when it drops this block. */
  readonly block: number;
}

export interface FailurePage {
  readonly runs: readonly FailedMember[];
  readonly lastBlock: number;
  readonly oldestBlock: number;
  /**
   * The failed runs that are kept only because they are pinned. Set only on the page that reaches the newest
   * block.
   */
  readonly pinned?: readonly Member[];
}

/** Each query rejects with a `StoreRefusal` if the history cannot be read. */
export interface RunQueries {
  /** The ids whose runs are recorded. */
  readonly known: (ids: readonly InvocationId[]) => Promise<readonly InvocationId[]>;
  readonly list: (filter: RunFilter, limit: number) => Promise<RunPage>;
  /** @param others further matching runs to count, which may also be in the history */
  readonly count: (filter: RunFilter, others: readonly InvocationId[]) => Promise<RunTotal>;
  /** The failed runs of the next blocks after this one. */
  readonly failures: (afterBlock: number) => Promise<FailurePage>;
  readonly latest: (dags: readonly string[]) => Promise<LatestRuns>;
  readonly programs: () => Promise<readonly Program[]>;
  readonly marks: (
    runs: readonly Pick<RunRecord, 'id' | 'firstBlock' | 'startedAtMs' | 'consistency'>[],
  ) => Promise<readonly RunMarks[]>;
  readonly summaries: (
    runs: readonly Pick<RunRecord, 'id' | 'firstBlock'>[],
  ) => Promise<readonly (TraceSummary | undefined)[]>;
  readonly pin: (id: InvocationId, isPinned: boolean) => Promise<unknown>;
}

/** The part of the history that is needed to execute runs. */
export interface RunRecorder {
  readonly isRecording: boolean;
  /** The last block could not be written. */
  readonly isFailing: boolean;
  readonly lastOrdinal: number;
  /** @returns the run's first block; for a synchronous run in a cluster, the first block of its period */
  readonly addStart: (id: InvocationId, ordinal: number) => number;
  /** Notes what `addStart` has returned on an earlier controller, for a synchronous run of a cluster. */
  readonly addEarlierStart: (id: InvocationId, firstBlock: number) => void;
  /** Call before a run with this ordinal is added, if its start was noted without one. */
  readonly addOrdinal: (ordinal: number) => void;
  readonly addRun: (run: RunRecord) => void;
  /** Compresses and indexes the records of synchronous runs, on the machine that ran them. */
  readonly closeRuns: (runs: readonly RunRecord[]) => ClosedRuns;
  readonly addClosedRuns: (closed: ClosedRuns) => void;
  /** Counts runs whose records another machine has dropped. */
  readonly addLost: (runs: number) => void;
  /** Keeps a request of the run, under its ordinal or its `sendAs`. */
  readonly addRequest: (id: InvocationId, name: string, text: string) => void;
  /** Keeps the response to a request of the run. */
  readonly addResponse: (id: InvocationId, request: number, text: string) => void;
  /** `undefined` if nothing is recorded. */
  readonly reader: () => Pick<RunQueries, 'known'> | undefined;
}

export interface HistoryPort extends RunRecorder {
  readonly reader: () => RunQueries | undefined;
  readonly find: (id: InvocationId) => Promise<RunRecord | undefined>;
  /** The JSON text of the events comes in pieces. */
  readonly trace: (
    run: Pick<RunRecord, 'id' | 'firstBlock'>,
    withKeys: boolean,
  ) => Promise<TraceText<readonly string[]> | undefined>;
  /** The predicate that `list` applies to records, for use on runs that are not recorded yet. */
  readonly matcherOf: (filter: RunFilter) => (run: RunRecord) => boolean;
}
