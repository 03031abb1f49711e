/**
 * `cloud.send` and `cloud.recv`: messages between running functions, delivered once and in the sender's
 * order. A receipt says whether the recipient was running (X7). Without a receipt the message is sent
 * again, both directly and through a storage node, because the workers may not reach each other.
 */
import {
  type EncodedValue,
  type ExecutorId,
  InFlightMap,
  parseCallAddress,
  type StorageId,
} from '@stormglass/core';
import { executorAddress, storageAddress } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import {
  firstRequest,
  INBOX_MESSAGES_MAX,
  MAIL_RETRY_MS,
  MAIL_TRIES_MAX,
  RECEIPT_TIMEOUT_MS,
} from '../limits.ts';
import type { CloudReply } from '../ports/function-host.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import type { Address } from '../ports/transport.ts';
import type { Mailbox } from './mailbox.ts';
import type { Call } from './local-attempt.ts';

/** The messages from one call to one recipient. */
interface Channel {
  sent: number;
  /** The direct route has failed once, so every further message is also relayed from its first try. */
  isRelayed: boolean;
  /** Sequence numbers without a receipt, ascending. */
  readonly waiting: Set<number>;
}

interface Outgoing {
  readonly call: Call;
  readonly to: { readonly call: string; readonly executor: ExecutorId };
  readonly message: EncodedValue;
  readonly channel: Channel;
  readonly sequence: number;
  readonly reply: (reply: CloudReply) => void;
  tries: number;
  cancelRetry: Cancel;
}

interface Ended {
  readonly mailbox: Mailbox;
  readonly cancel: Cancel;
}

export interface MessengerOptions {
  readonly ports: Ports;
  readonly from: Address;
  readonly incarnation: number;
  /** The storage nodes, any of which can relay a message. */
  readonly storages: readonly StorageId[];
}

export class Messenger {
  readonly #options: MessengerOptions;
  readonly #ports: Ports;
  readonly #calls = new InFlightMap<string, Call>();
  /** Mailboxes of ended calls, retained so that a duplicate gets the same receipt as the original. */
  readonly #ended = new Map<string, Ended>();
  readonly #channels = new Map<Call, Map<string, Channel>>();
  readonly #outgoing = new Map<number, Outgoing>();
  #lastRequest: number;

  constructor(options: MessengerOptions) {
    this.#options = options;
    this.#ports = options.ports;
    this.#lastRequest = firstRequest(options.incarnation);
  }

  open(call: Call): void {
    this.#calls.set(call.id, call);
  }

  close(call: Call): void {
    const { id, mailbox } = call;
    this.#calls.delete(id);
    this.#channels.delete(call);
    mailbox.close();
    if (!mailbox.isUsed) return;
    const cancel = this.#ports.timers.after(RECEIPT_TIMEOUT_MS, () => this.#ended.delete(id));
    this.#ended.set(id, { mailbox, cancel });
  }

