/**
 * Builds capsules from an experiment's entries. An entry shows only a key's public state, so dots, contexts
 * and shares are chosen such that value and version are as stated and newer states replace older ones.
 */
import {
  compareVersions,
  coversVersion,
  fromVersionVector,
  type VersionVector,
} from '@stormglass/contract';
import type { LabEntry } from '@stormglass/contract/lab';
import {
  applyMerge,
  type Capsule,
  type CounterShare,
  type Dependencies,
  EMPTY_CLOCK,
  HYBRID_TICKS_PER_MS,
  isMismatch,
  type Key,
  EXPIRY_WRITER,
  LWW_WRITER,
  type MergeOperand,
  NO_DEPENDENCIES,
  type RegisterWrite,
  assert,
} from '@stormglass/core';
import { isPlainObject } from '@stormglass/runtime';
import { WALL_START_MS } from '@stormglass/simulator';

/** The writer of data that names none. */
const INITIAL_WRITER = 'init';
const INITIAL_TIMESTAMP = WALL_START_MS * HYBRID_TICKS_PER_MS;

/** All states of each key that an experiment names, oldest first. */
export type KeyStates = ReadonlyMap<Key, readonly LabEntry[]>;

const encode = (value: unknown): string => JSON.stringify(value);

/** The operand that merges the entry's value into a key; `undefined` for a register or a delete. */
export function operandOf({ key, kind = 'register', value }: LabEntry): MergeOperand | undefined {
  if (kind === 'register' || value === undefined) return undefined;
  if (kind === 'counter' && typeof value === 'number') return { kind, add: value };
  if (kind === 'max' && typeof value === 'number') return { kind, max: value };
  if (kind === 'set' && Array.isArray(value)) return { kind, elements: value.map(encode) };
  if (kind === 'map' && typeof value === 'object' && value !== null && isPlainObject(value)) {
    return { kind, fields: Object.entries(value).map(([name, field]) => [name, encode(field)]) };
  }
  const expected = { counter: 'a number', max: 'a number', set: 'an array', map: 'an object' }[
    kind
  ];
  throw new Error(`The key ${encode(key)} is a ${kind}, so its value must be ${expected}.`);
}

/** Returns `undefined` for an absent key. */
export function capsuleOf(entry: LabEntry, states: KeyStates): Capsule | undefined {
  const all = states.get(entry.key) ?? [];
  const history = all.slice(0, all.indexOf(entry) + 1);
  const timestamp = INITIAL_TIMESTAMP + history.length * 1_000 * HYBRID_TICKS_PER_MS;
  const dependencies = dependenciesOf(entry, states);
  const operand = operandOf(entry);
  if (operand === undefined) {
    const writes = registerWrites(entry, history, timestamp, dependencies);
    return writes.length === 0 ? undefined : { kind: 'register', writes };
  }
  const stamp = { writer: INITIAL_WRITER, counter: history.length, timestamp, dependencies };
  const merged = applyMerge(undefined, operand, stamp);
  assert(!isMismatch(merged) && merged.kind !== 'register', 'An absent key accepts any merge');
  const clock = entry.version === undefined ? merged.clock : fromVersionVector(entry.version);
  if (merged.kind !== 'counter') return { ...merged, clock };
  return { ...merged, clock, shares: new Map([[INITIAL_WRITER, shareAfter(history)]]) };
}

/** Leaves out dependencies that no state of the experiment meets, since a read would wait for them. */
function dependenciesOf({ dependencies = {} }: LabEntry, states: KeyStates): Dependencies {
  const met = Object.entries(dependencies).filter(([key, required]) =>
    (states.get(key) ?? []).some(({ version = {} }) => coversVersion(version, required)),
  );
  return new Map(met.map(([key, version]) => [key, fromVersionVector(version)]));
}

function shareAfter(history: readonly LabEntry[]): CounterShare {
  const share = { up: 0, down: 0 };
  for (const { value } of history) {
    if (typeof value !== 'number') continue;
    if (value >= share.up - share.down) share.up = value + share.down;
    else share.down = share.up - value;
  }
  return share;
}

function registerWrites(
  entry: LabEntry,
  history: readonly LabEntry[],
  timestamp: number,
  dependencies: Dependencies,
): RegisterWrite[] {
  const siblings = siblingsIn(entry);
  const version = entry.version ?? inventVersion(siblings.length, history.length, timestamp);
  const unused = writersOf(version, history).filter((id) =>
    siblings.every(
      ({ writer, value }) => writer !== id && (id !== EXPIRY_WRITER || value === undefined),
    ),
  );
  // The context has all of the version but the siblings' own dots.
  const context = new Map(Object.entries(version));
  const dots = new Set<string>();
  const writes = siblings.map((sibling, index): RegisterWrite => {
    const named =
      sibling.writer !== undefined && Object.hasOwn(version, sibling.writer)
        ? sibling.writer
        : undefined;
    const isLww = sibling.timestamp !== undefined && sibling.timestamp === version[LWW_WRITER];
    const writer = isLww ? LWW_WRITER : (named ?? unused.find((id) => !dots.has(id)) ?? LWW_WRITER);
    const counter = context.get(writer);
    if (counter === undefined) {
      throw new Error(
        `The version of ${encode(entry.key)} has fewer writers than the key has values.`,
      );
    }
    dots.add(writer);
    if (counter > 1) context.set(writer, counter - 1);
    else context.delete(writer);
    const value = sibling.value === undefined ? null : encode(sibling.value);
    return writer === LWW_WRITER
      ? {
          writer: sibling.writer ?? INITIAL_WRITER,
          timestamp: counter,
          context: EMPTY_CLOCK,
          dependencies: NO_DEPENDENCIES,
          value,
        }
      : {
          writer,
          counter,
          timestamp: sibling.timestamp ?? timestamp - index,
          context,
          dependencies,
          value,
        };
  });
  const counter = version[EXPIRY_WRITER];
  if (counter === undefined || writes.some((write) => write.counter !== undefined)) return writes;
  // An LWW write has no context, so the tombstone of an earlier expiry stands beside it.
  context.delete(EXPIRY_WRITER);
  const expiry = {
    writer: EXPIRY_WRITER,
    counter,
    timestamp: 0,
    context,
    dependencies,
    value: null,
  };
  return [...writes, expiry];
}

/** A version without a value is a tombstone. */
function siblingsIn({
  siblings = [],
  value,
  version = {},
}: LabEntry): NonNullable<LabEntry['siblings']> {
  if (siblings.length > 0) return siblings;
  return value === undefined && Object.keys(version).length === 0 ? [] : [{ value }];
}

function inventVersion(siblings: number, counter: number, timestamp: number): VersionVector {
  const writers = Array.from(
    { length: siblings > 1 ? siblings : 0 },
    (_, at) => `${INITIAL_WRITER}-${at + 1}`,
  );
  return { [LWW_WRITER]: timestamp, ...Object.fromEntries(writers.map((id) => [id, counter])) };
}

/** The causal writers of a version. Those whose last write is in no older state come first. */
function writersOf(version: VersionVector, history: readonly LabEntry[]): string[] {
  const others = history
    .map((entry) => entry.version ?? {})
    .filter((other) => compareVersions(other, version) !== 'same');
  const age = (writer: string): number =>
    others.filter((other) => other[writer] === version[writer]).length;
  return Object.keys(version)
    .filter((writer) => writer !== LWW_WRITER)
    .toSorted((a, b) => age(a) - age(b));
}
