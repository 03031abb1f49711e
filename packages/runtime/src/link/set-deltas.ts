/**
 * Sends a large set as what it adds to a recent one of the same key. Every merge into a set carries the
 * whole set, which would otherwise be encoded, validated and hashed anew at each hop.
 *
 * Both ends of a link remember and forget sets by the same rule. The frame's `setBases` names the base of
 * each delta by its size.
 */
import {
  type Capsule,
  type EncodedValue,
  grownSet,
  growthOf,
  type Key,
  must,
  totalLength,
} from '@stormglass/core';
import type { WireMessage } from '../protocol/link-frame.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { LinkLimits } from './link-limits.ts';
import { withEachCapsule } from './message-capsules.ts';

type Elements = ReadonlySet<EncodedValue>;
type Limits = LinkLimits['sets'];

/** The base of a set that travels whole. */
const NO_BASE = 0;
/** Estimated overhead of an element. */
const ELEMENT_BYTES = 64;
/** Each base that is tried costs a pass over the set. */
const TRIED_BASES_MAX = 3;

interface RecentSet {
  readonly key: Key;
  readonly elements: Elements;
  readonly bytes: number;
  readonly heartbeat: number;
}

const bytesOf = (elements: Elements): number =>
  totalLength(elements) + ELEMENT_BYTES * elements.size;

abstract class SetDeltas {
  protected readonly limits: Limits;
  /** Newest first. */
  protected recent: readonly RecentSet[] = [];
  #heartbeats = 0;

  constructor(limits: Limits) {
    this.limits = limits;
  }

  /** Call this for each ping and pong, in the order of the frames. */
  noteHeartbeat(): void {
    this.#heartbeats += 1;
    const { heartbeatsMax } = this.limits;
    this.recent = this.recent.filter((set) => this.#heartbeats - set.heartbeat < heartbeatsMax);
  }

  protected remember(key: Key, elements: Elements, bytes: number): void {
    const others = this.recent.filter(
      (set) => set.key !== key || set.elements.size !== elements.size,
    );
    let total = 0;
    this.recent = [{ key, elements, bytes, heartbeat: this.#heartbeats }, ...others]
      .slice(0, this.limits.countMax)
      .filter((set) => (total += set.bytes) <= this.limits.bytesMax);
  }
}

/** Maps the sets that go to a cache or come from a sink. `position` counts them from 0. */
function withEachSet(
  message: RoleMessage,
  change: (elements: Elements, key: Key, position: number) => Elements,
): RoleMessage {
  let position = -1;
  const changeSet = (capsule: Capsule, key: Key): Capsule =>
    capsule.kind === 'set'
      ? { ...capsule, elements: change(capsule.elements, key, (position += 1)) }
      : capsule;
  return message.type === 'scheduler.sink'
    ? withEachWrite(message, changeSet)
    : withEachCapsule(message, changeSet);
}

function withEachWrite(
  message: Extract<RoleMessage, { type: 'scheduler.sink' }>,
  change: (capsule: Capsule, key: Key) => Capsule,
): RoleMessage {
  const { session } = message;
  if (!session.writes.values().some(({ kind }) => kind === 'set')) return message;
  const writes = session.writes.entries().map(([key, one]) => [key, change(one, key)] as const);
  return { ...message, session: { ...session, writes: new Map(writes) } };
}

export class SetDeltaEncoder extends SetDeltas {
  /** Returns the same frame if it has no large set. */
  encode(frame: WireMessage): WireMessage {
    let setBases: Map<number, number> | undefined;
    const message = withEachSet(frame.message, (elements, key, position) => {
      if (elements.size < this.limits.sizeMin) return elements;
      const { baseSize, added } = this.#deltaOf(key, elements);
      (setBases ??= new Map()).set(position, baseSize);
      return added;
    });
    return setBases === undefined ? frame : { setBases, ...frame, message };
  }

  #deltaOf(key: Key, elements: Elements): { readonly baseSize: number; readonly added: Elements } {
    const bases = this.recent.filter(
      (set) => set.key === key && set.elements.size <= elements.size,
    );
    for (const base of bases.slice(0, TRIED_BASES_MAX)) {
      const added = new Set(
        growthOf(base.elements, elements) ?? elements.difference(base.elements),
      );
      if (base.elements.size + added.size !== elements.size) continue;
      this.remember(key, elements, base.bytes + bytesOf(added));
      return { baseSize: base.elements.size, added };
    }
    this.remember(key, elements, bytesOf(elements));
    return { baseSize: NO_BASE, added: elements };
  }
}

export class SetDeltaDecoder extends SetDeltas {
  /** Throws on a delta whose base is unknown. */
  decode(wire: WireMessage): WireMessage {
    if (wire.setBases === undefined) return wire;
    const { setBases, ...frame } = wire;
    const message = withEachSet(frame.message, (received, key, position) => {
      const baseSize = setBases.get(position);
      return baseSize === undefined ? received : this.#wholeOf(key, baseSize, received);
    });
    return { ...frame, message };
  }

  #wholeOf(key: Key, baseSize: number, added: Elements): Elements {
    if (baseSize === NO_BASE) {
      this.remember(key, added, bytesOf(added));
      return added;
    }
    const base = must(
      this.recent.find((set) => set.key === key && set.elements.size === baseSize),
      'a set is sent before its deltas',
    );
    const elements = grownSet(base.elements, added);
    this.remember(key, elements, base.bytes + bytesOf(added));
    return elements;
  }
}
