/**
 * The clock of a machine in a cluster. It follows the engine's, so that the timestamps and events of all
 * machines are ordered by one clock, and it never goes back.
 */
import type { Clock, EngineTime } from '@stormglass/runtime';
import { systemClock } from './system-ports.ts';

/**
 * The clock runs at most this much slower or faster while it is corrected. Two machines then differ by a
 * tenth, which the margin of a cache's registration covers.
 */
const SLEW = 0.05;
/** Readings count for this long; a crystal drifts by about a millisecond meanwhile. */
const READINGS_MS = 20_000;

interface Reading {
  readonly atMs: number;
  readonly offsetMs: number;
}

/** The rest of an error after `elapsedMs` of correction. */
const remainderOf = (errorMs: number, elapsedMs: number): number =>
  Math.sign(errorMs) * Math.max(0, Math.abs(errorMs) - SLEW * Math.max(0, elapsedMs));

function machineMonotonicMs(): () => number {
  const { wallMs } = systemClock(0n, 0);
  return wallMs;
}

export class EngineClock implements Clock {
  readonly #monotonicMs: () => number;
  /** The recent readings that no later one exceeds, so the first is the largest. */
  #readings: Reading[] = [];
  #time: EngineTime;
  #isSet = false;
  #lastWallMs = 0;
  #lastUs = 0;

  /**
   * Shows the system's time until it is first set.
   * @param monotonicMs the same in all processes of the machine
   */
  constructor(monotonicMs = machineMonotonicMs()) {
    this.#monotonicMs = monotonicMs;
    const [atMs, originMs] = [monotonicMs(), Date.now()];
    this.#time = { originMs, atMs, offsetMs: originMs - atMs, wallErrorMs: 0, elapsedErrorMs: 0 };
  }

  /** The setting that another process of this machine passes to {@link adopt}, to show the same time. */
  get time(): EngineTime {
    return this.#time;
  }

  /** Jumps forward with the engine's clock, because a writer whose clock lags loses writes. */
  readonly wallMs = (): number => {
    const { atMs, offsetMs, wallErrorMs } = this.#time;
    const nowMs = this.#monotonicMs();
    const wallMs = nowMs + offsetMs + remainderOf(wallErrorMs, nowMs - atMs);
    this.#lastWallMs = Math.max(this.#lastWallMs, wallMs);
    return this.#lastWallMs;
  };

  /** Never jumps, because leases and time-outs are measured with it. */
  readonly nowUs = (): number => {
    const { originMs, atMs, offsetMs, elapsedErrorMs } = this.#time;
    const nowMs = this.#monotonicMs();
    const elapsedMs = nowMs + (offsetMs - originMs) + remainderOf(elapsedErrorMs, nowMs - atMs);
    this.#lastUs = Math.max(this.#lastUs, Math.floor(elapsedMs * 1_000));
    return this.#lastUs;
  };

  /**
   * Takes a reading of the engine's clock. Each has aged on its way here, so the one that is furthest ahead
   * is the best.
   * @param originMs where `nowUs` counts from; it changes only before a machine is ready
   */
  readonly follow = (engineNowMs: number, originMs: number): void => {
    const atMs = this.#monotonicMs();
    const reading = { atMs, offsetMs: engineNowMs - atMs };
    const better = this.#readings.filter(
      (earlier) => earlier.atMs > atMs - READINGS_MS && earlier.offsetMs > reading.offsetMs,
    );
    this.#readings = [...better, reading];
    const { offsetMs } = better[0] ?? reading;
    const before = this.#time;
    const errorOf = (errorMs: number): number =>
      before.offsetMs - offsetMs + remainderOf(errorMs, atMs - before.atMs);
    this.adopt({
      originMs,
      atMs,
      offsetMs,
      wallErrorMs: this.#isSet ? Math.max(0, errorOf(before.wallErrorMs)) : 0,
      elapsedErrorMs: this.#countsFrom(originMs) ? errorOf(before.elapsedErrorMs) : 0,
    });
  };

  /**
   * Keeps `wallMs` above the timestamps of earlier generations, also if the engine's clock is behind those.
   * It is then ahead by the same amount on every machine, whenever that joins, and slows until they agree.
   * @param wallMs the least that `wallMs` showed at the origin
   */
  goOnFrom(wallMs: number): void {
    const time = this.#time;
    const ageMs = time.atMs + time.offsetMs - time.originMs;
    const aheadMs = remainderOf(wallMs - time.originMs, ageMs);
    this.#time = { ...time, wallErrorMs: Math.max(time.wallErrorMs, aheadMs) };
  }

  adopt(time: EngineTime): void {
    if (!this.#isSet) this.#lastWallMs = 0;
    if (!this.#countsFrom(time.originMs)) this.#lastUs = 0;
    this.#time = time;
    this.#isSet = true;
  }

  #countsFrom(originMs: number): boolean {
    return this.#isSet && originMs === this.#time.originMs;
  }
}
