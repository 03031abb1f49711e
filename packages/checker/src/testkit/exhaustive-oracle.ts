/**
 * The definitions, evaluated by exhaustive search on small histories: CC, CCv and CM over all partial
 * orders, RA and TCC over all commit orders.
 */

export interface SmallOperation {
  readonly isWrite: boolean;
  readonly key: string;
  /** The value written or read; null is the initial value. */
  readonly value: string | null;
}

export interface SmallHistory {
  readonly operations: readonly SmallOperation[];
  /** Session order: operation → bit set of its predecessors. */
  readonly so: readonly number[];
  /** Operation → bit set of the operations of its session, itself included. */
  readonly session: readonly number[];
}

const has = (bits: number, index: number): boolean => (bits & (1 << index)) !== 0;

const posets = new Map<number, readonly (readonly number[])[]>();

/** All strict partial orders of `size` elements, as a bit set of predecessors per element. */
function partialOrders(size: number): readonly (readonly number[])[] {
  const known = posets.get(size);
  if (known !== undefined) return known;
  if (size === 0) return [[]];
  const found: number[][] = [];
  const last = size - 1;
  for (const smaller of partialOrders(last)) {
    for (let below = 0; below < 1 << last; below += 1) {
      if (!smaller.every((before, one) => !has(below, one) || (before & ~below) === 0)) continue;
      for (let above = 0; above < 1 << last; above += 1) {
        if ((above & below) !== 0) continue;
        const isClosed = smaller.every((before, one) => has(above, one) || (before & above) === 0);
        // Transitivity: every element below the new one must be below every element above it.
        const isLinked = smaller.every(
          (before, one) => !has(above, one) || (below & ~before) === 0,
        );
        if (!isClosed || !isLinked) continue;
        const order = smaller.map((before, index) =>
          has(above, index) ? before | (1 << last) : before,
        );
        found.push([...order, below]);
      }
    }
  }
  posets.set(size, found);
  return found;
}

/** Whether some order of `chosen` that respects `before` gives every read in `kept` its value. */
function isExplained(
  { operations }: SmallHistory,
  before: readonly number[],
  { chosen, kept }: { readonly chosen: number; readonly kept: number },
): boolean {
  const go = (left: number, state: ReadonlyMap<string, string | null>): boolean => {
    if (left === 0) return true;
    for (const [index, { isWrite, key, value }] of operations.entries()) {
      if (!has(left, index) || ((before[index] ?? 0) & left) !== 0) continue;
      if (!isWrite && has(kept, index) && (state.get(key) ?? null) !== value) continue;
      const next = isWrite ? new Map(state).set(key, value) : state;
      if (go(left & ~(1 << index), next)) return true;
    }
    return false;
  };
  return go(chosen, new Map());
}

function hasOrder(history: SmallHistory, suits: (before: readonly number[]) => boolean): boolean {
  return partialOrders(history.operations.length).some(
    (before) =>
      before.every((bits, one) => ((history.so[one] ?? 0) & ~bits) === 0) && suits(before),
  );
}

/** Each read is explained by some ordering of what is before it. */
export function isCausal(history: SmallHistory): boolean {
  return hasOrder(history, (before) =>
    before.every((bits, index) =>
      isExplained(history, before, { chosen: bits | (1 << index), kept: 1 << index }),
    ),
  );
}

/** For each operation, one ordering explains all earlier reads of its session together. */
export function isCausalMemory(history: SmallHistory): boolean {
  return hasOrder(history, (before) =>
    before.every((bits, index) => {
      const kept = ((history.so[index] ?? 0) & (history.session[index] ?? 0)) | (1 << index);
      return isExplained(history, before, { chosen: bits | (1 << index), kept });
    }),
  );
}

/** One total order of everything decides for everybody. */
export function isCausallyConvergent(history: SmallHistory): boolean {
  const { operations } = history;
  return hasOrder(history, (before) =>
    linearOrders(before, (1 << operations.length) - 1).some((order) =>
      operations.every(({ isWrite, key, value }, index) => {
        if (isWrite) return true;
        const last = order.findLast(
          (other) =>
            has(before[index] ?? 0, other) &&
            operations[other]?.isWrite === true &&
            operations[other].key === key,
        );
        return (last === undefined ? null : operations[last]?.value) === value;
      }),
    ),
  );
}

function linearOrders(before: readonly number[], left: number): readonly (readonly number[])[] {
  if (left === 0) return [[]];
  return before.flatMap((bits, index) => {
    if (!has(left, index) || (bits & left) !== 0) return [];
    return linearOrders(before, left & ~(1 << index)).map((rest) => [index, ...rest]);
  });
}

export interface SmallTransaction {
  readonly operations: readonly SmallOperation[];
  /** Bits of the transactions before it in its session. */
  readonly so: number;
}

/** Whether some commit order explains all reads, with direct or transitive visibility. */
export function hasCommitOrder(
  transactions: readonly SmallTransaction[],
  isTransitive: boolean,
): boolean {
  const writes = transactions.map(({ operations }) => {
    const last = new Map<string, string | null>();
    for (const { isWrite, key, value } of operations) if (isWrite) last.set(key, value);
    return last;
  });
  const readFrom = transactions.map(({ operations }, reader) =>
    externalReads(operations).reduce((bits, { key, value }) => {
      const writer = writes.findIndex((last, one) => one !== reader && last.get(key) === value);
      return writer < 0 ? bits : bits | (1 << writer);
    }, 0),
  );
  const direct = transactions.map(({ so }, one) => so | (readFrom[one] ?? 0));
  const visible = isTransitive ? closure(direct) : direct;
  if (!transactions.every(({ operations }) => readsOwnWrites(operations))) return false;
  return linearOrders(direct, (1 << transactions.length) - 1).some((order) =>
    transactions.every(({ operations }, reader) =>
      externalReads(operations).every(({ key, value }) => {
        const last = order.findLast(
          (one) => has(visible[reader] ?? 0, one) && writes[one]?.has(key) === true,
        );
        return (last === undefined ? null : writes[last]?.get(key)) === value;
      }),
    ),
  );
}

function externalReads(operations: readonly SmallOperation[]): readonly SmallOperation[] {
  return operations.filter(
    ({ isWrite, key }, index) =>
      !isWrite && !operations.slice(0, index).some((other) => other.isWrite && other.key === key),
  );
}

function readsOwnWrites(operations: readonly SmallOperation[]): boolean {
  return operations.every(({ isWrite, key, value }, index) => {
    const own = operations.slice(0, index).findLast((other) => other.isWrite && other.key === key);
    return isWrite || own === undefined || own.value === value;
  });
}

function closure(direct: readonly number[]): readonly number[] {
  const all = [...direct];
  for (let round = 0; round < all.length; round += 1) {
    for (const [row, bits] of all.entries()) {
      all[row] = all.reduce(
        (joined, other, index) => (has(bits, index) ? joined | other : joined),
        bits,
      );
    }
  }
  return all;
}
