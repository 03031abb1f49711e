/**
 * The clock of a single server. Its wall time jumps forward with the machine's clock, as after a sleep, and
 * never goes back (docs/operating/operations.md#the-clock).
 *
 * Only the server's process reads the machine's clock, and tells its workers. A worker that followed a jump
 * which the others had missed would stay ahead, and its writes would win against their later ones.
 */
import type { Clock } from '@stormglass/runtime';

/** A smaller change is taken for jitter between two clocks, which must not reorder events. */
const JUMP_MS_MIN = 250;
/** Readings of two clocks that agree may differ by this much. */
const READING_ERROR_MS_MAX = 10;

interface ServerClockOptions {
  /** Counts on from the start whatever the machine's clock does, and is the same in the workers. */
  readonly steady: Clock;
  /** Reads the machine's clock, which the controller follows in both directions. */
  readonly machineMs: () => number;
  /** The machine's time when `nowUs` was 0. */
  readonly startedAtMs: number;
  /** A jump to this time or a later one is not followed. */
  readonly wallMsMax: number;
}

export class ServerClock implements Clock {
  readonly nowUs: Clock['nowUs'];
  readonly #options: ServerClockOptions;
  readonly #listeners: ((byMs: number) => void)[] = [];
  #jumpedMs = 0;
  #driftMs = 0;

  constructor(options: ServerClockOptions) {
    this.#options = options;
    this.nowUs = options.steady.nowUs;
  }

  /** The sum of all jumps, which a worker adds to the steady clock's wall time. */
  get jumpedMs(): number {
    return this.#jumpedMs;
  }

  /** The listener is called before any reader gets the new time. */
  onJump(listener: (byMs: number) => void): void {
    this.#listeners.push(listener);
  }

  readonly wallMs = (): number => {
    // In this order, a pause between the readings does not look like a jump.
    const machineMs = this.#options.machineMs();
    const steadyMs = this.#options.steady.wallMs();
    const byMs = machineMs - steadyMs - this.#jumpedMs;
    if (byMs > JUMP_MS_MIN && machineMs < this.#options.wallMsMax) {
      this.#jumpedMs += byMs;
      for (const listener of this.#listeners) listener(byMs);
    }
    return steadyMs + this.#jumpedMs;
  };

  /** Each attempt begins with this reading, so its workers learn of a jump before they get its start. */
  readonly controllerAheadMs = (): number | undefined => {
    // In this order, a pause between the readings never makes a wait end early.
    const wallMs = this.wallMs();
    const aheadMs = Math.round(this.#options.machineMs() - wallMs);
    return Math.abs(aheadMs) > READING_ERROR_MS_MAX ? aheadMs : undefined;
  };

  /** By how many milliseconds the machine's clock has run ahead of `nowUs`; negative if it was set back. */
  readonly driftMs = (): number => {
    const { machineMs, startedAtMs } = this.#options;
    const [beforeUs, elapsedMs, afterUs] = [this.nowUs(), machineMs() - startedAtMs, this.nowUs()];
    const driftMs = Math.round(elapsedMs - afterUs / 1_000);
    const isExact = afterUs - beforeUs <= READING_ERROR_MS_MAX * 1_000;
    if (isExact && Math.abs(driftMs - this.#driftMs) > JUMP_MS_MIN) this.#driftMs = driftMs;
    return this.#driftMs;
  };
}
