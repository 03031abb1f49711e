/**
 * The clock of a single server: a {@link Timekeeper} whose source is the machine's clock.
 *
 * Only the server's process reads the machine's clock, and tells its workers. A worker that followed a jump
 * which the others had missed would stay ahead, and its writes would win against their later ones.
 */
import { type Clock, latestMsOf } from '../ports/clock.ts';
import { type SavedTime, Timekeeper } from './timekeeper.ts';

/** A smaller change is taken for jitter between two clocks, which must not reorder events. */
const JUMP_MS_MIN = 250;
/** Readings of two clocks that agree may differ by this much. */
const READING_ERROR_MS_MAX = 10;

interface ServerClockOptions {
  /** Counts on from the start whatever the machine's clock does, and is the same in the workers. */
  readonly nowUs: Clock['nowUs'];
  /** The same in the workers too. */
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

  /** The listener is called before any reader gets the new time. `byMs` is negative for a jump back. */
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

  /** Each attempt begins with this reading, so its workers learn of a jump before they get its start. */
  readonly controllerAheadMs = (): number | undefined => {
    this.#look();
    // In this order, a pause between the readings never makes a wait end early.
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

  /** A pause between the readings does not look like a jump. */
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
