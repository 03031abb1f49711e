/**
 * A reorder buffer for one sender and one recipient: yields each message once and in sequence.
 */
export interface NumberedMail {
  /** Counts from 1. */
  readonly sequence: number;
  /** The sender has stopped retrying all messages up to this sequence number. */
  readonly settled: number;
}

export class MailOrder<Mail extends NumberedMail> {
  /** All messages up to this sequence number were delivered or given up. */
  #done = 0;
  readonly #early = new Map<number, Mail>();

  /** The number of messages buffered behind a gap. */
  get early(): number {
    return this.#early.size;
  }

  isDone(sequence: number): boolean {
    return sequence <= this.#done;
  }

  add(mail: Mail): void {
    this.#early.set(mail.sequence, mail);
    while (this.#done < mail.settled) {
      this.#done += 1;
      this.#early.delete(this.#done);
    }
  }

  /** Removes and returns the next message in sequence, if it has arrived. */
  next(): Mail | undefined {
    const mail = this.#early.get(this.#done + 1);
    if (mail === undefined) return undefined;
    this.#done += 1;
    this.#early.delete(this.#done);
    return mail;
  }
}
