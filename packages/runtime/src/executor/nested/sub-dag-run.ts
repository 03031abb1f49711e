/**
 * Runs a sub-DAG with all its nodes on this executor, by the same rules as the run's own DAG.
 */
import {
  type CallId,
  type DagNode,
  decideNode,
  disagreementOf,
  type EncodedValue,
  type ExecutorId,
  must,
  nestedCallId,
  type NodeId,
  type NodeOutcome,
  type Session,
  type SkipReason,
  topologicalOrder,
  type WorkerId,
} from '@stormglass/core';
import { COMPOSED_LENGTH_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Argument } from '../../protocol/to-executor.ts';
import type { SubDag } from '../../protocol/values/sub-dag.ts';
import { argumentSources, withDefaults } from '../attempt/argument-sources.ts';
import { type CallEnd, type CallOutcome, failedCondition, STOPPED } from '../attempt/call-end.ts';
import { emitSkipped, emitTriggered } from '../attempt/call-events.ts';
import { parametersOf, signaturesIn } from '../attempt/callees.ts';
import { edgesTakenBy, givenOf, isNew, pending } from '../attempt/given-calls.ts';
import {
  inSequence,
  type Neighbours,
  neighboursIn,
  NO_OUTGOING,
  type NumberedEdge,
  type Outgoing,
} from '../attempt/neighbours.ts';
import { resultsTooLarge } from './chains.ts';
import { failedAt, type RunStep, type Step, Steps } from './frame.ts';
import type { Join } from './join.ts';

export interface SubDagOptions {
  readonly ports: Ports;
  readonly worker: WorkerId;
  readonly executor: ExecutorId;
  readonly join: Join;
  readonly runnerOf: (node: DagNode) => RunStep;
}

interface NodeEnd {
  /** A pending node has its part of the checkpoint. */
  readonly outcome: NodeOutcome | Extract<CallOutcome, { status: 'pending' }>;
  readonly session: Session;
  readonly taken: ReadonlyMap<NumberedEdge, EncodedValue | undefined>;
}

export class SubDagRun {
  readonly #options: SubDagOptions;
  readonly #step: Step;
  readonly #dag: SubDag;
  readonly #then: (end: CallEnd) => void;
  readonly #neighbours: Neighbours;
  readonly #ends = new Map<NodeId, NodeEnd>();
  readonly #running = new Set<Steps>();
  /** The sessions that no later node's session includes yet. */
  readonly #latest = new Map<NodeId, Session>();
  /** The number of upstream nodes that have ended, by node. */
  readonly #arrived = new Map<NodeId, number>();
  readonly #ready: DagNode[];
  /** Set when the sub-DAG ends early, while it waits for the calls that it has aborted. */
  #outcome: CallOutcome | undefined;
  #first: Session | undefined;
  #isAdvancing = false;
  #hasEnded = false;

  constructor(options: SubDagOptions, step: Step, dag: SubDag, then: (end: CallEnd) => void) {
    const drawn = neighboursIn(dag.edges);
    const { isSequential } = step.frame.local.start;
    this.#options = options;
    this.#step = step;
    this.#dag = dag;
    this.#then = then;
    this.#neighbours = isSequential === true ? inSequence(drawn, topologicalOrder(dag)) : drawn;
    this.#ready = dag.nodes.filter(({ id }) => !this.#neighbours.upstream.has(id));
  }

  start(session: Session): void {
    this.#first = session;
    this.#advance();
  }

