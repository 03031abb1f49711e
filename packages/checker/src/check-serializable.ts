/**
 * Strict serializability of validated operations: all those of a `serializable` run, and the marked ones of
 * any other. The graph of their dependencies and of real time must have no cycle.
 */
import type { Evidence } from './evidence.ts';
import type { Version } from './history.ts';
import {
  type IndexedAttempt,
  type IndexedHistory,
  isBefore,
  type Op,
  operationsAt,
} from './indexed-history.ts';
import { canReplace, covers, isDelete } from './replacement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

/** The validated part of an attempt that took effect, or whose error was the answer. */
interface Transaction {
  readonly attempt: IndexedAttempt;
  readonly reads: readonly Op[];
  readonly writes: readonly Op[];
  /** The transactions that must come later, each with one reason. */
  readonly later: Map<Transaction, Edge>;
}

interface Edge {
  /** The operations of the earlier and of the later transaction; empty for the order of real time. */
  readonly operations: readonly Op[];
  readonly reason: () => string;
}

export function checkSerializable(evidence: Evidence): readonly Violation[] {
  const transactions = transactionsOf(evidence.indexed);
  const writers = Map.groupBy(
    transactions.flatMap((writer) => writer.writes.map((write) => ({ writer, write }))),
    ({ write }) => write.key,
  );
  const found: Violation[] = [];
  for (const transaction of transactions) {
    for (const op of [...transaction.reads, ...transaction.writes]) {
      for (const { writer, write } of writers.get(op.key) ?? []) {
        if (writer !== transaction) link(evidence, [transaction, op], [writer, write]);
      }
    }
    for (const other of transactions) {
      if (!endsBefore(transaction.attempt, other.attempt)) continue;
      const reason = (): string =>
        `${nameOf(transaction)} was answered before ${nameOf(other)} began`;
      transaction.later.set(other, { operations: [], reason });
    }
    found.push(
      ...transaction.reads.flatMap((read) => missedWrite(evidence, transaction.attempt, read)),
    );
  }
  const cycle = shortestCycle(transactions);
  return cycle === undefined ? found : [...found, cycleViolation(cycle)];
}

function transactionsOf(indexed: IndexedHistory): readonly Transaction[] {
  const isValidated = ({ operation, attempt, isExcluded }: Op): boolean =>
    !isExcluded &&
    (operation.isValidated === true || indexed.attempts[attempt]?.level === 'serializable');
  const readByOthers = new Set(
    indexed.attempts
      .filter(({ status }) => status === 'committed')
      .flatMap(({ operations }) => operations.flatMap(({ sources }) => sources)),
  );
  return indexed.attempts.flatMap((attempt) => {
    const hasEffect =
      attempt.status === 'committed' ||
      (attempt.status === 'unknown' &&
        attempt.operations.some(({ id }) => readByOthers.has(id)) &&
        attempt.operations.every(({ operation }) => operation.status === undefined));
    const all = (hasEffect ? attempt.operations : behindError(indexed, attempt)).filter(
      isValidated,
    );
    const reads = all.filter((op) => !op.isWrite && !readsOwnValue(indexed, attempt, op));
    const writes = hasEffect ? all.filter(({ isWrite }) => isWrite) : [];
    return all.length === 0 ? [] : [{ attempt, reads, writes, later: new Map() }];
  });
}

/** The operations that led to the error with which the attempt was answered, if it was. */
function behindError(indexed: IndexedHistory, attempt: IndexedAttempt): readonly Op[] {
  const { invocation, number, ancestors, sessionsOfNode } = attempt;
  const last = invocation.attempts.at(-1)?.number;
  const node = invocation.answers.find((answer) => (answer.attempt ?? last) === number)?.thrownBy;
  if (node === undefined) return [];
  return [node, ...(ancestors.get(node) ?? [])]
    .flatMap((one) => sessionsOfNode.get(one) ?? [])
    .flatMap((session) => indexed.sessions[session]?.operations ?? []);
}

/** A read after an own merge still shows what others have written. One after an own put does not. */
const readsOwnValue = (indexed: IndexedHistory, attempt: IndexedAttempt, read: Op): boolean =>
  attempt.operations.some(
    (own) =>
      own.key === read.key &&
      canReplace(own) &&
      (isBefore(indexed, own, read) || read.sources.includes(own.id)),
  );

