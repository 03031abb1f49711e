/**
 * Sends a large set as what it adds to a recent one of the same key. Every merge into a set carries the
 * whole set, which would otherwise be encoded, validated and hashed anew at each hop.
 *
 * Both ends of a link remember and forget sets by the same rule. A delta names its base by size, in an
 * element that is not JSON and so no user's element.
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
import type { RoleMessage } from '@stormglass/runtime';
import { withEachCapsule } from './message-capsules.ts';

type Elements = ReadonlySet<EncodedValue>;

/** Begins the first element of a delta. */
const MARK = '#';
/** Smaller sets always travel whole. */
const SIZE_MIN = 500;
/** Limits on the remembered sets. The oldest are forgotten first. */
const RECENT_MAX = { count: 32, bytes: 96 * 1024 * 1024 };
/** Estimated overhead of an element. */
const ELEMENT_BYTES = 64;
/** A set is forgotten after this many pings or pongs, which are a clock that both ends share. */
const HEARTBEATS_MAX = 30;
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
  /** Newest first. */
  protected recent: readonly RecentSet[] = [];
  #heartbeats = 0;

  /** Call this for each ping and pong, in the order of the frames. */
  noteHeartbeat(): void {
    this.#heartbeats += 1;
    this.recent = this.recent.filter((set) => this.#heartbeats - set.heartbeat < HEARTBEATS_MAX);
  }

  /** Converts the sets that go to a cache or come from a sink. Returns the same message if none changes. */
  convert(message: RoleMessage): RoleMessage {
    let isChanged = false;
    const change = (capsule: Capsule, key: Key): Capsule => {
      if (capsule.kind !== 'set') return capsule;
      const elements = this.convertSet(key, capsule.elements);
      isChanged ||= elements !== capsule.elements;
      return { ...capsule, elements };
    };
    const converted =
      message.type === 'scheduler.sink'
        ? withEachWrite(message, change)
        : withEachCapsule(message, change);
    return isChanged ? converted : message;
  }

  protected abstract convertSet(key: Key, elements: Elements): Elements;

  protected remember(key: Key, elements: Elements, bytes: number): void {
    const others = this.recent.filter(
      (set) => set.key !== key || set.elements.size !== elements.size,
    );
    let total = 0;
    this.recent = [{ key, elements, bytes, heartbeat: this.#heartbeats }, ...others]
      .slice(0, RECENT_MAX.count)
      .filter((set) => (total += set.bytes) <= RECENT_MAX.bytes);
  }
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
  /** Call this when a converted message was not sent. The sets that only the decoder has do no harm. */
  forget(): void {
    this.recent = [];
  }

  protected convertSet(key: Key, elements: Elements): Elements {
    if (elements.size < SIZE_MIN) return elements;
    const bases = this.recent.filter(
      (set) => set.key === key && set.elements.size <= elements.size,
    );
    for (const base of bases.slice(0, TRIED_BASES_MAX)) {
      const added = new Set(
        growthOf(base.elements, elements) ?? elements.difference(base.elements),
      );
      if (base.elements.size + added.size !== elements.size) continue;
      this.remember(key, elements, base.bytes + bytesOf(added));
      return new Set([`${MARK}${base.elements.size}`, ...added]);
    }
    this.remember(key, elements, bytesOf(elements));
    return elements;
  }
}

/** `convert` throws on a delta whose base is unknown. */
export class SetDeltaDecoder extends SetDeltas {
  protected convertSet(key: Key, received: Elements): Elements {
    const [first = ''] = received;
    if (!first.startsWith(MARK)) {
      if (received.size >= SIZE_MIN) this.remember(key, received, bytesOf(received));
      return received;
    }
    const size = Number(first.slice(MARK.length));
    const base = must(
      this.recent.find((set) => set.key === key && set.elements.size === size),
      'a set is sent before its deltas',
    );
    const added = new Set(received.values().drop(1));
    const elements = grownSet(base.elements, added);
    this.remember(key, elements, base.bytes + bytesOf(added));
    return elements;
  }
}
