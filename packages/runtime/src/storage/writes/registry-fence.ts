/**
 * Keeps a deposed controller from changing functions and DAGs behind the next one's back. A controller's scan
 * sees every change that the node has taken, and the node takes none of an earlier term after it.
 *
 * The term need not be stored: whoever holds the node next has seen a later membership, and so receives
 * nothing from the deposed controller's machine.
 */
export class RegistryFence {
  #term = 0;
  #saving = 0;
  readonly #scans: (() => void)[] = [];

  /** Runs `save` unless a later term has scanned. It must call `done` once the change is durable or refused. */
  change(term: number, save: (done: () => void) => void): void {
    if (term < this.#term) return;
    this.#saving += 1;
    save(() => {
      this.#saving -= 1;
      if (this.#saving === 0) for (const scan of this.#scans.splice(0)) scan();
    });
  }

  /** Runs `scan` when no change is being saved. */
  scan(term: number, scan: () => void): void {
    this.#term = Math.max(this.#term, term);
    if (this.#saving === 0) scan();
    else this.#scans.push(scan);
  }
}
