/**
 * A recorded history with every name resolved once: operations in one list, writes by value and by
 * key, attempts with the order of their nodes. Built in one pass; every checker reads it.
 */
import type {
  Attempt,
  Invocation,
  Level,
  Operation,
  RecordedHistory,
  Session,
  Status,
} from './history.ts';

/** The attempt index of operations outside any invocation. */
export const NO_ATTEMPT = -1;

export interface Op {
  /** Its place in `IndexedHistory.operations`. */
  readonly id: number;
  readonly session: number;
  readonly sessionId: string;
  readonly index: number;
  readonly attempt: number;
  readonly key: string;
  readonly isWrite: boolean;
  readonly operation: Operation;
  readonly status: Status;
  /** For a read: the ids of the writes that it returned. */
  readonly sources: number[];
  /** For a read: whether it returned all siblings. True for an absent key. */
  readonly isComplete: boolean;
  /** Whether it is left out of every order: it failed, or there is no evidence that it happened. */
  isExcluded: boolean;
}

export interface IndexedSession {
  readonly index: number;
  readonly session: Session;
  readonly level: Level;
  readonly attempt: number;
  readonly operations: Op[];
}

export interface IndexedAttempt {
  readonly index: number;
  readonly invocation: Invocation;
  readonly number: number;
  readonly status: Attempt['status'];
  readonly level: Level;
  /** Node → its executions: one, or none when nothing was recorded of it. */
  readonly sessionsOfNode: ReadonlyMap<string, readonly number[]>;
  /** Node → every node that ended before it began. */
  readonly ancestors: ReadonlyMap<string, ReadonlySet<string>>;
  /** Node → its direct upstream nodes. */
  readonly sources: ReadonlyMap<string, readonly string[]>;
  /** Nodes in topological order. */
  readonly nodes: readonly string[];
  readonly operations: Op[];
}

export interface IndexedHistory {
  readonly history: RecordedHistory;
  readonly operations: readonly Op[];
  readonly sessions: readonly IndexedSession[];
  readonly attempts: readonly IndexedAttempt[];
  readonly invocations: ReadonlyMap<string, Invocation>;
  readonly attemptsOf: ReadonlyMap<string, readonly IndexedAttempt[]>;
  readonly writeOfValue: ReadonlyMap<string, Op>;
  /** Key → its writes, in the order of the record. */
  readonly writesOfKey: ReadonlyMap<string, readonly Op[]>;
  /** Key → its name before the last store restart. */
  readonly formerNames: ReadonlyMap<string, string>;
  /** Writes that have the value of an earlier one. */
  readonly repeated: readonly Op[];
  /** Reads of values that nobody wrote to this key. */
  readonly thinAir: readonly { readonly read: Op; readonly value: string }[];
}

/** @param as overrides the level of every invocation and client */
export function indexHistory(history: RecordedHistory, as?: Level): IndexedHistory {
  const builder = new Builder(history, as);
  return builder.build();
}

class Builder {
  readonly #history: RecordedHistory;
  readonly #as: Level | undefined;
  readonly #operations: Op[] = [];
  readonly #sessions: IndexedSession[] = [];
  readonly #attempts: IndexedAttempt[] = [];
  readonly #attemptsOf = new Map<string, IndexedAttempt[]>();
  readonly #writeOfValue = new Map<string, Op>();
  readonly #writesOfKey = new Map<string, Op[]>();
  readonly #repeated: Op[] = [];
  readonly #invocations = new Map<string, Invocation>();

  constructor(history: RecordedHistory, as: Level | undefined) {
    this.#history = history;
    this.#as = as;
  }

