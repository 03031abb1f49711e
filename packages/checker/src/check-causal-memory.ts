/**
 * Causal memory (CM): one ordering explains all reads of a session, so a session never reorders
 * concurrent writes. Checked by saturation per session, which suits a few thousand operations.
 */
import { checkCausal, isInitialRead, wholeEvidence } from './check-causal.ts';
import type { Evidence } from './evidence.ts';
import type { RecordedHistory } from './history.ts';
import type { Op } from './indexed-history.ts';
import { describeOp, violation, type Violation } from './violation.ts';

export function checkCausalMemory(history: RecordedHistory): readonly Violation[] {
  const { cc } = checkCausal(history);
  if (cc.length > 0) return cc;
  const evidence = wholeEvidence(history);
  if (!('order' in evidence)) return evidence.violations;
  for (const { operations } of evidence.indexed.sessions) {
    const last = operations.findLast(({ isExcluded }) => !isExcluded);
    if (last === undefined) continue;
    const found = checkSession(evidence, last, operations);
    if (found !== undefined) return [found];
  }
  return [];
}

/** A bit matrix of the happened-before relation that one session must observe. */
class Before {
  readonly #words: number;
  readonly #bits: Uint32Array;
  readonly #size: number;

  constructor(size: number) {
    this.#size = size;
    this.#words = Math.ceil(size / 32);
    this.#bits = new Uint32Array(size * this.#words);
  }

  has(operation: number, before: number): boolean {
    const word = this.#bits[operation * this.#words + (before >>> 5)] ?? 0;
    return (word & (1 << (before & 31))) !== 0;
  }

  set(operation: number, before: number): void {
    const at = operation * this.#words + (before >>> 5);
    this.#bits[at] = (this.#bits[at] ?? 0) | (1 << (before & 31));
  }

  /** Adds the edge `before` → `operation` and keeps the relation transitively closed. */
  add(before: number, operation: number): void {
    for (let row = 0; row < this.#size; row += 1) {
      if (row !== operation && !this.has(row, operation)) continue;
      for (let word = 0; word < this.#words; word += 1) {
        const at = row * this.#words + word;
        const more = this.#bits[before * this.#words + word] ?? 0;
        this.#bits[at] = (this.#bits[at] ?? 0) | more;
      }
      this.set(row, before);
    }
  }
}

function checkSession(
  { indexed, past }: Evidence,
  last: Op,
  session: readonly Op[],
): Violation | undefined {
  const known = indexed.operations.filter(({ id }) => id === last.id || past.includes(last.id, id));
  const place = new Map(known.map(({ id }, index) => [id, index]));
  const before = new Before(known.length);
  for (const [row, { id }] of known.entries()) {
    for (const [column, { id: other }] of known.entries()) {
      if (past.includes(id, other)) before.set(row, column);
    }
  }
  const picks = session.filter(isPick);
  const writes = known.filter(({ isWrite }) => isWrite);
  const at = (op: Op): number => place.get(op.id) ?? 0;
  let isStable = false;
  while (!isStable) {
    isStable = true;
    for (const read of picks) {
      const source = indexed.operations[read.sources[0] ?? -1];
      for (const write of writes) {
        if (write.key !== read.key || write === source) continue;
        if (!before.has(at(read), at(write))) continue;
        if (isInitialRead(indexed, read) || source === undefined) {
          const sentence = `${describeOp(read)}, and its session has to put ${describeOp(write)} before it`;
          return violation('session-init-read', sentence, [write, read]);
        }
        if (before.has(at(write), at(source))) {
          const sentence = `${describeOp(read)}, and its session has to put ${describeOp(write)} in between`;
          return violation('session-order', sentence, [source, write, read]);
        }
        if (before.has(at(source), at(write))) continue;
        before.add(at(write), at(source));
        isStable = false;
      }
    }
  }
  return undefined;
}

/** Only plain gets need arbitration: a read of all siblings returns every concurrent write. */
function isPick({ operation, isExcluded, sources }: Op): boolean {
  return operation.kind === 'read' && !isExcluded && operation.isPick && sources.length < 2;
}
