/**
 * The clock of a single server: a {@link Timekeeper} whose source is the machine's clock.
 *
 * Only the server process reads the machine's clock, and it passes the time on to its workers. Otherwise a
 * worker could follow a jump that the others missed. It would then stay ahead, and its writes would win
 * against their later writes.
 */
import { type Clock, latestMsOf } from '../ports/clock.ts';
import { type SavedTime, Timekeeper } from './timekeeper.ts';

/** A smaller change is treated as jitter between the two clocks, which must not reorder events. */
const JUMP_MS_MIN = 250;
/** Readings of two clocks that agree may differ by this much. */
const READING_ERROR_MS_MAX = 10;

interface ServerClockOptions {
  /** Counts from the start regardless of changes to the machine's clock. The workers have the same value. */
  readonly nowUs: Clock['nowUs'];
  /** A monotonic clock that is also the same in the workers. */
  readonly monotonicMs: () => number;
  /** Reads the machine's clock, which the controller follows in both directions. */
  readonly machineMs: () => number;
  /** The machine's time when `nowUs` was 0. */
  readonly startedAtMs: number;
  readonly saved: SavedTime;
  /** See {@link Timekeeper}. */
  readonly waitMs?: number | undefined;
}

export class ServerClock implements Clock {
  readonly nowUs: Clock['nowUs'];
  readonly keeper: Timekeeper;
  readonly #options: ServerClockOptions;
  readonly #listeners: ((byMs: number) => void)[] = [];
  #driftMs = 0;

  constructor(options: ServerClockOptions) {
    this.#options = options;
    this.nowUs = options.nowUs;
    this.keeper = new Timekeeper(options.monotonicMs, options.startedAtMs, options.waitMs);
    this.#read();
    this.keeper.continueFrom(options.saved);
  }

  /**
   * Registers a listener for clock jumps. It is called before any reader sees the new time. `byMs` is
   * negative for a backward jump.
   */
  onJump(listener: (byMs: number) => void): void {
    this.#listeners.push(listener);
  }

  readonly wallMs = (): number => {
    this.#look();
    return this.keeper.wallMs();
  };

  readonly jumpedAheadMs = (): number => {
    this.#look();
    return this.keeper.jumpedAheadMs();
  };

  /**
   * Each attempt begins with this reading, so its workers learn of a jump before they receive the attempt's
   * start message.
   */
  readonly controllerAheadMs = (): number | undefined => {
    this.#look();
    // Read in this order, so that a pause between the two readings never makes a wait end early.
    const latestMs = latestMsOf(this.keeper);
    const aheadMs = Math.round(this.#options.machineMs() - latestMs);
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

  /**
   * Checks for a jump. The estimate is read both before and after the machine's clock, so that a process
   * pause between the readings does not look like a jump.
   */
  #look(): void {
    const { sourceMs } = this.keeper;
    const beforeMs = sourceMs();
    const machineMs = this.#options.machineMs();
    if (machineMs >= beforeMs - JUMP_MS_MIN && machineMs <= sourceMs() + JUMP_MS_MIN) return;
    this.#read();
    for (const listener of this.#listeners) listener(machineMs - beforeMs);
  }

  #read(): void {
    const { machineMs, monotonicMs } = this.#options;
    const [beforeMs, readMs] = [monotonicMs(), machineMs()];
    this.keeper.read(readMs, monotonicMs() - beforeMs);
  }
}
