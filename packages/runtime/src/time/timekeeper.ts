/**
 * The one rule for time, on a single server and on each machine of a cluster
 * (docs/operating/operations.md#the-clock).
 *
 * The *source* is the clock to follow: the system's, or the engine's. `wallMs` is the source plus a *lead*,
 * which is 0 while all is well. `wallMs` never goes back.
 *
 * - **The source jumps.** `wallMs` continues as before, so a jump that is reverted leaves no trace. Once the
 *   jump has lasted, `wallMs` steps ahead or slows down (`correction.ts`).
 * - **The source or the monotonic clock runs fast or slow.** Three readings give the rate
 *   (`source-estimate.ts`). Until then the readings count as small jumps.
 * - **Machines notice either at different moments.** Each reports its lead and the end of its wait, and all
 *   take the largest lead and the earliest end. Between two reports, a machine that commits tells the others
 *   its time, and none stays behind that.
 *
 * **The bound.** While every clock runs within a tenth of true time, no machine is more than 5 ms behind the
 * time at which another has committed, from the moment at which a message of that machine can have reached
 * it.
 */
import { HYBRID_TICKS_PER_MS } from '@stormglass/core';
import * as z from 'zod';
import { CLOCK_JUMP_WAIT_MS, CLOCK_OFF_MS_MIN } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { ClockSetting, Correction } from '../protocol/values/clock-setting.ts';
import {
  catchingUp,
  correctionAt,
  FOLLOWING,
  leadAt,
  remainderOf,
  withLead,
} from './correction.ts';
import { SourceEstimate, sourceMsAt } from './source-estimate.ts';

/** Later times are never followed: within a month their timestamps would exceed the safe integers. */
export const WALL_MS_MAX = Number.MAX_SAFE_INTEGER / HYBRID_TICKS_PER_MS - 30 * 24 * 3_600_000;

/** Long enough for all machines to agree on its end. */
const SMALL_JUMP_WAIT_MS = 10_000;
/** For this long after a jump or a start, a member's report may correct `wallMs` by any amount. */
const SETTLING_MS = 20_000;
/** The lead that a machine gains until it knows a new rate, in two heartbeats. */
const RATE_CHANGE_MS_MAX = 250;
/** Nothing can be done about timestamps that are ahead, so their condition ends after this time. */
const AHEAD_CONDITION_MS = 24 * 3_600_000;
/** A smaller correction is the noise of readings, and not worth a message to each worker. */
const NOISE_MS = 1;
/** JSON has no `Infinity`. */
const NEVER_MS = Number.MAX_SAFE_INTEGER;

/** A machine's report of its time, for the other members. */
export const timeReport = z.object({
  /** Its last reading of the source. */
  sourceMs: z.number(),
  /** `wallMs` was at least this much ahead of that reading. */
  leadMs: z.number(),
  /** The end of its wait, by the source. Absent if it does not wait. */
  followsAtMs: z.number().optional(),
  /** `nowUs` was this much ahead of the source's time since the origin. */
  elapsedLeadMs: z.number(),
});
type TimeReport = z.infer<typeof timeReport>;

/** The time at which the last server or generation ended, as the stores know it. */
export interface SavedTime {
  /** No stored timestamp is later. */
  readonly watermarkMs: number;
  /** The source had jumped ahead, and that had not lasted yet. */
  readonly wasWaiting?: boolean | undefined;
}

const correctionOf = ({ sourceMs, leadMs, followsAtMs }: TimeReport): Correction =>
  followsAtMs === undefined
    ? catchingUp(leadMs, sourceMs)
    : { status: 'waiting', leadMs, untilMs: followsAtMs };

const wallMsAt = ({ source, correction }: ClockSetting, atMs: number): number => {
  const sourceMs = sourceMsAt(source, atMs);
  return sourceMs + leadAt(correction, sourceMs);
};

