/**
 * Keeps the time, by the same rules on a single server and on each machine of a cluster
 * (docs/operating/operations.md#the-clock).
 *
 * The *source* is the clock to follow: the system clock, or in a cluster the database's clock. `wallMs` is
 * the source plus a *lead*, which is normally 0. `wallMs` never goes back.
 *
 * - **The source jumps.** `wallMs` continues as before, so a jump that is reverted leaves no trace. Once the
 *   jump has persisted, `wallMs` steps ahead or slows down (`correction.ts`).
 * - **The source or the monotonic clock runs fast or slow.** Three readings give the rate
 *   (`source-estimate.ts`). Until then, the readings count as small jumps.
 * - **Machines notice these changes at different moments.** Each machine reports its lead and the end of its
 *   wait, and all adopt the largest lead and the earliest end. Between two reports, a machine that commits
 *   sends its time to the others, which advance their clocks to at least that time.
 *
 * **The bound.** Assume that every clock runs within 10% of the true rate. After one machine commits, and a
 * message from it has had time to reach another machine, that machine's clock is at most 5 ms behind the time
 * of the commit.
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

/**
 * The clock never follows the source beyond this time, because timestamps would exceed the safe integer range
 * within a month.
 */
export const WALL_MS_MAX = Number.MAX_SAFE_INTEGER / HYBRID_TICKS_PER_MS - 30 * 24 * 3_600_000;

/** The wait after a small jump. It is long enough for all machines to agree on when it ends. */
const SMALL_JUMP_WAIT_MS = 10_000;
/** For this long after a jump or a start, a member's report may correct `wallMs` by any amount. */
const SETTLING_MS = 20_000;
/** The largest lead that a machine can gain in the two heartbeats that it takes to learn a new rate. */
const RATE_CHANGE_MS_MAX = 250;
/**
 * The condition for timestamps that are ahead of the source is cleared after this time, because an operator
 * can do nothing about it.
 */
const AHEAD_CONDITION_MS = 24 * 3_600_000;
/** A smaller correction is just measurement noise, and not worth a message to each worker. */
const NOISE_MS = 1;
/** JSON has no `Infinity`. */
const NEVER_MS = Number.MAX_SAFE_INTEGER;

/** A machine's report of its time, for the other members. */
export const timeReport = z.object({
  /** The machine's last reading of the source. */
  sourceMs: z.number(),
  /** `wallMs` was at least this much ahead of that reading. */
  leadMs: z.number(),
  /** When the machine's wait ends, by the source clock. Absent if it is not waiting. */
  followsAtMs: z.number().optional(),
  /** How far `nowUs` was ahead of the source's time since the origin. */
  elapsedLeadMs: z.number(),
});
type TimeReport = z.infer<typeof timeReport>;

/** The time at which the last server or generation ended, as recorded in the stores. */
export interface SavedTime {
  /** No stored timestamp is later. */
  readonly watermarkMs: number;
  /** True if the source had jumped ahead and the jump was still unconfirmed. */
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

/** Whether `wallMs` will step ahead at the end of a wait. */
const willStep = ({ correction }: ClockSetting): boolean =>
  correction.status === 'waiting' && correction.leadMs < -NOISE_MS;

export class Timekeeper implements Clock {
  readonly #monotonicMs: () => number;
  readonly #waitMs: number;
  readonly #estimate = new SourceEstimate();
  readonly #listeners: (() => void)[] = [];
  #setting: ClockSetting;
  /** The setting of which the listeners were last notified. */
  #announced: ClockSetting;
  /** The last reading, and the setting that resulted from that reading and the members' reports. */
  #lastReading: { readonly sourceMs: number; readonly setting: ClockSetting } | undefined;
  /**
   * When the last jump was noticed (`atMs`), and the source time from which the source is known to have run
   * without jumps.
   */
  #evenSince = { sourceMs: Infinity, atMs: 0 };
  #hasStarted = false;
  /**
   * If the clock started with a wait, the monotonic time at which that wait ends. During it, `wallMs` does
   * not include the downtime.
   */
  #startWaitsUntilMs = 0;
  #lastWallMs = 0;
  #lastUs = 0;

  /**
   * @param monotonicMs a clock that is the same in all processes of the machine
   * @param systemMs used as the source's time until the first reading
   * @param waitMs how long a large jump must persist before it is followed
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
   * Whether the clock has been initialized from the saved time or from the other members' time. Until then
   * `wallMs` is 0, so nothing expires.
   */
  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  /**
   * Registers a listener that is called whenever a process that still uses the last announced setting could
   * show a different time.
   */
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

