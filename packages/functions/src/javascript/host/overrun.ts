/**
 * Decides when an entry that has passed its time limit costs its worker. V8 needs CPU time to end an entry,
 * and on a busy machine the thread may wait long for that. So the grace period counts the thread's own CPU
 * time.
 */

/** Grace periods on the clock after which an entry is overdue, however little its thread has run. */
const PERIODS_MAX = 100;
/** The same where only the clock can tell that V8 has parked the thread. */
const PERIODS_MAX_WITHOUT_STATE = 10;

interface WatchedThread {
  readonly cpuMs: () => number;
  /** Whether the system tells a sleeping thread from one that waits for a core. */
  readonly showsState: boolean;
}

/** Follows one entry. */
export class Overrun {
  readonly #graceMs: number;
  readonly #thread: WatchedThread;
  #cpuMsAtDeadline: number | undefined;

  constructor(graceMs: number, thread: WatchedThread) {
    this.#graceMs = graceMs;
    this.#thread = thread;
  }

  /** @param lateMs the time since the entry's limit, negative before it */
  isOverdue(lateMs: number): boolean {
    if (lateMs <= 0) return false;
    const cpuMs = this.#thread.cpuMs();
    this.#cpuMsAtDeadline ??= cpuMs;
    if (lateMs <= this.#graceMs) return false;
    const periodsMax = this.#thread.showsState ? PERIODS_MAX : PERIODS_MAX_WITHOUT_STATE;
    return cpuMs - this.#cpuMsAtDeadline > this.#graceMs || lateMs > periodsMax * this.#graceMs;
  }
}