export class Timekeeper implements Clock {
  readonly #monotonicMs: () => number;
  readonly #waitMs: number;
  readonly #estimate = new SourceEstimate();
  readonly #listeners: (() => void)[] = [];
  #setting: ClockSetting;
  /** The setting of which the listeners know. */
  #announced: ClockSetting;
  /** The last reading, with the correction that the reading and the members' reports gave. */
  #lastReading: { readonly sourceMs: number; readonly setting: ClockSetting } | undefined;
  /** When it has noticed the last jump, and from which reading on the source is known to have run evenly. */
  #evenSince = { sourceMs: Infinity, atMs: 0 };
  #hasStarted = false;
  /** The monotonic time at which a wait ends that began with the start. `wallMs` then lacks the downtime. */
  #startWaitsUntilMs = 0;
  #lastWallMs = 0;
  #lastUs = 0;

  /**
   * @param monotonicMs the same in all processes of the machine
   * @param systemMs stands in for the source until the first reading
   * @param waitMs how long a large jump has to last
   */
  constructor(monotonicMs: () => number, systemMs: number, waitMs = CLOCK_JUMP_WAIT_MS) {
    this.#waitMs = waitMs;
    this.#monotonicMs = monotonicMs;
    const source = { atMs: monotonicMs(), sourceMs: systemMs, rate: 1 };
    this.#setting = { source, correction: FOLLOWING, originMs: systemMs, elapsedLeadMs: 0 };
    this.#announced = this.#setting;
  }

  /** The setting that another process of this machine passes to {@link adopt}, to show the same time. */
  get setting(): ClockSetting {
    return this.#setting;
  }

  /**
   * Whether it has continued from the saved time, or from the members'. Until then `wallMs` is 0, so nothing
   * expires.
   */
  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  /** The listener is called when a process with the last setting that it got would show another time. */
  onCorrected(listener: () => void): void {
    this.#listeners.push(listener);
  }