  build(): IndexedHistory {
    const { invocations, initial, successors = [] } = this.#history;
    for (const invocation of invocations) this.#invocations.set(invocation.id, invocation);
    this.#placeSessions();
    this.#addInitial(initial);
    for (const { found } of successors) for (const write of found) this.#addInitialWrite(write);
    for (const session of this.#sessions) this.#fillSession(session);
    return {
      history: this.#history,
      operations: this.#operations,
      sessions: this.#sessions,
      attempts: this.#attempts,
      invocations: this.#invocations,
      attemptsOf: this.#attemptsOf,
      writeOfValue: this.#writeOfValue,
      writesOfKey: this.#writesOfKey,
      formerNames: new Map(successors.map(({ key, of }) => [key, of])),
      repeated: this.#repeated,
      thinAir: this.#resolveReads(),
    };
  }

  #placeSessions(): void {
    const byAttempt = new Map<string, Map<number, { node: string; session: number }[]>>();
    const { sessions, invocations } = this.#history;
    for (const [index, session] of sessions.entries()) {
      if (session.kind === 'client') continue;
      const { invocation, attempt, node } = session;
      let attempts = byAttempt.get(invocation);
      if (attempts === undefined) byAttempt.set(invocation, (attempts = new Map()));
      const placed = attempts.get(attempt);
      if (placed === undefined) attempts.set(attempt, [{ node, session: index }]);
      else placed.push({ node, session: index });
    }
    for (const invocation of invocations) {
      const shapeBy = (edges: Invocation['edges']): Shape =>
        shapeOf(edges, byAttempt.get(invocation.id));
      const drawn = shapeBy(invocation.edges);
      for (const attempt of invocation.attempts) {
        const placed = byAttempt.get(invocation.id)?.get(attempt.number) ?? [];
        const shape = attempt.edges === undefined ? drawn : shapeBy(attempt.edges);
        this.#addAttempt(invocation, attempt, { placed, shape });
      }
    }
    const attemptOf = new Int32Array(sessions.length).fill(NO_ATTEMPT);
    for (const { index, sessionsOfNode } of this.#attempts) {
      for (const placed of sessionsOfNode.values()) {
        for (const session of placed) attemptOf[session] = index;
      }
    }
    for (const [index, session] of sessions.entries()) {
      const attempt = attemptOf[index] ?? NO_ATTEMPT;
      const recorded = session.kind === 'client' ? session.level : this.#attempts[attempt]?.level;
      const level = this.#as ?? recorded ?? 'lww';
      this.#sessions.push({ index, session, level, attempt, operations: [] });
    }
  }

  #addAttempt(
    invocation: Invocation,
    { number, status }: Attempt,
    of: {
      readonly placed: readonly { readonly node: string; readonly session: number }[];
      readonly shape: Shape;
    },
  ): void {
    const sessionsOfNode = new Map<string, number[]>();
    for (const { node, session } of of.placed) {
      const known = sessionsOfNode.get(node);
      if (known === undefined) sessionsOfNode.set(node, [session]);
      else known.push(session);
    }
    const attempt: IndexedAttempt = {
      index: this.#attempts.length,
      invocation,
      number,
      status,
      level: this.#as ?? invocation.level,
      sessionsOfNode,
      ...of.shape,
      operations: [],
    };
    this.#attempts.push(attempt);
    const known = this.#attemptsOf.get(invocation.id);
    if (known === undefined) this.#attemptsOf.set(invocation.id, [attempt]);
    else known.push(attempt);
  }

  /** Values from before the record. */
  #addInitial(initial: RecordedHistory['initial']): void {
    for (const [key, value] of initial) {
      this.#addInitialWrite({ kind: 'write', key, value, effect: { kind: 'put' } });
    }
  }

  /** Adds a write that belongs to no session and that every session must see. */
  #addInitialWrite(operation: Operation): void {
    this.#addOperation(operation, { session: NO_ATTEMPT, sessionId: 'before', index: 0 });
  }

  #fillSession({ index: session, session: recorded, attempt, operations }: IndexedSession): void {
    for (const [index, operation] of recorded.operations.entries()) {
      const op = this.#addOperation(operation, {
        session,
        sessionId: recorded.id,
        index,
        attempt: this.#attempts[attempt],
      });
      operations.push(op);
    }
  }

  #addOperation(
    operation: Operation,
    of: {
      readonly session: number;
      readonly sessionId: string;
      readonly index: number;
      readonly attempt?: IndexedAttempt | undefined;
    },
  ): Op {
    const { session, sessionId, index, attempt } = of;
    const isWrite = operation.kind === 'write';
    const status = operation.status ?? (isWrite ? statusOf(attempt) : 'ok');
    const op: Op = {
      id: this.#operations.length,
      session,
      sessionId,
      index,
      attempt: attempt?.index ?? NO_ATTEMPT,
      key: operation.key,
      isWrite,
      operation,
      status,
      sources: [],
      isComplete:
        operation.kind === 'read' && (!operation.isPick || operation.values?.length === 0),
      // A function's write is seen by its own attempt whatever becomes of it.
      isExcluded:
        attempt === undefined ? status === 'failed' || (isWrite && status === 'unknown') : false,
    };
    this.#operations.push(op);
    attempt?.operations.push(op);
    if (operation.kind === 'write') this.#addWrite(op, operation.value);
    else if (status === 'failed') op.isExcluded = true;
    return op;
  }

  #addWrite(op: Op, value: string): void {
    if (this.#writeOfValue.has(value)) this.#repeated.push(op);
    else this.#writeOfValue.set(value, op);
    const writes = this.#writesOfKey.get(op.key);
    if (writes === undefined) this.#writesOfKey.set(op.key, [op]);
    else writes.push(op);
  }

  /** Links reads to writes. A write with unknown outcome that was read is no longer excluded. */
  #resolveReads(): IndexedHistory['thinAir'] {
    const thinAir: { read: Op; value: string }[] = [];
    for (const read of this.#operations) {
      if (read.operation.kind === 'write' || read.isExcluded) continue;
      for (const value of read.operation.values ?? []) {
        const write = this.#writeOfValue.get(value);
        if (write === undefined || write.key !== read.key) thinAir.push({ read, value });
        else {
          read.sources.push(write.id);
          if (write.status === 'unknown') write.isExcluded = false;
        }
      }
    }
    return thinAir;
  }
}

