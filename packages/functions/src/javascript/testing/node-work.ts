/**
 * The work of a `testFolder` call that Node does for it, and that the bridge therefore does not see: its
 * timers and its promises of `fetch` and `crypto.subtle`.
 */
import { flagOfWait, LEFT, noteWait, type Wait } from '../bridge/left-work.ts';

export interface NodeTimer {
  readonly hasRef?: () => boolean;
}

interface PendingTimer extends Wait {
  readonly cancel: () => void;
}

export class NodeWork {
  readonly #slot: number;
  readonly #onChange: () => void;
  readonly #timers = new Map<NodeTimer, PendingTimer>();
  #promises = 0;

  /** @param onChange called when a piece of work has ended */
  constructor(slot: number, onChange: () => void) {
    this.#slot = slot;
    this.#onChange = onChange;
  }

  /** The flags of `LEFT`. */
  get flags(): number {
    let flags = this.#promises > 0 ? LEFT.work : 0;
    for (const [timer, wait] of this.#timers)
      if (timer.hasRef?.() !== false) flags |= flagOfWait(wait, 'late');
    return flags;
  }

  follow<Value>(promise: Promise<Value>): Promise<Value> {
    this.#promises += 1;
    return promise.finally(() => {
      this.#promises -= 1;
      this.#onChange();
    });
  }

  addTimer(timer: NodeTimer, cancel: () => void): void {
    const pending: PendingTimer = { cancel };
    this.#timers.set(timer, pending);
    noteWait(this.#slot, pending);
  }

  removeTimer(timer: NodeTimer): void {
    if (this.#timers.delete(timer)) this.#onChange();
  }

  dropTimers(): void {
    for (const { cancel } of this.#timers.values()) cancel();
    this.#timers.clear();
  }
}