  readonly wallMs = (): number => {
    if (!this.#hasStarted) return 0;
    this.#lastWallMs = Math.max(this.#lastWallMs, wallMsAt(this.#setting, this.#monotonicMs()));
    return this.#lastWallMs;
  };

  readonly sourceMs = (): number => sourceMsAt(this.#setting.source, this.#monotonicMs());

  readonly jumpedAheadMs = (): number =>
    this.#hasStarted ? Math.max(0, -this.#leadMs()) : this.sourceMs();

  /** Never jumps, because leases and timeouts are measured with it. */
  readonly nowUs = (): number => {
    const { source, originMs, elapsedLeadMs } = this.#setting;
    const passedMs = source.rate * (this.#monotonicMs() - source.atMs);
    const elapsedMs = source.sourceMs - originMs + passedMs + remainderOf(elapsedLeadMs, passedMs);
    this.#lastUs = Math.max(this.#lastUs, Math.floor(elapsedMs * 1_000));
    return this.#lastUs;
  };

  /** By how much the source is ahead of `wallMs`, negative if it is behind. 0 unless somebody should know. */
  offByMs(): number {
    const leadMs = this.#leadMs();
    const isOld = leadMs > 0 && this.#monotonicMs() - this.#evenSince.atMs > AHEAD_CONDITION_MS;
    return !this.#hasStarted || isOld || Math.abs(leadMs) <= CLOCK_OFF_MS_MIN ? 0 : -leadMs;
  }

  /** Takes a reading of the source, which has shown `sourceMs` within the last `ageMsMax`. */
  read(sourceMs: number, ageMsMax: number): void {
    const atMs = this.#monotonicMs();
    const before = this.#setting;
    const expectedMs = sourceMsAt(before.source, atMs);
    const { line, isJump } = this.#estimate.take({ atMs, min: sourceMs, max: sourceMs + ageMsMax });
    const byMs = line.sourceMs - expectedMs;
    if (isJump) {
      // After a small jump back, the readings from before it would fit again.
      const isSmallStepBack = this.#lastReading !== undefined && -byMs <= CLOCK_OFF_MS_MIN;
      this.#evenSince = { sourceMs: sourceMs + (isSmallStepBack ? Math.max(0, -byMs) : 0), atMs };
    }
    const elapsedLeadMs = remainderOf(before.elapsedLeadMs, expectedMs - before.source.sourceMs);
    this.#setting = this.#hasStarted
      ? {
          ...before,
          source: line,
          correction: this.#correctionAfter(expectedMs, byMs, isJump),
          elapsedLeadMs: elapsedLeadMs - byMs,
        }
      : { ...before, source: line, elapsedLeadMs };
    this.#lastReading = { sourceMs, setting: this.#setting };
    this.#tellIfCorrected();
  }

  /** `nowUs` counts from this time of the source. It changes only before a machine is ready. */
  countFrom(originMs: number): void {
    if (originMs === this.#setting.originMs) return;
    const elapsedLeadMs = Math.max(0, originMs - this.#setting.source.sourceMs);
    this.#setting = { ...this.#setting, originMs, elapsedLeadMs };
    this.#lastUs = 0;
  }

  /**
   * For a server, or the bootstrapping machine of a generation. The time since the watermark may be a
   * downtime of any length, so the source counts immediately, unless it was in doubt before.
   */
  continueFrom({ watermarkMs, wasWaiting = false }: SavedTime): void {
    const nowMs = this.sourceMs();
    const leadMs = Math.max(watermarkMs, this.#lastWallMs) - nowMs;
    const waits = leadMs < 0 && (wasWaiting || nowMs >= WALL_MS_MAX);
    const untilMs = this.#endOfWait(nowMs, Math.abs(leadMs) <= CLOCK_OFF_MS_MIN);
    this.#startWaitsUntilMs = waits ? this.#monotonicMs() + (untilMs - nowMs) : 0;
    this.#settleOn(waits ? { status: 'waiting', leadMs, untilMs } : catchingUp(leadMs, nowMs));
  }

  /** `undefined` until it has started. */
  report(): TimeReport | undefined {
    if (!this.#hasStarted || this.#lastReading === undefined) return undefined;
    const { sourceMs, setting } = this.#lastReading;
    const correction = correctionAt(setting.correction, setting.source.sourceMs);
    return {
      sourceMs,
      leadMs: leadAt(correction, setting.source.sourceMs) - this.#estimate.errorMs,
      ...(correction.status === 'waiting' && { followsAtMs: correction.untilMs }),
      elapsedLeadMs: this.#setting.elapsedLeadMs,
    };
  }

  /**
   * Call right after {@link read}, with the reports of the other members that serve. A machine that joins
   * starts with the first report whose reading fits its own, since an older one may be from before a jump.
   *
   * @param ageMsMax older reports only say what `wallMs` has reached
   */
  agreeWith(reports: readonly TimeReport[], ageMsMax: number): void {
    const readMs = this.#lastReading?.sourceMs ?? -Infinity;
    const fromMs = Math.max(this.#evenSince.sourceMs, readMs - ageMsMax);
    const fitting = reports.filter(({ sourceMs }) => sourceMs >= fromMs && sourceMs <= readMs);
    if (!this.#hasStarted && fitting[0] !== undefined) this.#startWith(fitting[0]);
    if (!this.#hasStarted) return;
    const nowMs = this.sourceMs();
    const own = correctionAt(this.#setting.correction, nowMs);
    const ownLeadMs = leadAt(own, nowMs);
    // A member may have seen a brief jump that this machine has missed.
    const isSettling = this.#monotonicMs() - this.#evenSince.atMs < SETTLING_MS;
    const others = fitting
      .map((one) => correctionAt(correctionOf(one), nowMs))
      .filter((one) => isSettling || leadAt(one, nowMs) <= ownLeadMs + RATE_CHANGE_MS_MAX);
    const leadMs = Math.max(
      ...[own, ...others].map((one) => leadAt(one, nowMs)),
      ...reports.map((report) => report.sourceMs + report.leadMs - nowMs),
    );
    const waits = own.status === 'waiting' || leadMs > ownLeadMs + NOISE_MS;
    const endsMs = [own, ...others].flatMap((reading) =>
      reading.status === 'waiting' &&
      (reading === own || leadMs - reading.leadMs <= CLOCK_OFF_MS_MIN)
        ? reading.untilMs
        : [],
    );
    this.#settleOn(
      waits && endsMs.length > 0
        ? { status: 'waiting', leadMs, untilMs: Math.min(...endsMs) }
        : catchingUp(leadMs, nowMs),
    );
  }

  /** Takes a time that another machine's `wallMs` has shown. */
  reach(wallMs: number): void {
    if (!this.#hasStarted || wallMs <= this.wallMs() + NOISE_MS) return;
    const nowMs = this.sourceMs();
    const correction = withLead(this.#setting.correction, nowMs, wallMs - nowMs);
    // The next report leaves it out: this lead may only show that the source has run ahead of its estimate.
    this.#setting = { ...this.#setting, correction };
    this.#tellIfCorrected();
  }

  /** For a machine that joins while no report fits, as when the source jumps at every reading. */
  startRoughlyWith(reports: readonly TimeReport[]): void {
    const watermarkMs = Math.max(0, ...reports.map(({ sourceMs, leadMs }) => sourceMs + leadMs));
    this.continueFrom({ watermarkMs, wasWaiting: reports.length > 0 });
  }

  adopt(setting: ClockSetting): void {
    if (!this.#hasStarted || setting.originMs !== this.#setting.originMs) this.#lastUs = 0;
    this.#setting = setting;
    this.#hasStarted = true;
  }

  #startWith(report: TimeReport): void {
    const sinceMs = this.#setting.source.sourceMs - report.sourceMs;
    this.#setting = { ...this.#setting, elapsedLeadMs: remainderOf(report.elapsedLeadMs, sinceMs) };
    this.#lastUs = 0;
    this.#settleOn(correctionOf(report));
  }

  /** Sets the correction, also for the next report. */
  #settleOn(correction: Correction): void {
    this.#setting = { ...this.#setting, correction };
    this.#lastReading &&= { ...this.#lastReading, setting: this.#setting };
    this.#hasStarted = true;
    this.#tellIfCorrected();
  }

  /**
   * The correction with which `wallMs` stays where it is, when the source is `byMs` ahead of `expectedMs`.
   */
  #correctionAfter(expectedMs: number, byMs: number, isJump: boolean): Correction {
    const before = correctionAt(this.#setting.correction, expectedMs);
    const nowMs = expectedMs + byMs;
    const leadMs = leadAt(before, expectedMs) - byMs;
    if (!isJump) return withLead(before, expectedMs, leadMs);
    // The machines would stop slowing down at different moments.
    if (before.status === 'slowing' && before.leadMs > CLOCK_OFF_MS_MIN && leadMs > 0)
      return catchingUp(leadMs, nowMs);
    const isDowntime =
      this.#monotonicMs() < this.#startWaitsUntilMs && leadMs < 0 && byMs < -CLOCK_OFF_MS_MIN;
    const untilMs = this.#endOfWait(nowMs, isDowntime || Math.abs(leadMs) <= CLOCK_OFF_MS_MIN);
    // Small jumps do not prolong a wait, or a clock that is set every minute would never be followed.
    const continues = before.status === 'waiting' && Math.abs(byMs) <= CLOCK_OFF_MS_MIN;
    const endsMs = continues && untilMs < NEVER_MS ? [before.untilMs + byMs] : [];
    return { status: 'waiting', leadMs, untilMs: Math.min(untilMs, ...endsMs) };
  }

  #endOfWait(nowMs: number, isShort: boolean): number {
    if (nowMs >= WALL_MS_MAX) return NEVER_MS;
    return nowMs + Math.min(isShort ? SMALL_JUMP_WAIT_MS : Infinity, this.#waitMs);
  }

  #leadMs(): number {
    return leadAt(this.#setting.correction, this.sourceMs());
  }

  #tellIfCorrected(): void {
    const atMs = this.#monotonicMs();
    const differsAt = (laterMs: number): boolean =>
      Math.abs(wallMsAt(this.#setting, laterMs) - wallMsAt(this.#announced, laterMs)) > NOISE_MS;
    // A new rate, or the end of a wait, shows only later.
    if (!this.#hasStarted || !(differsAt(atMs) || differsAt(atMs + 1_000))) return;
    this.#announced = this.#setting;
    for (const listener of this.#listeners) listener();
  }
}