/** The default status of a write, from the outcome of its attempt. */
function statusOf(attempt: IndexedAttempt | undefined): Status {
  if (attempt === undefined || attempt.status === 'committed') return 'ok';
  return attempt.status === 'abandoned' ? 'failed' : 'unknown';
}

type Shape = Pick<IndexedAttempt, 'ancestors' | 'sources' | 'nodes'>;

/** The DAG of an invocation. Nodes without edges are found through their sessions. */
function shapeOf(
  edges: Invocation['edges'],
  placed: ReadonlyMap<number, readonly { readonly node: string }[]> | undefined,
): Shape {
  const sources = new Map<string, string[]>();
  for (const [from, to] of edges) {
    if (!sources.has(from)) sources.set(from, []);
    const known = sources.get(to);
    if (known === undefined) sources.set(to, [from]);
    else known.push(from);
  }
  for (const sessions of placed?.values() ?? []) {
    for (const { node } of sessions) if (!sources.has(node)) sources.set(node, []);
  }
  const ancestors = new Map<string, Set<string>>();
  const visit = (node: string): Set<string> => {
    const known = ancestors.get(node);
    if (known !== undefined) return known;
    const found = new Set<string>();
    // Set before it is filled: a cycle in the record ends here, and is refused elsewhere.
    ancestors.set(node, found);
    for (const source of sources.get(node) ?? []) {
      for (const before of visit(source)) found.add(before);
      found.add(source);
    }
    nodes.push(node);
    return found;
  };
  const nodes: string[] = [];
  for (const node of sources.keys()) visit(node);
  return { ancestors, sources, nodes };
}

/** Whether `a` came before `b` in one attempt, by the order of a function or along its DAG. */
export function isBefore(indexed: IndexedHistory, a: Op, b: Op): boolean {
  if (a.session === b.session) return a.index < b.index;
  if (a.attempt === NO_ATTEMPT || a.attempt !== b.attempt) return false;
  const from = indexed.sessions[a.session]?.session;
  const to = indexed.sessions[b.session]?.session;
  if (from?.kind !== 'function' || to?.kind !== 'function') return false;
  return indexed.attempts[a.attempt]?.ancestors.get(to.node)?.has(from.node) === true;
}

/** Whether the read's own attempt wrote the key before it. `checkOwnWrites` judges such reads. */
export function isAfterOwnWrite(indexed: IndexedHistory, read: Op): boolean {
  const own = indexed.attempts[read.attempt]?.operations ?? [];
  return own.some(
    (write) => write.isWrite && write.key === read.key && isBefore(indexed, write, read),
  );
}

/** The operations with these ids. Vertices that are not operations are skipped. */
export function operationsAt(operations: readonly Op[], ids: readonly number[]): Op[] {
  const found: Op[] = [];
  for (const id of ids) {
    const op = operations[id];
    if (op !== undefined) found.push(op);
  }
  return found;
}
