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
import {
  hasRoomForMail,
  MAIL_RETRY_MS,
  MAIL_TRIES_MAX,
  OUTBOX_LENGTH_MAX,
  RECEIPT_TIMEOUT_MS,
} from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { CloudReply } from '../../ports/function-host.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Address } from '../../ports/transport.ts';
import { executorAddress, storageAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { unansweredMail } from '../../protocol/values/failure.ts';
import type { Call } from '../attempt/local-attempt.ts';
import type { Mailbox } from '../attempt/mailbox.ts';

/** The messages from one call to one recipient. */
interface Channel {
  sent: number;
  /** The direct route has failed once, so every further message is also relayed from its first try. */
  isRelayed: boolean;
  /** Sequence numbers without a receipt, ascending. */
  readonly waiting: Set<number>;
}

/** The messages from one call. */
interface Outbox {
  /** By recipient. */
  readonly channels: Map<string, Channel>;
  /** The total length of the unacknowledged messages, which are kept for retries. */
  waitingLength: number;
}

interface Outgoing {
  readonly call: Call;
  readonly outbox: Outbox;
  readonly to: { readonly call: string; readonly executor: ExecutorId };
  readonly message: EncodedValue;
  readonly channel: Channel;
  readonly sequence: number;
  readonly reply: (reply: CloudReply) => void;
}

interface Ended {
  readonly mailbox: Mailbox;
  readonly cancel: Cancel;
}

interface MessengerOptions {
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
  readonly #outboxes = new Map<Call, Outbox>();
  /** The reply to a message is whether it was delivered. */
  readonly #requests: Requests<boolean>;

  constructor(options: MessengerOptions) {
    this.#options = options;
    this.#ports = options.ports;
    this.#requests = new Requests(options.ports, options.incarnation);
  }

  open(call: Call): void {
    this.#calls.set(call.id, call);
  }

  /**
   * Re-registers a call object, with its unused mailbox, that has been passed on from the call `from` to the
   * next call.
   */
  reopen(call: Call, from: string): void {
    this.#calls.delete(from);
    this.#calls.set(call.id, call);
  }

  close(call: Call): void {
    const { id, mailbox } = call;
    this.#calls.delete(id);
    this.#outboxes.delete(call);
    mailbox.close();
    if (!mailbox.isUsed) return;
    const cancel = this.#ports.timers.after(RECEIPT_TIMEOUT_MS, () => this.#ended.delete(id));
    this.#ended.set(id, { mailbox, cancel });
  }

  closeAll(): void {
    for (const { cancel } of this.#ended.values()) cancel();
    this.#requests.close();
  }

  /** Puts a message into the call's outbox. Returns the action that sends it; `undefined` if it is refused. */
  accept(
    call: Call,
    mail: { readonly to: string; readonly message: EncodedValue },
    reply: (reply: CloudReply) => void,
    line?: number,
  ): (() => void) | undefined {
    const place = parseCallAddress(mail.to);
    if (place === undefined) {
      reply(gone(mail.to));
      return undefined;
    }
    if (call.local.start.holds !== undefined && place.invocation !== call.local.invocation) {
      call.traceBudget?.log('warn', `The dry run did not send the message to ${mail.to}.`);
      reply({ status: 'done' });
      return undefined;
    }
    const outbox = this.#outboxOf(call);
    // A function that does not await its sends cannot be slowed down, only refused.
    if (outbox.waitingLength + mail.message.length > OUTBOX_LENGTH_MAX) {
      reply(OUTBOX_FULL);
      return undefined;
    }
    outbox.waitingLength += mail.message.length;
    const channel = channelOf(outbox, mail.to);
    channel.sent += 1;
    channel.waiting.add(channel.sent);
    const outgoing: Outgoing = {
      call,
      outbox,
      to: { call: mail.to, executor: place.executor },
      message: mail.message,
      channel,
      sequence: channel.sent,
      reply,
    };
    return () => this.#post(outgoing, line);
  }

  #post(outgoing: Outgoing, line: number | undefined): void {
    const { call, message } = outgoing;
    const to = outgoing.to.call;
    const request = this.#requests.nextNumber();
    this.#emit('message.sent', call, { from: call.id, to, message }, line);
    this.#requests.start(
      request,
      (tries) => this.#transmit(request, outgoing, tries),
      (delivered) => this.#settle(outgoing, delivered ? { status: 'done' } : gone(to)),
      {
        retryMs: MAIL_RETRY_MS,
        triesMax: MAIL_TRIES_MAX,
        onTimeout: () => this.#settle(outgoing, unanswered(to)),
      },
    );
  }

  onDeliver(message: MessageOf<'executor.deliver'>): void {
    const { sender, recipient, sequence, settled } = message;
    const call = this.#calls.get(recipient);
    if (call === undefined || call.local.space !== message.space) {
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
    this.#requests.onReply(request, delivered);
  }

  #transmit(request: number, outgoing: Outgoing, tries: number): void {
    const { ports, from, storages } = this.#options;
    const { call, to, channel, sequence } = outgoing;
    // A recipient that is not reading would not read a relayed copy either, so the whole try is skipped.
    if (!this.#hasRoom(executorAddress(to.executor), outgoing)) return;
    const [oldest = sequence] = channel.waiting;
    const message: MessageOf<'executor.deliver'> = {
      type: 'executor.deliver',
      request,
      from,
      sender: call.id,
      recipient: to.call,
      space: call.local.space,
      sequence,
      settled: oldest - 1,
      message: outgoing.message,
    };
    channel.isRelayed ||= tries > 1;
    const storage = storages[tries % storages.length];
    const by = channel.isRelayed && storage !== undefined ? storageAddress(storage) : undefined;
    ports.transport.send(executorAddress(to.executor), message);
    if (by === undefined || !this.#hasRoom(by, outgoing)) return;
    ports.transport.send(by, {
      type: 'storage.relay',
      to: executorAddress(to.executor),
      message: { ...message, by },
    });
  }

  #hasRoom(to: Address, { message }: Outgoing): boolean {
    return hasRoomForMail(this.#ports.transport.backlogBytes?.(to), message);
  }

  #settle({ call, outbox, message, channel, sequence, reply }: Outgoing, result: CloudReply): void {
    outbox.waitingLength -= message.length;
    channel.waiting.delete(sequence);
    if (this.#calls.get(call.id) === call) reply(result);
  }

  #sendReceipt({ from, request, by }: MessageOf<'executor.deliver'>, delivered: boolean): void {
    const { transport } = this.#ports;
    const receipt = { type: 'executor.receipt', request, delivered } as const;
    if (by === undefined) transport.send(from, receipt);
    else transport.send(by, { type: 'storage.relay', to: from, message: receipt });
  }

  #outboxOf(call: Call): Outbox {
    const outbox = this.#outboxes.get(call) ?? { channels: new Map(), waitingLength: 0 };
    this.#outboxes.set(call, outbox);
    return outbox;
  }

  #emit(
    kind: 'message.sent' | 'message.received',
    call: Call,
    mail: { readonly from: string; readonly to: string; readonly message: EncodedValue },
    line?: number,
  ): void {
    if (call.traceBudget?.take(kind) !== true) return;
    this.#ports.events.emit({
      kind,
      space: call.local.space,
      invocation: call.local.invocation,
      attempt: call.local.attempt,
      node: call.path,
      worker: call.worker,
      executor: call.executor,
      from: mail.from,
      to: mail.to,
      bytes: mail.message.length,
      ...(line !== undefined && { line }),
    });
  }
}

function channelOf({ channels }: Outbox, to: string): Channel {
  const channel = channels.get(to) ?? { sent: 0, isRelayed: false, waiting: new Set() };
  channels.set(to, channel);
  return channel;
}

const OUTBOX_FULL: CloudReply = {
  status: 'refused',
  failure: {
    type: 'value-too-large',
    detail:
      'The messages of this call that are still in progress would exceed ' +
      `${OUTBOX_LENGTH_MAX / 2 ** 20} MB, so this message was not sent. Await cloud.send ` +
      'before sending more.',
  },
};

const gone = (to: string): CloudReply => ({
  status: 'refused',
  failure: {
    type: 'receiver-gone',
    detail: `No function runs at ${to}: it has finished, or never started.`,
  },
});

const unanswered = (to: string): CloudReply => ({ status: 'refused', failure: unansweredMail(to) });
