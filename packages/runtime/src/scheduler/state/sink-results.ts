/**
 * Collects the values and sessions that an attempt's nodes report, and merges the sessions into a single
 * session for the commit.
 */
import {
  emptySession,
  type Failure,
  type MergedSessions,
  type NodeId,
  type ProtocolStrategies,
  type Session,
} from '@stormglass/core';
import { RESULTS_LENGTH_MAX } from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import {
  type CaughtFailures,
  firstUnhandled,
  joinCaught,
} from '../../protocol/values/caught-failures.ts';
import { type Given, type GivenOutcomes, joinGiven, textOf } from '../../protocol/values/given.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { SessionMerger, turnsToMerge, withoutKeys } from './session-merger.ts';

/** The merge function, and the job queue that spreads large merges over event-loop turns. */
export interface Merging {
  readonly mergeSessions: ProtocolStrategies['mergeSessions'];
  readonly pieces: Pieces;
}

const NO_NODES: readonly NodeId[] = [];

export class SinkResults {
  readonly #sinks: readonly NodeId[];
  /** Sink → JSON text of its result. */
  readonly #values = new Map<NodeId, string | undefined>();
  /** The sinks in `#values` that were skipped or have failed. */
  #withoutResult: Set<NodeId> | undefined;
  #caught: CaughtFailures | undefined;
  #outcomes: GivenOutcomes | undefined;
  #checkpoint: GivenOutcomes | undefined;
  /** Characters in `#values`. */
  #length = 0;
  readonly #sinkSessions: Session[] = [];
  /** Node → full session, for nodes whose triggers omit part of the session. */
  #fullSessions: Map<NodeId, Session> | undefined;
  /** The work of merging the sessions received so far, in event-loop turns. */
  #mergeTurns = 0;
  /** Created once that work exceeds one turn. It then receives the keys of all further sessions. */
  #merger: SessionMerger | undefined;
  #token: string | undefined;

  constructor(sinks: readonly NodeId[]) {
    this.#sinks = sinks;
  }

  /** The session token, if the only sink has already encoded it. */
  get token(): string | undefined {
    return this.#token;
  }

  get hasAllSinks(): boolean {
    return this.#values.size === this.#sinks.length;
  }

  /** Whether {@link values} leaves out some of several sinks, which were skipped or have failed. */
  get hasOtherSinks(): boolean {
    return this.#withoutResult !== undefined && this.#sinks.length > 1;
  }

  /** A failure whose handlers were all skipped, if any. Valid once all sinks have reported. */
  get unhandled(): Failure | undefined {
    return firstUnhandled(this.#caught);
  }

  /** Whether {@link merge} takes several event-loop turns. */
  get isLarge(): boolean {
    return this.#merger !== undefined;
  }

  has(sink: NodeId): boolean {
    return this.#values.has(sink);
  }

  /** The sinks that have reported, in that order. */
  finished(): NodeId[] {
    return [...this.#values.keys()];
  }

  /** The results so far, in the order of the plan's sinks. */
  values(): Map<NodeId, string | undefined> {
    const ordered = new Map<NodeId, string | undefined>();
    for (const sink of this.#sinks) {
      if (this.has(sink) && this.#withoutResult?.has(sink) !== true)
        ordered.set(sink, this.#values.get(sink));
    }
    return ordered;
  }

  /**
   * The outcomes with which the next segment begins, or `undefined` if no node is waiting. Valid once all
   * sinks have reported.
   */
  get checkpoint(): GivenOutcomes | undefined {
    const outcomes = this.#outcomes;
    if (outcomes?.values().some(({ status }) => status === 'waiting') !== true) return undefined;
    const results = this.values()
      .entries()
      .map(([sink, value]) => [sink, { status: 'returned', value }] as const);
    return (this.#checkpoint ??= new Map<string, Given>([...outcomes, ...results]));
  }

  /**
   * The results of the given nodes, omitting nodes that did not succeed. Requires a run whose nodes report
   * their outcomes.
   */
  valuesOf(nodes: readonly NodeId[]): Map<NodeId, string | undefined> {
    const returned = nodes.filter((node) => this.#outcomes?.get(node)?.status === 'returned');
    return new Map(
      returned.map((node) => [node, this.#values.get(node) ?? textOf(this.#outcomes?.get(node))]),
    );
  }

  /** The unfinished sinks or, once there are none, the nodes whose full session has not arrived. */
  awaited(): readonly NodeId[] {
    if (!this.hasAllSinks) return this.#sinks.filter((sink) => !this.has(sink));
    if (this.#sinkSessions.every(({ reportedBy }) => reportedBy === undefined)) return NO_NODES;
    const named = new Set(this.#sinkSessions.flatMap(({ reportedBy }) => reportedBy ?? []));
    return [...named].filter((node) => this.#fullSessions?.has(node) !== true);
  }

  /** @returns the invocation's failure, if the results have become too large */
  addSink(message: MessageOf<'scheduler.sink'>, merging: Merging): Failure | undefined {
    const { node, value, session } = message;
    this.#values.set(node, value);
    if (message.hasNoResult === true) (this.#withoutResult ??= new Set()).add(node);
    this.#caught = joinCaught(this.#caught, message.caught);
    this.#outcomes = joinGiven(this.#outcomes, message.outcomes);
    this.#length += value?.length ?? 0;
    if (this.#length > RESULTS_LENGTH_MAX) {
      // Otherwise the values would be saved with the answer.
      for (const sink of this.#values.keys()) this.#values.set(sink, undefined);
      return resultsTooLarge(node);
    }
    const isAlone = this.#sinks.length === 1 && session.reportedBy === undefined;
    this.#sinkSessions.push(isAlone ? session : this.#mergeIfLarge(session, merging));
    this.#token = message.sessionToken;
    return undefined;
  }

  addFullSession({ node, session }: MessageOf<'scheduler.session'>, merging: Merging): void {
    (this.#fullSessions ??= new Map()).set(node, this.#mergeIfLarge(session, merging));
  }

  /** Call once nothing is awaited. `then` runs synchronously unless the sessions are large. */
  merge({ mergeSessions }: Merging, then: (merged: MergedSessions) => void): void {
    const sessions = [...this.#sinkSessions, ...(this.#fullSessions?.values() ?? [])];
    if (this.#merger === undefined) {
      then(mergeSessions(sessions));
      return;
    }
    for (const session of sessions) this.#merger.add(session);
    this.#merger.end(then);
  }

  /** Cancels a merge in progress. The callback of {@link merge} will not be called. */
  cancelMerge(): void {
    this.#merger?.cancel();
  }

  /** Hands the session to the merger once the sessions are large. Returns what is left to merge. */
  #mergeIfLarge(session: Session, { mergeSessions, pieces }: Merging): Session {
    this.#mergeTurns += turnsToMerge(session);
    if (this.#mergeTurns <= 1) return session;
    const { invocation, attempt, level } = session;
    const empty = emptySession(invocation, attempt, level);
    (this.#merger ??= new SessionMerger(empty, mergeSessions, pieces)).add(session);
    return withoutKeys(session);
  }
}

const resultsTooLarge = (node: NodeId): Failure => ({
  type: 'value-too-large',
  node,
  detail:
    `With the result of ${node}, the results of all sinks take more than ` +
    `${RESULTS_LENGTH_MAX / 1024 / 1024} MB as JSON. Return less, or split the DAG.`,
});
