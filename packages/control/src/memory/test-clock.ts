/**
 * The clock of an in-memory server. It advances only when the test waits for something that needs time to
 * pass, and never while a function or a mock is running.
 */
import type { Cancel, Timers } from '@stormglass/runtime';

/**
 * A skip stops this long before the next due time. The services check the clock at least every ten seconds,
 * and then set exact timers.
 */
const LOOK_MS = 11_000;

interface Timer {
  readonly atUs: number;
  readonly wake: () => void;
}

interface Waiter {
  readonly isDone: () => boolean;
  /** The time until which it waits. */
  readonly untilUs: number;
  /**
   * The holds that existed when the wait began. One of them may be a mock that is waiting for this waiter.
   */
  readonly earlier: ReadonlySet<object>;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** The clock's view of its server. */
interface Activity {
  /** Whether a run is in progress, and neither suspended nor held by a limit. */
  readonly isBusy: () => boolean;
  /** The next time at which an idle server has something to do, in milliseconds since 1970. */
  readonly nextDueMs: () => Promise<number>;
}

export class TestClock implements Timers {
  activity: Activity = { isBusy: () => false, nextDueMs: async () => Infinity };
  readonly #startMs: number;
  readonly #setImmediate: (callback: () => void) => unknown;
  /** The latest first, so that the next is at the end. */
  readonly #timers: Timer[] = [];
  #steps: (() => void)[] = [];
  readonly #holds = new Set<object>();
  readonly #waiters = new Set<Waiter>();
  #nowUs = 0;
  #isTurning = false;
  #onChange: (() => void) | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(startMs: number, setImmediate: (callback: () => void) => unknown) {
    this.#startMs = startMs;
    this.#setImmediate = setImmediate;
  }

  readonly nowUs = (): number => this.#nowUs;

  readonly nowMs = (): number => this.#startMs + Math.floor(this.#nowUs / 1_000);

  readonly after = (delayMs: number, wake: () => void): Cancel => {
    const timer = { atUs: this.#nowUs + Math.max(0, Math.ceil(delayMs * 1_000)), wake };
    this.#timers.splice(this.#timers.findLastIndex(({ atUs }) => atUs > timer.atUs) + 1, 0, timer);
    this.#onChange?.();
    return () => {
      const index = this.#timers.lastIndexOf(timer);
      if (index !== -1) this.#timers.splice(index, 1);
    };
  };

  readonly inLaterTurn = (step: () => void): void => {
    this.#steps.push(step);
    this.#onChange?.();
  };

  readonly atTurnEnd = this.inLaterTurn;

  /** Keeps the clock from moving, until the returned function is called. */
  readonly hold = (): (() => void) => {
    const hold = {};
    this.#holds.add(hold);
    return () => {
      this.#holds.delete(hold);
      this.#onChange?.();
    };
  };

  /** Rejects all current and future waiters. */
  readonly fail = (error: unknown): void => {
    this.#failure ??= { error };
    for (const { reject } of this.#waiters) reject(this.#failure.error);
    this.#waiters.clear();
    this.#onChange?.();
  };

  /** Settles like `work`, once every run has ended, is suspended or is held, and `forMs` have passed. */
  async settle<Value>(work: Promise<Value>, forMs = 0): Promise<Value> {
    let isSettled = false;
    const end = (): void => {
      isSettled = true;
      this.#onChange?.();
    };
    work.then(end, end);
    await new Promise<void>((resolve, reject) => {
      const [untilUs, earlier] = [this.#nowUs + Math.round(forMs * 1_000), new Set(this.#holds)];
      this.#waiters.add({ isDone: () => isSettled, untilUs, earlier, resolve, reject });
      if (this.#failure !== undefined) this.fail(this.#failure.error);
      this.#onChange?.();
      if (!this.#isTurning) this.#turn().catch(this.fail);
    });
    return work;
  }

  async #turn(): Promise<void> {
    this.#isTurning = true;
    try {
      while (this.#waiters.size > 0) {
        // Let all pending promise callbacks run first.
        await new Promise<void>((resolve) => void this.#setImmediate(resolve));
        if (this.#runDue() || this.#releaseWaiters() || (await this.#move())) continue;
        if (this.#waiters.size > 0)
          await new Promise<void>((resolve) => (this.#onChange = resolve));
      }
    } finally {
      this.#isTurning = false;
    }
  }

  #runDue(): boolean {
    const steps = this.#steps;
    this.#steps = [];
    for (const step of steps) step();
    if (steps.length > 0) return true;
    if ((this.#timers.at(-1)?.atUs ?? Infinity) > this.#nowUs) return false;
    this.#timers.pop()?.wake();
    return true;
  }

  #hasNewWork({ earlier }: Waiter): boolean {
    return !this.#holds.isSubsetOf(earlier);
  }

  #releaseWaiters(): boolean {
    const isAtRest = (waiter: Waiter): boolean =>
      this.#holds.size > 0 ? !this.#hasNewWork(waiter) : !this.activity.isBusy();
    const done = [...this.#waiters].filter(
      (waiter) => waiter.isDone() && waiter.untilUs <= this.#nowUs && isAtRest(waiter),
    );
    for (const waiter of done) {
      this.#waiters.delete(waiter);
      waiter.resolve();
    }
    return done.length > 0;
  }

  /**
   * Advances to the next timer, or further if nothing is due before then. Returns false if the clock cannot
   * move.
   */
  async #move(): Promise<boolean> {
    const asking = [...this.#waiters].filter(({ untilUs }) => untilUs > this.#nowUs);
    if (this.#holds.size > 0 && asking.every((waiter) => this.#hasNewWork(waiter))) return false;
    const untilUs = Math.min(...asking.map((waiter) => waiter.untilUs));
    const nextUs = Math.min(untilUs, this.#timers.at(-1)?.atUs ?? Infinity);
    if (nextUs === Infinity) return false;
    const maySkip =
      asking.length === this.#waiters.size &&
      untilUs - nextUs > LOOK_MS * 1_000 &&
      !this.activity.isBusy();
    const dueUs = maySkip ? ((await this.activity.nextDueMs()) - this.#startMs) * 1_000 : 0;
    this.#nowUs = Math.max(nextUs, Math.min(dueUs, untilUs) - LOOK_MS * 1_000);
    return true;
  }
}