/** Orders two transactions by whether an operation of the first has seen a write of the second. */
function link(
  evidence: Evidence,
  [transaction, op]: readonly [Transaction, Op],
  [writer, write]: readonly [Transaction, Op],
): void {
  const isSeen = op.isWrite ? hasReplaced(evidence, op, write) : hasRead(evidence, op, write);
  if (isSeen === undefined) return;
  const verb = op.isWrite ? 'replace' : 'see';
  const [from, to] = isSeen ? [writer, transaction] : [transaction, writer];
  if (from.later.has(to)) return;
  from.later.set(to, {
    operations: isSeen ? [write, op] : [op, write],
    reason: () => `${describeOp(op)} and did ${isSeen ? '' : 'not '}${verb} ${describeOp(write)}`,
  });
}

/** `undefined` if the record does not tell. */
function hasRead({ indexed, replacement }: Evidence, read: Op, write: Op): boolean | undefined {
  if (read.operation.kind === 'write') return undefined;
  const { version, values } = read.operation;
  const isCovered = coversWrite(version, write);
  if (isCovered !== undefined || values === undefined) return isCovered;
  const sources = operationsAt(indexed.operations, read.sources);
  if (sources.some((source) => source === write || replacement.replaces(source, write)))
    return true;
  if (sources.some((source) => replacement.replaces(write, source))) return false;
  const isUnwritten = values.length === 0 && !indexed.writesOfKey.get(read.key)?.some(isDelete);
  return isUnwritten ? false : undefined;
}

/** A validated put replaces all earlier puts. So one that it has not replaced comes later. */
function hasReplaced({ replacement }: Evidence, op: Op, write: Op): boolean | undefined {
  if (op.operation.kind === 'read' || !canReplace(op)) return undefined;
  if (replacement.replaces(op, write)) return true;
  const arePuts = !isDelete(op) && canReplace(write) && !isDelete(write);
  return arePuts ? coversWrite(op.operation.context, write) : undefined;
}

const coversWrite = (version: Version | undefined, { operation }: Op): boolean | undefined =>
  version === undefined || operation.kind === 'read' || operation.dot === undefined
    ? undefined
    : covers(version, operation.dot);

const endsBefore = ({ invocation }: IndexedAttempt, other: IndexedAttempt): boolean =>
  (invocation.answeredAtUs ?? Infinity) < (other.invocation.begunAtUs ?? -Infinity);

/** A validated read sees the writes of every run that was answered before its own began, at any level. */
function missedWrite(evidence: Evidence, reader: IndexedAttempt, read: Op): readonly Violation[] {
  const { attempts, writesOfKey } = evidence.indexed;
  const missed = writesOfKey.get(read.key)?.find((write) => {
    const writer = attempts[write.attempt];
    const isEarlier = writer?.status === 'committed' && endsBefore(writer, reader);
    return isEarlier && hasRead(evidence, read, write) === false;
  });
  if (missed === undefined) return [];
  const sentence = `${describeOp(read)}, although ${describeOp(missed)} was answered before its run began`;
  return [violation('stale-validated-read', sentence, [missed, read])];
}

/** The transactions that lie on a cycle or behind one. */
function unordered(transactions: readonly Transaction[]): readonly Transaction[] {
  const waits = new Map(transactions.map((transaction) => [transaction, 0]));
  const add = (transaction: Transaction, count: number): number => {
    const sum = (waits.get(transaction) ?? 0) + count;
    waits.set(transaction, sum);
    return sum;
  };
  for (const { later } of transactions) for (const next of later.keys()) add(next, 1);
  const free = transactions.filter((transaction) => waits.get(transaction) === 0);
  for (const { later } of free) {
    for (const next of later.keys()) if (add(next, -1) === 0) free.push(next);
  }
  return transactions.filter((transaction) => waits.get(transaction) !== 0);
}

function shortestCycle(transactions: readonly Transaction[]): readonly Edge[] | undefined {
  let shortest: readonly Edge[] | undefined;
  for (const start of unordered(transactions)) {
    const cycle = cycleThrough(start);
    if (cycle !== undefined && cycle.length < (shortest?.length ?? Infinity)) shortest = cycle;
    if (shortest?.length === 2) break;
  }
  return shortest;
}

/** Breadth first: a map is iterated in the order of its insertions. */
function cycleThrough(start: Transaction): readonly Edge[] | undefined {
  const paths = new Map<Transaction, readonly Edge[]>([[start, []]]);
  for (const [transaction, path] of paths) {
    for (const [next, edge] of transaction.later) {
      if (next === start) return [...path, edge];
      if (!paths.has(next)) paths.set(next, [...path, edge]);
    }
  }
  return undefined;
}

function cycleViolation(cycle: readonly Edge[]): Violation {
  const sentence = `No serial order fits: ${cycle.map(({ reason }) => reason()).join('; ')}`;
  const witness = cycle.flatMap(({ operations }) => operations);
  return { ...violation('no-serial-order', sentence, witness), key: undefined };
}

const nameOf = ({ attempt }: Transaction): string => attempt.invocation.id;
