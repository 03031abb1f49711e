/**
 * The direct precedence graph of a history: session order, triggers, session tokens and read-from.
 */
import {
  isBefore,
  NO_ATTEMPT,
  type IndexedAttempt,
  type IndexedHistory,
  type Op,
} from './indexed-history.ts';

/**
 * Vertices 0 … n-1 are the operations. They are followed by a begin and an end vertex for each
 * invocation and for each node of each attempt.
 */
export interface HistoryGraph {
  readonly size: number;
  /** Vertex → offset of its direct predecessors in `predecessors`; has `size + 1` entries. */
  readonly from: Int32Array;
  readonly predecessors: Int32Array;
}

/** Which edges of an attempt count. */
export type Tracking =
  /** All: the order of its functions, triggers, and the token it carries. */
  | 'session'
  /** Only the order inside one function execution. */
  | 'execution'
  /** Only edges from the writes that a write replaces. */
  | 'key';

/** The begin and end vertices of an invocation, or of one node of an attempt. */
interface Span {
  readonly begin: number;
  readonly end: number;
}

export function graphOf(
  indexed: IndexedHistory,
  trackingOf: (session: number) => Tracking = () => 'session',
  trackingOfInvocation: (id: string) => Tracking = () => 'session',
): HistoryGraph {
  const builder = new GraphBuilder(indexed, trackingOf, trackingOfInvocation);
  return builder.build();
}

class GraphBuilder {
  readonly #indexed: IndexedHistory;
  readonly #trackingOf: (session: number) => Tracking;
  readonly #trackingOfInvocation: (id: string) => Tracking;
  readonly #from: number[] = [];
  readonly #predecessors: number[] = [];
  readonly #invocations = new Map<string, Span>();
  readonly #nodes: Map<string, Span>[] = [];
  #next: number;

  constructor(
    indexed: IndexedHistory,
    trackingOf: (session: number) => Tracking,
    trackingOfInvocation: (id: string) => Tracking,
  ) {
    this.#indexed = indexed;
    this.#trackingOf = trackingOf;
    this.#trackingOfInvocation = trackingOfInvocation;
    this.#next = indexed.operations.length;
  }

  build(): HistoryGraph {
    const { operations, attempts, invocations } = this.#indexed;
    for (const id of invocations.keys()) this.#invocations.set(id, this.#span());
    for (const { nodes } of attempts) {
      this.#nodes.push(new Map(nodes.map((node) => [node, this.#span()])));
    }
    const lasts = this.#addOperations(operations);
    for (const { id, continues } of invocations.values()) {
      this.#addInvocation(id, continues);
    }
    for (const attempt of attempts) {
      for (const node of attempt.nodes) this.#addNode(attempt, node, lasts);
    }
    this.#from.push(this.#predecessors.length);
    return {
      size: this.#next,
      from: Int32Array.from(this.#from),
      predecessors: Int32Array.from(this.#predecessors),
    };
  }

  #span(): Span {
    const begin = this.#next;
    this.#next += 2;
    return { begin, end: begin + 1 };
  }

  /** Vertices are added in the order of their numbers. */
  #vertex(before: readonly number[] = []): void {
    this.#from.push(this.#predecessors.length);
    for (const vertex of before) this.#predecessors.push(vertex);
  }

  /** Returns the last vertices of each session. */
  #addOperations(operations: readonly Op[]): readonly (readonly number[])[] {
    const { sessions } = this.#indexed;
    const lasts = sessions.map(({ session, attempt }): readonly number[] => {
      if (session.kind === 'client' || attempt === NO_ATTEMPT) return [];
      const begin = this.#nodes[attempt]?.get(session.node)?.begin;
      return begin === undefined ? [] : [begin];
    });
    /** Session → the predecessors of its latest batch of reads. */
    const beforeLasts = lasts.slice();
    for (const op of operations) {
      const tracking = op.session < 0 ? 'key' : this.#trackingOf(op.session);
      if (op.isExcluded || op.session < 0) this.#vertex();
      else if (tracking === 'key') this.#addUntracked(op);
      else {
        const isTogether = op.operation.kind === 'read' && op.operation.isTogether === true;
        const last = lasts[op.session] ?? [];
        const before = isTogether ? (beforeLasts[op.session] ?? []) : last;
        this.#vertex(before);
        for (const source of op.sources) {
          if (tracking === 'session' || !this.#isOfOtherExecution(source, op)) {
            this.#predecessors.push(source);
          }
        }
        // A write with unknown outcome may take effect late, so it precedes nothing in its session.
        if (!this.#isChained(op)) continue;
        beforeLasts[op.session] = before;
        lasts[op.session] = isTogether ? [...last, op.id] : [op.id];
      }
    }
    return lasts;
  }