  /** Ends the sub-DAG with this outcome once its calls have stopped. The first outcome counts. */
  stop(outcome: CallOutcome): void {
    // A failure of the whole run overrides an earlier outcome. Nothing may catch it, and its calls' writes
    // are not dropped.
    const isFatal = outcome.status === 'failed' && !outcome.isCatchable;
    if (this.#outcome === undefined || isFatal) this.#outcome = outcome;
    for (const steps of [...this.#running]) steps.abort();
    this.#advance();
  }

  /** Uses a loop rather than recursion, since a long sequence of nodes may end synchronously. */
  #advance(): void {
    if (this.#isAdvancing || this.#hasEnded) return;
    this.#isAdvancing = true;
    for (let node = this.#ready.shift(); node !== undefined; node = this.#ready.shift()) {
      if (this.#outcome === undefined) this.#begin(node);
    }
    this.#isAdvancing = false;
    if (this.#running.size > 0) return;
    this.#hasEnded = true;
    const { frame, id } = this.#step;
    const sessions = this.#latest.size > 0 ? [...this.#latest.values()] : [this.#firstSession];
    const { session, outcome } = this.#options.join(frame.local, id, sessions);
    this.#then({
      outcome: outcome ?? this.#outcome ?? this.#checkpoint() ?? this.#result(),
      session,
    });
  }

  get #firstSession(): Session {
    return must(this.#first, 'the sub-DAG has started');
  }

  #idOf(node: NodeId): CallId {
    return nestedCallId(this.#step.id, `/${node}`);
  }

  #endOf(node: NodeId): NodeEnd {
    return must(this.#ends.get(node), `${node} has ended`);
  }

  #outgoing(node: NodeId): Outgoing {
    return this.#neighbours.outgoing.get(node) ?? NO_OUTGOING;
  }

  #begin(node: DagNode): void {
    const { frame } = this.#step;
    const id = this.#idOf(node.id);
    const upstream = Array.from(
      this.#neighbours.upstream.get(node.id) ?? [],
      (from) => this.#endOf(from).session,
    );
    const { session, outcome } = this.#options.join(
      frame.local,
      id,
      upstream.length > 0 ? upstream : [this.#firstSession],
    );
    if (outcome !== undefined) {
      this.stop(outcome);
      return;
    }
    const incoming = this.#neighbours.incoming.get(node.id) ?? [];
    if (incoming.some(({ from }) => this.#endOf(from).outcome.status === 'pending')) {
      this.#onEnd(node.id, { outcome: pending([]), session });
      return;
    }
    const known = frame.given?.get(id.path);
    if (known?.status === 'skipped') {
      this.#skip(node.id, undefined, session);
      return;
    }
    const parameters = parametersOf(frame.callees, node);
    const given = withDefaults(node, this.#openPortsOf(incoming), frame.local.space);
    const decided = incoming.map((edge) => {
      const { taken } = this.#endOf(edge.from);
      return { ...edge, isTaken: taken.has(edge), value: taken.get(edge) };
    });
    const decision = decideNode(
      decided,
      (port) =>
        given?.has(port) !== true &&
        parameters.some(({ name, required }) => name === port && required),
    );
    if (decision.kind === 'skip' && known === undefined) {
      this.#skip(node.id, decision, session);
      return;
    }
    const disagreement =
      known === undefined &&
      disagreementOf(this.#dag, signaturesIn(frame.callees, this.#dag.edges), node.id, decided);
    if (disagreement) {
      this.stop(failedCondition(id.path, disagreement));
      return;
    }
    const sources =
      decision.kind === 'run' ? argumentSources(parameters, decision.values, given) : [];
    const { hasErrorEdge, hasTimeoutEdge } = this.#outgoing(node.id);
    const step = { frame, id, sources, mayDrop: hasErrorEdge, hasTimeoutEdge };
    const steps = new Steps();
    this.#running.add(steps);
    steps.next(() =>
      this.#options.runnerOf(node)(step, session, (end) => {
        this.#running.delete(steps);
        this.#onEnd(node.id, end);
        this.#advance();
      }),
    );
  }

  /** The sub-DAG's own arguments, for the ports of one node that no edge leads into. */
  #openPortsOf(incoming: readonly NumberedEdge[]): ReadonlyMap<string, Argument> {
    const given = new Map<string, Argument>();
    for (const source of this.#step.sources) {
      if (incoming.some(({ parameter }) => parameter === source.parameter)) continue;
      if ('ref' in source) given.set(source.parameter, { ref: source.ref, change: source.change });
      else if (source.value !== undefined) given.set(source.parameter, { value: source.value });
    }
    return given;
  }

  /** @param reason absent if an earlier segment has skipped the node */
  #skip(node: NodeId, reason: SkipReason | undefined, session: Session): void {
    const { ports } = this.#options;
    if (this.#step.frame.isTraced && reason) emitSkipped(ports, this.#originOf(node), reason);
    this.#keep(node, session);
    this.#passOn(node, { outcome: { status: 'skipped' }, session, taken: new Map() });
    for (const { from } of this.#neighbours.incoming.get(node) ?? []) {
      const { outcome, taken } = this.#endOf(from);
      const isSkipped = ({ to }: NumberedEdge): boolean =>
        this.#ends.get(to)?.outcome.status === 'skipped';
      if (outcome.status === 'failed' && taken.keys().every(isSkipped))
        this.stop({ ...outcome, isCatchable: true });
    }
  }

  #onEnd(node: NodeId, { outcome, session }: CallEnd): void {
    this.#keep(node, session);
    if (outcome.status === 'stopped') this.stop(STOPPED);
    else if (outcome.status === 'failed' && !outcome.isCatchable) this.stop(outcome);
    else if (outcome.status === 'pending')
      this.#passOn(node, { outcome, session, taken: new Map() });
    else if (this.#outcome === undefined) {
      const isGiven = (id: NodeId): boolean =>
        this.#step.frame.given?.has(this.#idOf(id).path) === true;
      const taken = edgesTakenBy(node, this.#outgoing(node).edges, outcome, isGiven);
      if (!taken.ok) this.stop(failedCondition(this.#idOf(node).path, taken.failure));
      else if (outcome.status === 'failed' && taken.value.size === 0) this.stop(outcome);
      else this.#passOn(node, { outcome, session, taken: taken.value });
    }
  }

  #keep(node: NodeId, session: Session): void {
    for (const from of this.#neighbours.upstream.get(node) ?? []) this.#latest.delete(from);
    this.#latest.set(node, session);
  }

  #passOn(node: NodeId, end: NodeEnd): void {
    const { targets, hidden } = this.#outgoing(node);
    this.#ends.set(node, end);
    for (const to of targets) {
      if (to !== hidden) this.#traceTrigger(node, to, end);
      const arrived = (this.#arrived.get(to) ?? 0) + 1;
      this.#arrived.set(to, arrived);
      if (arrived === this.#neighbours.upstream.get(to)?.size)
        this.#ready.push(
          must(
            this.#dag.nodes.find(({ id }) => id === to),
            'a node',
          ),
        );
    }
  }

  #traceTrigger(from: NodeId, to: NodeId, { outcome, session, taken: all }: NodeEnd): void {
    const { ports } = this.#options;
    const known = this.#step.frame.given?.get(this.#idOf(from).path);
    if (outcome.status === 'pending' || (known !== undefined && !isNew(known))) return;
    if (!this.#step.frame.isTraced || !ports.events.isListening('function.triggered')) return;
    const taken = [...all].flatMap(([edge, value]) =>
      edge.to === to ? [{ edge: edge.index, value }] : [],
    );
    emitTriggered(ports, this.#originOf(from), this.#idOf(to).path, { session, taken });
  }

  #originOf(node: NodeId) {
    const { worker, executor } = this.#options;
    return { local: this.#step.frame.local, path: this.#idOf(node).path, worker, executor };
  }

  /** `undefined` unless a node is pending. */
  #checkpoint(): CallOutcome | undefined {
    const isPending = (node: NodeId): boolean => this.#endOf(node).outcome.status === 'pending';
    if (!this.#ends.keys().some(isPending)) return undefined;
    // Keep the results of shielded nodes, because a failure handler receives them.
    const shielded = new Set(this.#dag.nodes.flatMap(({ id, shield }) => (shield ? id : [])));
    return pending(
      this.#ends.entries().flatMap(([node, { outcome }]) => {
        if (outcome.status === 'pending') return outcome.inside;
        const { isSink, edges } = this.#outgoing(node);
        const isNeeded = isSink || shielded.has(node) || edges.some(({ to }) => isPending(to));
        return [[this.#idOf(node).path, givenOf(outcome, isNeeded)] as const];
      }),
    );
  }

  /**
   * The result of the only successful sink or, as for a run, an object with the results of all sinks by name.
   */
  #result(): CallOutcome {
    const sinks = this.#dag.nodes.filter(({ id }) => this.#outgoing(id).isSink);
    const results = sinks.flatMap(({ id }) => {
      const { outcome } = this.#endOf(id);
      return outcome.status === 'returned' ? [{ id, value: outcome.value }] : [];
    });
    if (results.length === 1 || sinks.length === 1)
      return { status: 'returned', value: results[0]?.value };
    const fields = results.flatMap(({ id, value }) =>
      value === undefined ? [] : `${JSON.stringify(id)}:${value}`,
    );
    const value = `{${fields.join()}}`;
    const { id } = this.#step;
    return value.length > COMPOSED_LENGTH_MAX
      ? failedAt(id, resultsTooLarge(id.path))
      : { status: 'returned', value };
  }
}
