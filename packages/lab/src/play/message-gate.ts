/**
 * Offers the messages at the network's gate as choices: updates and commit notices to caches, triggers,
 * mail and gossip.
 */
import { formatMove, type LabChoice, type MessageMove } from '@stormglass/contract/lab';
import { parseCallAddress, segmentOfId } from '@stormglass/core';
import type { RoleMessage } from '@stormglass/runtime';
import { type Envelope, type SimNetwork, updatesIn } from '@stormglass/simulator';

export interface GatedMessage {
  readonly envelope: Envelope;
  readonly choice: LabChoice & { readonly move: MessageMove };
  isHeld: boolean;
}

const runOf = (id = ''): string => segmentOfId(id).run;

function nameOfCall(address: string): string {
  const place = parseCallAddress(address);
  return `${runOf(place?.invocation)}.${place?.node}`;
}

function moveOf({ message, fromMachine, toMachine }: Envelope): MessageMove | undefined {
  if (message.type === 'storage.gossip')
    return { kind: 'gossip', key: message.key, from: fromMachine, to: toMachine };
  if (message.type === 'executor.trigger')
    return { kind: 'trigger', run: runOf(message.invocation), from: message.from, to: message.to };
  if (message.type === 'executor.deliver')
    return { kind: 'mail', from: nameOfCall(message.sender), to: nameOfCall(message.recipient) };
  if (message.type === 'cache.finish' && message.committed.length > 0)
    return { kind: 'notice', run: runOf(message.invocation), worker: toMachine };
  const keys = updatesIn(message).map(([key]) => key);
  return keys.length === 0 ? undefined : { kind: 'push', keys, worker: toMachine };
}

const isRetry = (a: RoleMessage, b: RoleMessage): boolean =>
  a.type === 'storage.gossip' && b.type === 'storage.gossip'
    ? a.from === b.from && a.request === b.request
    : a.type === 'executor.deliver' &&
      b.type === 'executor.deliver' &&
      a.sender === b.sender &&
      a.request === b.request;

export class MessageGate {
  /** Oldest first. */
  readonly waiting = new Set<GatedMessage>();
  readonly #network: SimNetwork;
  readonly #keepsNotices: boolean;

  constructor(network: SimNetwork, keepsNotices: boolean) {
    this.#network = network;
    this.#keepsNotices = keepsNotices;
  }

  /** Returns whether the gate keeps the message. A retry of a waiting message shares its fate. */
  keep(envelope: Envelope, sentAtStep: number): boolean {
    const move = moveOf(envelope);
    if (move === undefined || (move.kind === 'notice' && !this.#keepsNotices)) return false;
    if (this.waiting.values().some((other) => isRetry(other.envelope.message, envelope.message)))
      return true;
    const choice = {
      line: formatMove(move),
      move,
      worker: envelope.toMachine,
      from: envelope.fromMachine,
      sentAtStep,
    };
    this.waiting.add({ envelope, choice, isHeld: false });
    return true;
  }

  /** The messages that a move can mean, best first. An update of several keys answers to each of them. */
  find(move: MessageMove): GatedMessage[] {
    const line = formatMove(move);
    const exact = [...this.waiting].filter(({ choice }) => choice.line === line);
    if (exact.length > 0 || move.kind !== 'push') return exact;
    return [...this.waiting].filter(
      ({ choice: { move: other } }) =>
        other.kind === 'push' &&
        other.worker === move.worker &&
        other.keys.some((key) => move.keys.includes(key)),
    );
  }

  /** The oldest message of each line, among the held ones or among the others. */
  choices(isHeld: boolean): LabChoice[] {
    const choices = [...this.waiting]
      .filter((one) => one.isHeld === isHeld)
      .map(({ choice }) => choice);
    return [...Map.groupBy(choices, ({ line }) => line).values()].flatMap((same) =>
      same.slice(0, 1),
    );
  }

  deliver(gated: GatedMessage): void {
    this.waiting.delete(gated);
    this.#network.pass(gated.envelope);
  }

  drop(gated: GatedMessage): void {
    this.waiting.delete(gated);
    this.#network.drop(gated.envelope);
  }

  /** Delivers the matching messages that are not held. Returns their moves. */
  deliverAll(matches: (gated: GatedMessage) => boolean): MessageMove[] {
    const passing = [...this.waiting].filter((gated) => !gated.isHeld && matches(gated));
    for (const gated of passing) this.deliver(gated);
    return passing.map(({ choice }) => choice.move);
  }

  dropAll(matches: (envelope: Envelope) => boolean): void {
    for (const gated of this.waiting) if (matches(gated.envelope)) this.drop(gated);
  }
}
