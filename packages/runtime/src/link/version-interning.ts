/**
 * Interns the versions that a worker reports for validation. Runs read the same versions again and again, so
 * a key and its version cross the link once, and afterwards as a number in the frame's `versionNumbers`.
 */
import { copyOfText, type Key, must, type VectorClock } from '@stormglass/core';
import type { WireMessage } from '../protocol/link-frame.ts';
import type { LinkLimits } from './link-limits.ts';

type Limits = LinkLimits['versions'];

/** In place of a number: the next entry that the frame spells out. */
const SPELLED_OUT = -1;

interface KnownVersion {
  readonly number: number;
  readonly key: Key;
  version: VectorClock;
}

/** The last version that was sent of each key. Both ends change it by one rule, so their tables agree. */
class KnownVersions {
  readonly byKey = new Map<Key, KnownVersion>();
  readonly byNumber: KnownVersion[] = [];
  readonly #limits: Limits;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  /** Call before each frame. Empties the table if it might overflow within that frame. */
  makeRoom(count: number): void {
    if (this.byNumber.length + count <= this.#limits.keysMax) return;
    this.byKey.clear();
    this.byNumber.length = 0;
  }

  set(key: Key, version: VectorClock): void {
    const { keysMax, keyLengthMax, writersMax } = this.#limits;
    if (key.length > keyLengthMax || version.size > writersMax) return;
    const known = this.byKey.get(key);
    if (known !== undefined) known.version = version;
    else if (this.byNumber.length < keysMax) {
      // A slice would keep its whole message alive.
      const added = { number: this.byNumber.length, key: copyOfText(key), version };
      this.byKey.set(added.key, added);
      this.byNumber.push(added);
    }
  }
}

export class VersionEncoder {
  readonly #keysMin: number;
  readonly #known: KnownVersions;

  constructor(limits: Limits) {
    this.#keysMin = limits.keysMin;
    this.#known = new KnownVersions(limits);
  }

  /** Returns the same frame unless it is the result of a run that has only read, and has many versions. */
  encode(frame: WireMessage): WireMessage {
    const { message } = frame;
    if (message.type !== 'scheduler.sink' || message.session.writes.size > 0) return frame;
    const { session } = message;
    if (session.validated === undefined || session.validated.size < this.#keysMin) return frame;
    this.#known.makeRoom(session.validated.size);
    const versionNumbers: number[] = [];
    const validated = new Map<Key, VectorClock>();
    for (const [key, version] of session.validated) {
      const known = this.#known.byKey.get(key);
      // A cache has one object for each version.
      if (known?.version === version) versionNumbers.push(known.number);
      else {
        versionNumbers.push(SPELLED_OUT);
        validated.set(key, version);
        this.#known.set(key, version);
      }
    }
    return {
      ...frame,
      message: { ...message, session: { ...session, validated } },
      versionNumbers,
    };
  }
}

export class VersionDecoder {
  readonly #known: KnownVersions;

  constructor(limits: Limits) {
    this.#known = new KnownVersions(limits);
  }

  /** Throws unless the numbers and the entries that are spelled out fit together. */
  decode(wire: WireMessage): WireMessage {
    if (wire.versionNumbers === undefined) return wire;
    const { versionNumbers, message, ...frame } = wire;
    if (message.type !== 'scheduler.sink' || message.session.validated === undefined)
      throw new Error('The numbers of versions came without their result');
    this.#known.makeRoom(versionNumbers.length);
    const spelledOut = message.session.validated.entries();
    const validated = new Map<Key, VectorClock>();
    for (const number of versionNumbers) {
      if (number === SPELLED_OUT) {
        const [key, version] = must(spelledOut.next().value, 'a new version is spelled out');
        validated.set(key, version);
        this.#known.set(key, version);
      } else {
        const known = must(this.#known.byNumber[number], 'a version is sent before its number');
        validated.set(known.key, known.version);
      }
    }
    if (spelledOut.next().done !== true) throw new Error('A version came without its number');
    return { ...frame, message: { ...message, session: { ...message.session, validated } } };
  }
}
