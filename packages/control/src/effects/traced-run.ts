/**
 * A run, with all the data from which its effects are computed.
 */
import type { EventRecord, HeldBefore, InvocationProgram } from '@stormglass/contract';
import { movedPath, type NodeMoves } from '@stormglass/core';
import * as z from 'zod';
import type { RunRecord } from '../protocol/run-record.ts';

export interface TracedRun {
  readonly run: RunRecord;
  readonly program: InvocationProgram;
  readonly events: readonly EventRecord[];
  /** The events of other runs about its keys. */
  readonly others: readonly EventRecord[];
  readonly before: readonly HeldBefore[];
  /** One sentence: why events are missing. */
  readonly missing: string | undefined;
  /**
   * Whether a server stopped during one of the run's attempts, or before the run's last events were saved.
   */
  readonly wasCutOff: boolean;
  /** The functions whose code cannot send a request. */
  readonly silentFunctions: ReadonlySet<string>;
  /** ISO 8601. */
  readonly timeOf: (event: EventRecord) => string | undefined;
}

export interface Family {
  /** Oldest first. */
  readonly runs: readonly TracedRun[];
  readonly lacksEarlier: boolean;
  readonly lacksLater: boolean;
  /**
   * The dry runs that may have sent a request with the family's keys. Their events use the family's node
   * paths.
   */
  readonly dryRuns: readonly TracedRun[];
  readonly lacksDryRun: boolean;
}

interface OfAttempt {
  readonly segment?: number | undefined;
  readonly attempt: number;
}

export const attemptOf = ({ segment = 1, attempt }: OfAttempt): string => `${segment}.${attempt}`;

/**
 * Whether the run's failure was reported only by a controller, after a crash that may have lost the events of
 * its requests.
 */
export function mayLackLastEvents(events: readonly EventRecord[]): boolean {
  const ends = events.filter((event) => event.kind === 'invocation.finished');
  return ends.length > 0 && ends.every(({ mayLackRequests }) => mayLackRequests === true);
}

/** Renumbers attempts so that they keep increasing. After a server restart, a segment counts from 1 again. */
export function withCountedAttempts(events: readonly EventRecord[]) {
  const bySegment = new Map<number, { readonly newest: number; readonly offset: number }>();
  const counted = events.map((event) => {
    if (!('attempt' in event)) return event;
    const { segment = 1, attempt } = event;
    let { newest, offset } = bySegment.get(segment) ?? { newest: 0, offset: 0 };
    if (event.kind === 'invocation.started') {
      if (attempt + offset <= newest) offset = newest + 1 - attempt;
      newest = attempt + offset;
      bySegment.set(segment, { newest, offset });
    }
    return offset === 0 ? event : { ...event, attempt: attempt + offset };
  });
  const hasRestarted = bySegment.values().some(({ offset }) => offset > 0);
  return { events: counted, wasCutOff: hasRestarted || mayLackLastEvents(events) };
}

/** Rewrites a dry run's events to use the paths of the nodes that its own nodes stand in for. */
export const withMovedNodes = (events: readonly EventRecord[], moves: NodeMoves): EventRecord[] =>
  events.map((event) =>
    'node' in event && event.node !== undefined
      ? { ...event, node: movedPath(event.node, moves) }
      : event,
  );

/** A crash can lose the events of a segment whose checkpoint is durable. */
export function lacksCheckpoint(
  { waits = [] }: RunRecord,
  events: readonly EventRecord[],
): boolean {
  const checkpoints = events.filter((event) => event.kind === 'invocation.suspended');
  const checkpointed = new Set(checkpoints.map(({ segment = 1 }) => segment));
  const { segment: newest = 1 } =
    events.findLast((event) => event.kind === 'invocation.started') ?? {};
  if (waits.length === 0) return checkpointed.size < newest - 1;
  const open = new Set(waits.map(({ node }) => node));
  return (
    checkpointed.size < newest ||
    checkpoints.at(-1)?.waits.some(({ node }) => open.has(node)) !== true
  );
}

/** Returns a predicate for whether an event belongs to the newest attempt of its segment. */
export function newestAttemptsOf({ events }: TracedRun): (event: OfAttempt) => boolean {
  const attempts = new Map<number, number>();
  for (const event of events)
    if (event.kind === 'invocation.started') attempts.set(event.segment ?? 1, event.attempt);
  return ({ segment = 1, attempt }) => attempt === (attempts.get(segment) ?? attempt);
}

export const isDrop = (event: TracedRun['events'][number]): boolean =>
  event.kind === 'invocation.finished' && event.dropped === true;

/** The segments up to this number have committed, by a checkpoint or by the run's success. */
export function committedSegmentsOf({ run, events }: TracedRun): number {
  if (run.status === 'succeeded' && !events.some(isDrop)) return Infinity;
  let committed = 0;
  for (const event of events) {
    if (event.kind === 'invocation.suspended') committed = Math.max(committed, event.segment ?? 1);
    // A segment starts only after the previous segment's checkpoint.
    if (event.kind === 'invocation.started')
      committed = Math.max(committed, (event.segment ?? 1) - 1);
  }
  return committed;
}

const afterCommit = z.object({ hasCommitted: z.literal(true) });

/**
 * Whether the run has called `cloud.commit()`, so that no retry makes its calls again. Only the failure tells
 * of a commit that was not confirmed, or whose event a crash has lost.
 */
export const neverRunsAgain = (run: RunRecord, events: readonly EventRecord[]): boolean =>
  events.some(({ kind }) => kind === 'invocation.committed') ||
  (run.outputField === 'error' &&
    afterCommit.safeParse(jsonOrNothing(run.output.join(''))).success);

/** Parses JSON. Returns `undefined` for a truncated string. */
export function jsonOrNothing(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}