  /** A write from another function of the attempt arrives by trigger and brings no dependencies. */
  #isOfOtherExecution(source: number, { attempt, session }: Op): boolean {
    const write = this.#indexed.operations[source];
    return attempt !== NO_ATTEMPT && write?.attempt === attempt && write.session !== session;
  }

  #isChained(op: Op): boolean {
    if (op.attempt !== NO_ATTEMPT) return true;
    const session = this.#indexed.sessions[op.session]?.session;
    return (session?.kind !== 'client' || session.isContinued) && op.status !== 'unknown';
  }

  /** An untracked write inherits only the causal past of the versions of its key that it saw. */
  #addUntracked(op: Op): void {
    this.#vertex();
    if (!op.isWrite || op.attempt === NO_ATTEMPT) return;
    for (const other of this.#indexed.attempts[op.attempt]?.operations ?? []) {
      if (other.key !== op.key || !isBefore(this.#indexed, other, op)) continue;
      if (other.isWrite) this.#predecessors.push(other.id);
      else for (const source of other.sources) this.#predecessors.push(source);
    }
  }

  #addInvocation(id: string, continues: string | undefined): void {
    const before = continues === undefined ? undefined : this.#invocations.get(continues);
    const carries =
      continues !== undefined &&
      this.#trackingOfInvocation(id) === 'session' &&
      this.#trackingOfInvocation(continues) === 'session';
    this.#vertex();
    if (before !== undefined && carries) this.#predecessors.push(before.end);
    const begin = this.#invocations.get(id)?.begin;
    this.#vertex(begin === undefined ? [] : [begin]);
    for (const attempt of this.#indexed.attemptsOf.get(id) ?? []) {
      if (attempt.status !== 'committed') continue;
      for (const { end } of this.#nodes[attempt.index]?.values() ?? [])
        this.#predecessors.push(end);
    }
  }

  #addNode(attempt: IndexedAttempt, node: string, lasts: readonly (readonly number[])[]): void {
    const spans = this.#nodes[attempt.index];
    const begin = spans?.get(node)?.begin;
    const isTracked = this.#trackingOfInvocation(attempt.invocation.id) === 'session';
    this.#vertex();
    if (isTracked) {
      const sources = attempt.sources.get(node) ?? [];
      for (const source of sources) {
        const end = spans?.get(source)?.end;
        if (end !== undefined) this.#predecessors.push(end);
      }
      const whole = this.#invocations.get(attempt.invocation.id);
      if (sources.length === 0 && whole !== undefined) this.#predecessors.push(whole.begin);
    }
    this.#vertex(begin === undefined ? [] : [begin]);
    for (const session of attempt.sessionsOfNode.get(node) ?? []) {
      for (const last of lasts[session] ?? []) {
        if (last !== begin) this.#predecessors.push(last);
      }
    }
  }
}

/** A topological order of all vertices, or a cycle in edge order. */
export function orderOf(graph: HistoryGraph): { order: Int32Array } | { cycle: readonly number[] } {
  const { size, from, predecessors } = graph;
  const order = new Int32Array(size);
  /** 0 unseen, 1 in progress, 2 placed. */
  const state = new Uint8Array(size);
  const next = from.slice(0, size);
  const stack = new Int32Array(size);
  let placed = 0;
  for (let root = 0; root < size; root += 1) {
    if (state[root] !== 0) continue;
    let depth = 0;
    stack[0] = root;
    state[root] = 1;
    while (depth >= 0) {
      const vertex = stack[depth] ?? 0;
      const at = next[vertex] ?? 0;
      if (at < (from[vertex + 1] ?? 0)) {
        next[vertex] = at + 1;
        const before = predecessors[at] ?? 0;
        if (state[before] === 1) return { cycle: cycleIn(stack, depth, before) };
        if (state[before] === 0) {
          state[before] = 1;
          depth += 1;
          stack[depth] = before;
        }
      } else {
        state[vertex] = 2;
        order[placed] = vertex;
        placed += 1;
        depth -= 1;
      }
    }
  }
  return { order };
}

/** The stack goes from a vertex to its predecessors, so a cycle on it reads backwards. */
function cycleIn(stack: Int32Array, depth: number, before: number): readonly number[] {
  const start = stack.lastIndexOf(before, depth);
  return [...stack.subarray(start, depth + 1)].toReversed();
}
