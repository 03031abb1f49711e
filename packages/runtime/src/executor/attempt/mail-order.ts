/**
 * A reorder buffer for one sender and one recipient: yields each message once and in sequence.
 */
export interface NumberedMail {
  /** Counts from 1. */
  readonly sequence: number;
  /** The sender has stopped retrying all messages up to this sequence number. */
  readonly settled: number;
  readonly message: string;
}

export class MailOrder<Mail extends NumberedMail> {
  /** All messages up to this sequence number were delivered or given up. */
  #done = 0;
  readonly #early = new Map<number, Mail>();
  #earlyLength = 0;

  /** The number of messages buffered behind a gap. */
  get early(): number {
    return this.#early.size;
  }

  /** The characters of the messages buffered behind a gap. */
  get earlyLength(): number {
    return this.#earlyLength;
  }

  isDone(sequence: number): boolean {
    return sequence <= this.#done;
  }

  add(mail: Mail): void {
    if (!this.#early.has(mail.sequence)) this.#earlyLength += mail.message.length;
    this.#early.set(mail.sequence, mail);
    while (this.#done < mail.settled) this.#advance();
  }

  /** Removes and returns the next message in sequence, if it has arrived. */
  next(): Mail | undefined {
    const mail = this.#early.get(this.#done + 1);
    if (mail !== undefined) this.#advance();
    return mail;
  }

  #advance(): void {
    this.#done += 1;
    this.#earlyLength -= this.#early.get(this.#done)?.message.length ?? 0;
    this.#early.delete(this.#done);
  }
}