  /**
   * How far the source is ahead of `wallMs`, or negative if it is behind. Returns 0 unless the difference is
   * worth reporting.
   */
  offByMs(): number {
    const leadMs = this.#leadMs();
    const isOld = leadMs > 0 && this.#monotonicMs() - this.#evenSince.atMs > AHEAD_CONDITION_MS;
    return !this.#hasStarted || isOld || Math.abs(leadMs) <= CLOCK_OFF_MS_MIN ? 0 : -leadMs;
  }

  /**
   * Records a reading of the source, which showed `sourceMs` at some point in the last `ageMsMax`
   * milliseconds.
   */
  read(sourceMs: number, ageMsMax: number): void {
    const atMs = this.#monotonicMs();
    const before = this.#setting;
    const expectedMs = sourceMsAt(before.source, atMs);
    const { line, isJump } = this.#estimate.take({ atMs, min: sourceMs, max: sourceMs + ageMsMax });
    const byMs = line.sourceMs - expectedMs;
    if (isJump) {
      // After a small backward jump, readings from before the jump would seem to fit again, so exclude that
      // stretch of time.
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

  /** Sets the source time from which `nowUs` counts. It changes only before a machine is ready. */
  countFrom(originMs: number): void {
    if (originMs === this.#setting.originMs) return;
    const elapsedLeadMs = Math.max(0, originMs - this.#setting.source.sourceMs);
    this.#setting = { ...this.#setting, originMs, elapsedLeadMs };
    this.#lastUs = 0;
  }

  /**
   * Starts the clock from the saved time, on a single server or on the machine that bootstraps a generation.
   * The time since the watermark may be a downtime of any length, so the source is trusted immediately,
   * unless a jump was still unconfirmed before.
   */
  continueFrom({ watermarkMs, wasWaiting = false }: SavedTime): void {
    const nowMs = this.sourceMs();
    const leadMs = Math.max(watermarkMs, this.#lastWallMs) - nowMs;
    const waits = leadMs < 0 && (wasWaiting || nowMs >= WALL_MS_MAX);
    const untilMs = this.#endOfWait(nowMs, Math.abs(leadMs) <= CLOCK_OFF_MS_MIN);
    this.#startWaitsUntilMs = waits ? this.#monotonicMs() + (untilMs - nowMs) : 0;
    this.#settleOn(waits ? { status: 'waiting', leadMs, untilMs } : catchingUp(leadMs, nowMs));
  }

  /** This machine's time report, or `undefined` until the clock has started. */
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
   * Reconciles this clock with the reports of the other serving members. Call it right after {@link read}. A
   * joining machine starts from the first report whose reading fits its own, because an older report may
   * predate a jump.
   * @param ageMsMax reports older than this are used only as a lower bound for `wallMs`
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

  /** Advances `wallMs` to a time that another machine's `wallMs` has already shown. */
  reach(wallMs: number): void {
    if (!this.#hasStarted || wallMs <= this.wallMs() + NOISE_MS) return;
    const nowMs = this.sourceMs();
    const correction = withLead(this.#setting.correction, nowMs, wallMs - nowMs);
    // Leave this lead out of the next report, because it may only mean that the source has run ahead of its
    // estimate.
    this.#setting = { ...this.#setting, correction };
    this.#tellIfCorrected();
  }

  /**
   * Starts the clock approximately, for a joining machine to which no report fits, for example because the
   * source jumps at every reading.
   */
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

  /** Sets the correction, and includes it in the next report. */
  #settleOn(correction: Correction): void {
    this.#setting = { ...this.#setting, correction };
    this.#lastReading &&= { ...this.#lastReading, setting: this.#setting };
    this.#hasStarted = true;
    this.#tellIfCorrected();
  }

  /**
   * The correction that keeps `wallMs` unchanged when the source turns out to be `byMs` ahead of
   * `expectedMs`.
   */
  #correctionAfter(expectedMs: number, byMs: number, isJump: boolean): Correction {
    const before = correctionAt(this.#setting.correction, expectedMs);
    const nowMs = expectedMs + byMs;
    const leadMs = leadAt(before, expectedMs) - byMs;
    if (!isJump) return withLead(before, expectedMs, leadMs);
    // Keep slowing down instead of waiting, because the machines would otherwise stop slowing down at
    // different moments.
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
    // Also compare one second ahead, because a new rate or the end of a wait has an effect only later.
    const differs = differsAt(atMs) || differsAt(atMs + 1_000);
    // Two settings that step a moment apart differ by the whole step in between, which no sample may show.
    const mayStepApart = willStep(this.#setting) || willStep(this.#announced);
    if (!this.#hasStarted || !(differs || mayStepApart)) return;
    this.#announced = this.#setting;
    for (const listener of this.#listeners) listener();
  }
}
