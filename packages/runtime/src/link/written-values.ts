/**
 * Avoids sending large values back to the worker that wrote them. Such a value would come back twice: in a
 * push and in `cache.finish`. Instead, the worker keeps the value under a number, and the server sends only
 * the number.
 *
 * Only the server decides when a number is no longer in use. The worker learns this only after the last frame
 * that uses the number, so it always has the value that it needs.
 */
import { type Capsule, type Key, must, type RegisterWrite } from '@stormglass/core';
import type { LinkFrame, NumberedFrame, WireMessage } from '../protocol/link-frame.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { LinkLimits } from './link-limits.ts';
import { withEachCapsule } from './message-capsules.ts';

type Limits = LinkLimits['values'];

/** One end's table, which the encoder and the decoder of that end share. */
export interface WrittenValues {
  encode(frame: LinkFrame): NumberedFrame;
  decode(wire: NumberedFrame): LinkFrame;
  /** Reports that the last encoded frame was not sent. */
  markUnsent(): void;
}

/** The value that a session has put. A session holds exactly one write for each register that it has put. */
const putValueOf = (capsule: Capsule | undefined): string | undefined =>
  capsule?.kind === 'register' ? (capsule.writes[0]?.value ?? undefined) : undefined;

/** Maps the values of a message's registers. `position` counts their writes from 0. */
function withEachValue(
  message: RoleMessage,
  change: (value: RegisterWrite['value'], position: number, key: Key) => RegisterWrite['value'],
): RoleMessage {
  let position = -1;
  return withEachCapsule(message, (capsule, key) => {
    if (capsule.kind !== 'register') return capsule;
    const writes = capsule.writes.map((write) => {
      const value = change(write.value, (position += 1), key);
      return value === write.value ? write : { ...write, value };
    });
    const isSame = writes.every((write, at) => write === capsule.writes[at]);
    return isSame ? capsule : { ...capsule, writes };
  });
}

export class WorkerValues implements WrittenValues {
  readonly #lengthMin: number;
  readonly #values = new Map<number, string>();
  #last = 0;
  #lastBeforeFrame = 0;

  constructor({ lengthMin }: Limits) {
    this.#lengthMin = lengthMin;
  }

  get size(): number {
    return this.#values.size;
  }

  encode(frame: LinkFrame): NumberedFrame {
    this.#lastBeforeFrame = this.#last;
    if (frame.type !== 'message' || !('session' in frame.message)) return frame;
    let writeNumbers: Map<Key, number> | undefined;
    for (const [key, capsule] of frame.message.session.writes) {
      const value = putValueOf(capsule);
      if (value === undefined || value.length < this.#lengthMin) continue;
      this.#values.set((this.#last += 1), value);
      (writeNumbers ??= new Map()).set(key, this.#last);
    }
    return writeNumbers === undefined ? frame : { ...frame, writeNumbers };
  }

  markUnsent(): void {
    for (let number = this.#last; number > this.#lastBeforeFrame; number -= 1)
      this.#values.delete(number);
  }

  decode(wire: NumberedFrame): LinkFrame {
    if (!('numbersInUse' in wire) || wire.numbersInUse === undefined) return wire;
    const { numbersInUse, ...frame } = wire;
    const restored = frame.type === 'message' ? this.#restored(frame) : frame;
    for (const number of this.#values.keys()) {
      if (number <= numbersInUse.last && !numbersInUse.kept.includes(number))
        this.#values.delete(number);
    }
    return restored;
  }

  #restored({ valueNumbers, ...frame }: WireMessage): WireMessage {
    const message = withEachValue(frame.message, (value, position) => {
      const number = valueNumbers?.get(position);
      if (number === undefined) return value;
      return must(this.#values.get(number), 'a value is kept while its number is in use');
    });
    return { ...frame, message };
  }
}

interface Received {
  readonly key: Key;
  readonly value: string;
  pings: number;
}

export class ServerValues implements WrittenValues {
  readonly #limits: Limits;
  /** Oldest first. */
  readonly #values = new Map<number, Received>();
  #length = 0;
  #last = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  decode(wire: NumberedFrame): LinkFrame {
    if (wire.type !== 'message' || wire.writeNumbers === undefined) return wire;
    const { writeNumbers, ...frame } = wire;
    const writes = 'session' in frame.message ? frame.message.session.writes : undefined;
    for (const [key, number] of writeNumbers) {
      const value = putValueOf(writes?.get(key)) ?? '';
      if (number <= this.#last || value.length < this.#limits.lengthMin)
        throw new Error('A number is not that of the next large write');
      this.#last = number;
      this.#values.set(number, { key, value, pings: 0 });
      this.#length += value.length;
    }
    for (const oldest of this.#values.keys()) {
      if (this.#length > this.#limits.lengthMax) this.#drop(oldest);
    }
    return frame;
  }

  encode(frame: LinkFrame): NumberedFrame {
    if (frame.type === 'message' && this.#values.size > 0) return this.#numbered(frame);
    if (frame.type !== 'ping' || this.#last === 0) return frame;
    for (const [number, received] of this.#values) {
      if ((received.pings += 1) > this.#limits.pingsMax) this.#drop(number);
    }
    return { ...frame, numbersInUse: this.#inUse() };
  }

  /** Nothing needs undoing, because the next ping again lists the numbers in use. */
  markUnsent(): void {}

  #numbered(frame: WireMessage): WireMessage {
    const valueNumbers = new Map<number, number>();
    const message = withEachValue(frame.message, (value, position, key) => {
      if (value === null || value.length < this.#limits.lengthMin) return value;
      const found = this.#values
        .entries()
        .find(([, one]) => one.key === key && one.value === value);
      if (found === undefined) return value;
      valueNumbers.set(position, found[0]);
      return '';
    });
    if (valueNumbers.size === 0) return frame;
    if (message.type === 'cache.finish')
      for (const number of valueNumbers.values()) this.#drop(number);
    return { ...frame, message, valueNumbers, numbersInUse: this.#inUse() };
  }

  #inUse(): NonNullable<WireMessage['numbersInUse']> {
    return { last: this.#last, kept: [...this.#values.keys()] };
  }

  #drop(number: number): void {
    this.#length -= this.#values.get(number)?.value.length ?? 0;
    this.#values.delete(number);
  }
}
