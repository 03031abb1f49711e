/**
 * The true causal past of each event in a witness scenario, as a bit set. It is propagated along
 * delivered messages and returned values, without looking at versions.
 */
import type { EventRecord, ReadRecord } from '@stormglass/contract';
import { callAddress, siblingsOf } from '@stormglass/core';
import type { Capsule } from '@stormglass/core';
import type { RoleMessage } from '@stormglass/runtime';
import { labelOf, WITNESSED_KEYS, type Testimony } from './witness-scenario.ts';

export type Observation = EventRecord | { readonly to: string; readonly message: RoleMessage };

const labelsIn = (capsule: Capsule): readonly unknown[] =>
  capsule.kind === 'register'
    ? siblingsOf(capsule).map(({ value }): unknown => JSON.parse(value!))
    : [];

/** A call address without its executor. */
const shortName = (address: unknown): string =>
  String(address).slice(String(address).indexOf('#') + 1);

export class GroundTruth {
  readonly #testimonies: ReadonlyMap<string, Testimony>;
  /** The current causal past of each call, invocation, stored key, result and mail. */
  readonly #known = new Map<string, bigint>();
  readonly #operations = new Map<string, number>();
  /** Delivered mail, by channel and number. */
  readonly #mail = new Map<string, unknown>();
  /** Cache and key → the labels in the last push delivered. */
  readonly #delivered = new Map<string, readonly unknown[]>();
  readonly #taken: { place: string; stored: bigint; known: bigint }[] = [];
  /** By `seq`: the event itself and all before it. */
  readonly pasts: bigint[] = [];

  constructor(observations: readonly Observation[], testimonies: ReadonlyMap<string, Testimony>) {
    this.#testimonies = testimonies;
    for (const observation of observations) {
      if ('seq' in observation)
        this.pasts.push(this.#happen(observation, 1n << BigInt(observation.seq)));
      else this.#deliver(observation.to, observation.message);
    }
  }

  #of(...names: readonly string[]): bigint {
    return names.reduce((all, name) => all | (this.#known.get(name) ?? 0n), 0n);
  }

  #learn(name: string, knowledge: bigint): bigint {
    this.#known.set(name, this.#of(name) | knowledge);
    return this.#of(name);
  }

  #count(name: string): number {
    const count = this.#operations.get(name) ?? 0;
    this.#operations.set(name, count + 1);
    return count;
  }

  /** The causal past of storage after it merged the writes with these labels. */
  #stored(labels: readonly unknown[], key: string): bigint {
    return this.#of(...labels.map((label) => `stored ${shortName(label).split('.')[0]} ${key}`));
  }

  #deliver(to: string, message: RoleMessage): void {
    if (
      message.type === 'scheduler.sink' ||
      message.type === 'scheduler.restart' ||
      message.type === 'scheduler.failed'
    ) {
      const { invocation, attempt, node } = message;
      const call = `${invocation}.${attempt}.${node}`;
      if (attempt === this.#operations.get(invocation)) this.#learn(invocation, this.#of(call));
    } else if (message.type === 'executor.trigger') {
      const call = `${message.invocation}.${message.attempt}.${message.to}`;
      this.#learn(
        call,
        this.#of(`result ${shortName(JSON.parse(message.value ?? '""'))} ${message.to}`),
      );
    } else if (message.type === 'executor.deliver') {
      this.#mail.set(
        `${message.sender} ${message.recipient} ${message.sequence - 1}`,
        JSON.parse(message.message),
      );
    } else if (message.type === 'cache.update' || message.type === 'cache.updates') {
      const writes =
        message.type === 'cache.update'
          ? [[message.key, message.capsule] as const]
          : message.writes;
      for (const [key, capsule] of writes) this.#delivered.set(`${to} ${key}`, labelsIn(capsule));
    }
  }

  #happen(event: EventRecord, self: bigint): bigint {
    switch (event.kind) {
      case 'invocation.started':
        this.#count(event.invocation);
        return this.#learn(
          `${event.invocation}.${event.attempt}`,
          this.#learn(event.invocation, self),
        );
      case 'invocation.finished':
        return (
          self |
          this.#of(
            event.invocation,
            ...WITNESSED_KEYS.map((key) => `stored ${event.invocation} ${key}`),
          )
        );
      case 'storage.merged':
        return this.#learn(
          `stored ${event.invocation} ${event.key}`,
          this.#learn(event.key, self | this.#of(event.invocation!)),
        );
      case 'cache.update': {
        const place = `cache/${event.worker} ${event.key}`;
        const stored = this.#stored(this.#delivered.get(place)!, event.key);
        this.#taken.push({ place, stored, known: this.#learn(place, self | stored) });
        return this.#of(place);
      }
      case 'function.triggered': {
        const call = `${event.invocation}.${event.attempt}.${event.from}`;
        return this.#learn(`result ${call} ${event.to}`, self | this.#of(call));
      }
      default:
        return this.#happenInCall(event, self);
    }
  }

  #happenInCall(event: EventRecord, self: bigint): bigint {
    if (!('node' in event)) return self;
    const address = callAddress({ ...event, executor: event.executor!, node: event.node! });
    const call = shortName(address);
    const known = this.#learn(call, self | this.#of(`${event.invocation}.${event.attempt}`));
    if (event.kind === 'message.received') {
      const channel = `${event.from} ${address}`;
      return this.#learn(
        call,
        this.#of(String(this.#mail.get(`${channel} ${this.#count(channel)}`))),
      );
    }
    if (event.kind === 'cache.write' || event.kind === 'message.sent')
      return this.#learn(labelOf(address, this.#count(call)), known);
    if (event.kind !== 'cache.read' || !WITNESSED_KEYS.includes(event.key)) return known;
    return this.#learn(
      call,
      this.#behind(event, this.#testimonies.get(address)![this.#count(call)] ?? []),
    );
  }

  /** The causal past that a read gains: the writes returned and the pushes that delivered them. */
  #behind({ key, from, rule }: ReadRecord, labels: readonly unknown[]): bigint {
    const written = this.#of(...labels.map(String));
    if (rule === 'session/own-write') return written;
    const stored = this.#stored(labels, key);
    const pushes = this.#taken.filter(
      (push) => push.place === `cache/${from} ${key}` && (push.stored & ~stored) === 0n,
    );
    return pushes.reduce((all, { known }) => all | known, written | stored);
  }
}
