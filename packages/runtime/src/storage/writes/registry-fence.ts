/**
 * Prevents a deposed controller from changing functions and DAGs without its successor noticing. A
 * controller's scan sees every change that the node has accepted, and after the scan the node accepts no
 * change from an earlier term.
 *
 * The term need not be stored. The node's next holder has seen a later membership, and so receives nothing
 * from the deposed controller's machine.
 */
export class RegistryFence {
  #term = 0;
  #saving = 0;
  readonly #scans: (() => void)[] = [];

  /**
   * Runs `save` unless a controller of a later term has already scanned. `save` must call `done` once the
   * change is durable or refused.
   */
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