  closeAll(): void {
    for (const { cancel } of this.#ended.values()) cancel();
    for (const { cancelRetry } of this.#outgoing.values()) cancelRetry();
  }

  send(
    call: Call,
    mail: { readonly to: string; readonly message: EncodedValue },
    reply: (reply: CloudReply) => void,
  ): void {
    const place = parseCallAddress(mail.to);
    if (place === undefined) {
      reply(gone(mail.to));
      return;
    }
    const channel = this.#channelOf(call, mail.to);
    channel.sent += 1;
    channel.waiting.add(channel.sent);
    this.#lastRequest += 1;
    const outgoing: Outgoing = {
      call,
      to: { call: mail.to, executor: place.executor },
      message: mail.message,
      channel,
      sequence: channel.sent,
      reply,
      tries: 0,
      cancelRetry: () => undefined,
    };
    this.#outgoing.set(this.#lastRequest, outgoing);
    this.#emit('message.sent', call, { from: call.id, ...mail });
    this.#try(this.#lastRequest, outgoing);
  }

  onDeliver(message: MessageOf<'executor.deliver'>): void {
    const { sender, recipient, sequence, settled } = message;
    const call = this.#calls.get(recipient);
    if (call === undefined) {
      const before = this.#ended.get(recipient)?.mailbox.hasTaken(sender, sequence);
      this.#sendReceipt(message, before ?? false);
      return;
    }
    const mail = { from: sender, message: message.message };
    call.mailbox.take({
      ...mail,
      sequence,
      settled,
      onFirst: () => {
        this.#emit('message.received', call, { ...mail, to: recipient });
      },
      onTaken: () => this.#sendReceipt(message, true),
    });
  }

  onReceipt({ request, delivered }: MessageOf<'executor.receipt'>): void {
    const outgoing = this.#outgoing.get(request);
    if (outgoing === undefined) return;
    outgoing.cancelRetry();
    this.#settle(request, outgoing, delivered ? { status: 'done' } : gone(outgoing.to.call));
  }

  #try(request: number, outgoing: Outgoing): void {
    const { ports, from, storages } = this.#options;
    const { call, to, channel, sequence } = outgoing;
    outgoing.tries += 1;
    outgoing.cancelRetry = ports.timers.after(MAIL_RETRY_MS, () => {
      if (outgoing.tries < MAIL_TRIES_MAX) this.#try(request, outgoing);
      else this.#settle(request, outgoing, unanswered(to.call));
    });
    const [oldest = sequence] = channel.waiting;
    const message: MessageOf<'executor.deliver'> = {
      type: 'executor.deliver',
      request,
      from,
      sender: call.id,
      recipient: to.call,
      sequence,
      settled: oldest - 1,
      message: outgoing.message,
    };
    channel.isRelayed ||= outgoing.tries > 1;
    const storage = storages[outgoing.tries % storages.length];
    const by = channel.isRelayed && storage !== undefined ? storageAddress(storage) : undefined;
    ports.transport.send(executorAddress(to.executor), message);
    if (by === undefined) return;
    ports.transport.send(by, {
      type: 'storage.relay',
      to: executorAddress(to.executor),
      message: { ...message, by },
    });
  }

  #settle(request: number, { call, channel, sequence, reply }: Outgoing, what: CloudReply): void {
    this.#outgoing.delete(request);
    channel.waiting.delete(sequence);
    if (this.#calls.get(call.id) === call) reply(what);
  }

  #sendReceipt({ from, request, by }: MessageOf<'executor.deliver'>, delivered: boolean): void {
    const { transport } = this.#ports;
    const receipt = { type: 'executor.receipt', request, delivered } as const;
    if (by === undefined) transport.send(from, receipt);
    else transport.send(by, { type: 'storage.relay', to: from, message: receipt });
  }

  #channelOf(call: Call, to: string): Channel {
    const channels = this.#channels.get(call) ?? new Map<string, Channel>();
    this.#channels.set(call, channels);
    const channel = channels.get(to) ?? { sent: 0, isRelayed: false, waiting: new Set() };
    channels.set(to, channel);
    return channel;
  }

  #emit(
    kind: 'message.sent' | 'message.received',
    call: Call,
    mail: { readonly from: string; readonly to: string; readonly message: EncodedValue },
  ): void {
    if (call.traceBudget?.take(kind) !== true) return;
    this.#ports.events.emit({
      kind,
      invocation: call.local.invocation,
      attempt: call.local.attempt,
      node: call.node,
      worker: call.worker,
      executor: call.executor,
      from: mail.from,
      to: mail.to,
      bytes: mail.message.length,
    });
  }
}

const gone = (to: string): CloudReply => ({
  status: 'refused',
  failure: {
    type: 'receiver-gone',
    detail: `No function runs at ${to}: it has finished, or never started.`,
  },
});

const unanswered = (to: string): CloudReply => ({
  status: 'refused',
  failure: {
    type: 'unavailable',
    detail:
      `The function at ${to} did not answer: it cannot be reached, or ${INBOX_MESSAGES_MAX} messages ` +
      'wait for it already. Whether it has this one is not known.',
  },
});
