/**
 * Direct messages for one running function, and the `recv` that waits for them.
 */
import type { EncodedValue } from '@stormglass/core';
import { INBOX_LENGTH_MAX, INBOX_MESSAGES_MAX } from '../../limits.ts';
import type { CloudReply } from '../../ports/function-host.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import { MailOrder, type NumberedMail } from './mail-order.ts';

export interface Mail extends NumberedMail {
  readonly from: string;
  readonly message: EncodedValue;
  /** Called once, just before the message becomes available to `recv`. */
  readonly onFirst: () => void;
  /**
   * Acknowledges the message, and is called again for duplicates. Not called while an earlier message is
   * missing, or when the inbox is full.
   */
  readonly onTaken: () => void;
}

interface Receiver {
  readonly reply: (reply: CloudReply) => void;
  readonly cancel: Cancel | undefined;
}

interface Sender {
  readonly order: MailOrder<Mail>;
  isTaking: boolean;
}

export class Mailbox {
  readonly #timers: Timers;
  readonly #mail: Mail[] = [];
  readonly #receivers: Receiver[] = [];
  /** Created on first use: most calls get no mail. */
  #senders: Map<string, Sender> | undefined;
  /** The total length of the messages that `recv` can return. */
  #mailLength = 0;
  /** The total length of the out-of-order messages from all senders. */
  #earlyLength = 0;
  #isClosed = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Whether any message has arrived. */
  get isUsed(): boolean {
    return this.#senders !== undefined;
  }

  /** Whether this message of the sender has been taken. */
  hasTaken(from: string, sequence: number): boolean {
    return this.#senders?.get(from)?.order.isDone(sequence) ?? false;
  }

  /** Accepts a message, which may be a duplicate or out of order. */
  take(mail: Mail): void {
    const sender = this.#senders?.get(mail.from) ?? { order: new MailOrder(), isTaking: false };
    if (sender.order.isDone(mail.sequence)) {
      mail.onTaken();
      return;
    }
    // Without a receipt the sender retries, and there may be room by then.
    if (!this.#hasRoom(sender, mail)) return;
    this.#senders = (this.#senders ?? new Map()).set(mail.from, sender);
    this.#earlyLength -= sender.order.earlyLength;
    sender.order.add(mail);
    this.#earlyLength += sender.order.earlyLength;
    if (!sender.isTaking) this.#takeNext(sender);
  }

  receive(timeoutMs: number | undefined, reply: (reply: CloudReply) => void): void {
    const mail = this.#mail.shift();
    if (mail !== undefined) {
      this.#mailLength -= mail.message.length;
      reply(toReply(mail));
      return;
    }
    const receiver: Receiver = {
      reply,
      cancel:
        timeoutMs === undefined
          ? undefined
          : this.#timers.after(timeoutMs, () => {
              const index = this.#receivers.indexOf(receiver);
              if (index < 0) return;
              this.#receivers.splice(index, 1);
              reply({ status: 'none' });
            }),
    };
    this.#receivers.push(receiver);
  }

  /** Stops delivery. `hasTaken` keeps working, for duplicates that arrive later. */
  close(): void {
    this.#isClosed = true;
    for (const { cancel } of this.#receivers) cancel?.();
    this.#receivers.length = 0;
    this.#mail.length = 0;
  }

  /**
   * Whether there is room for the message. Out-of-order messages do not count against a sender's next message
   * in sequence, because only that message can release them. So an inbox can hold up to twice its limits.
   */
  #hasRoom({ order }: Sender, { sequence, settled }: Mail): boolean {
    const isNext = sequence - 1 <= settled || order.isDone(sequence - 1);
    const count = this.#mail.length + (isNext ? 0 : order.early);
    const length = this.#mailLength + (isNext ? 0 : this.#earlyLength);
    return count < INBOX_MESSAGES_MAX && length < INBOX_LENGTH_MAX;
  }

  /** Delivers in sequence. `isTaking` guards against re-entry: a delivery can cause the next arrival. */
  #takeNext(sender: Sender): void {
    sender.isTaking = true;
    while (!this.#isClosed) {
      const mail = sender.order.next();
      if (mail === undefined) break;
      this.#earlyLength -= mail.message.length;
      mail.onFirst();
      const receiver = this.#receivers.shift();
      if (receiver === undefined) {
        this.#mail.push(mail);
        this.#mailLength += mail.message.length;
      } else {
        receiver.cancel?.();
        receiver.reply(toReply(mail));
      }
      mail.onTaken();
    }
    sender.isTaking = false;
  }
}

const toReply = ({ from, message }: Mail): CloudReply => ({ status: 'message', from, message });
