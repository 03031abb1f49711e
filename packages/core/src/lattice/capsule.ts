/**
 * The capsule: the lattice that a key holds, with the metadata that orders it
 * (docs/internals/protocol.md#versions). Immutable plain data. A key keeps the kind of its first write until
 * it is deleted.
 */
import type { EncodedValue, WriterId } from '../base/ids.ts';
import type { Dependencies } from '../clock/dependencies.ts';
import type { HybridTimestamp } from '../clock/hybrid-clock.ts';
import type { VectorClock } from '../clock/vector-clock.ts';

/** Every kind of lattice. The types, joins and schemas are tables over this list, so none can be left out. */
export const capsuleKinds = ['register', 'counter', 'set', 'map', 'max'] as const;
export type CapsuleKind = (typeof capsuleKinds)[number];

/** The clock entry under which every LWW write counts: its counter is the write's hybrid timestamp. */
export const LWW_WRITER: WriterId = 'lww';

/** The writer of the tombstones that replace expired writes (`expiry.ts`). Its counts are timestamps. */
export const EXPIRY_WRITER: WriterId = 'expiry';

/**
 * One write to a register. With `counter` it is a dotted causal event, dot = (writer, counter).
 * Without, it is an LWW write: its dot is (`lww`, timestamp), its context covers every smaller LWW
 * write, and it carries no clock and no dependencies.
 */
export interface RegisterWrite {
  readonly writer: WriterId;
  readonly timestamp: HybridTimestamp;
  readonly counter?: number | undefined;
  /** The clock of the version that this write read and replaces; empty for a blind write and for LWW. */
  readonly context: VectorClock;
  readonly dependencies: Dependencies;
  /** `null` is a tombstone (the JSON value null is the text `'null'`). */
  readonly value: EncodedValue | null;
  /** When the key's owner deletes this write, in milliseconds since 1970. Omitted if it never does. */
  readonly expiresAtMs?: number | undefined;
}

/** Tombstones of the other lattice kinds that the key held earlier. */
interface AfterDelete {
  /**
   * One deleted capsule for each earlier kind; omitted if there is none. Each kind is joined separately, so a
   * late write of an earlier kind is still joined with the delete that removed it.
   */
  readonly tombstones?: readonly Capsule[] | undefined;
}

/** An antichain of writes, sorted by (timestamp, writer, counter), largest first. */
export interface RegisterCapsule extends AfterDelete {
  readonly kind: 'register';
  readonly writes: readonly RegisterWrite[];
}

/** The metadata of every kind but the register: a clock that counts merges, and joined dependencies. */
export interface MergedMetadata {
  /**
   * Hybrid timestamp of the last delete, 0 when there was none. Compared first and totally ordered,
   * so a delete resets the state and the pair stays a lattice; merges into an older epoch are
   * absorbed by the delete.
   */
  readonly epoch: HybridTimestamp;
  readonly clock: VectorClock;
  readonly dependencies: Dependencies;
  /**
   * Set only in a delta (`delta.ts`). The capsule may lack the merges that this clock counts. Never empty.
   */
  readonly base?: VectorClock | undefined;
}

/**
 * Per writer, the sums of all increments and of all decrements: both only grow, so their maximum is
 * the join.
 */
export interface CounterShare {
  readonly up: number;
  readonly down: number;
  /** The millionths that the exact sum has beyond `up`. Only a sum of over 15 digits needs any. */
  readonly upRest?: number | undefined;
  readonly downRest?: number | undefined;
}

export interface CounterCapsule extends MergedMetadata, AfterDelete {
  readonly kind: 'counter';
  readonly shares: ReadonlyMap<WriterId, CounterShare>;
}

export interface SetCapsule extends MergedMetadata, AfterDelete {
  readonly kind: 'set';
  readonly elements: ReadonlySet<EncodedValue>;
  /**
   * The set was stored with the former kind of entity tag and has not grown since. It keeps that tag,
   * because clients and the history still hold it.
   */
  readonly hasFormerTag?: boolean | undefined;
}

export interface MapField {
  readonly timestamp: HybridTimestamp;
  readonly writer: WriterId;
  readonly value: EncodedValue;
}

/** Fields merge one by one, each last-writer-wins by (timestamp, writer). */
export interface MapCapsule extends MergedMetadata, AfterDelete {
  readonly kind: 'map';
  readonly fields: ReadonlyMap<string, MapField>;
}

export interface MaxCapsule extends MergedMetadata, AfterDelete {
  readonly kind: 'max';
  /** `undefined` only as the bottom after a delete. */
  readonly max?: number | undefined;
}

export interface CapsulesByKind {
  readonly register: RegisterCapsule;
  readonly counter: CounterCapsule;
  readonly set: SetCapsule;
  readonly map: MapCapsule;
  readonly max: MaxCapsule;
}

/** The kinds that are written with `cloud.merge`. */
export type MergedKind = Exclude<CapsuleKind, 'register'>;
export type MergedCapsule = CapsulesByKind[MergedKind];
export type Capsule = CapsulesByKind[CapsuleKind];

interface OperandsByKind {
  readonly counter: { readonly kind: 'counter'; readonly add: number };
  readonly set: { readonly kind: 'set'; readonly elements: readonly EncodedValue[] };
  readonly map: {
    readonly kind: 'map';
    readonly fields: readonly (readonly [string, EncodedValue])[];
  };
  readonly max: { readonly kind: 'max'; readonly max: number };
}

/** The argument of `cloud.merge`, as `cloud.lattice.…` builds it. It has no writer or clock yet. */
export type MergeOperand = OperandsByKind[MergedKind];

/**
 * The state of a key. `'absent'`, a key that storage does not have, is the bottom of the lattice: its
 * version is the empty clock, and it is the unit of `joinCopies`. A deleted key is a capsule, not absent.
 */
export type CapsuleOrAbsent = Capsule | 'absent';
