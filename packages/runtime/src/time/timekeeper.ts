/**
 * The one rule for time, on a single server and on each machine of a cluster
 * (docs/operating/operations.md#the-clock).
 *
 * The *source* is the clock that may be wrong: the system's, or the engine's. While it runs evenly, `wallMs`
 * shows it. When it jumps, `wallMs` goes on by the monotonic clock, so a jump that is taken back leaves no
 * trace. Once a jump has lasted, `wallMs` steps ahead to the source, or slows down until the source has
 * caught up.
 *
 * Machines notice a jump at different moments. So each reports its lead over the source and the end of its
 * wait. All then step or slow down together, and one that joins takes the members' time.
 */
import { HYBRID_TICKS_PER_MS } from '@stormglass/core';
import * as z from 'zod';
import { CLOCK_JUMP_WAIT_MS, CLOCK_OFF_MS_MIN } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { EngineTime } from '../protocol/link-frame.ts';

/** Later times are never followed: within a month their timestamps would exceed the safe integers. */
export const WALL_MS_MAX = Number.MAX_SAFE_INTEGER / HYBRID_TICKS_PER_MS - 30 * 24 * 3_600_000;

/**
 * A clock runs at most this much slower or faster while it is corrected. Two machines then differ by a tenth,
 * which the margin of a cache's registration covers.
 */
const SLEW = 0.05;
/** Long enough for all machines to agree on its end. */
const SMALL_JUMP_WAIT_MS = 10_000;
/** Two crystals differ by this share, so what a reading has proved gets less exact. */
const DRIFT = { share: 0.000_1, msMax: 2 };
/** A reading that contradicts the earlier ones by more is a jump. */
const JUMP_MS_MIN = 5;
/** For this long after a jump or a start, a member's report may correct `wallMs` by any amount. */
const SETTLING_MS = 20_000;
/** Nothing can be done about timestamps that are ahead, so their condition ends after this time. */
const AHEAD_TOLD_MS = 24 * 3_600_000;
/** JSON has no `Infinity`. */
const NEVER_MS = Number.MAX_SAFE_INTEGER;

/** A machine's report of its time, for the other members. */
export const timeReport = z.object({
  /** Its last reading of the source. */
  sourceMs: z.number(),
  /** `wallMs` was at least this much ahead of that reading. */
  leadMs: z.number(),
  /** When `wallMs` begins to follow, by the source. Absent if it does already. */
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

/** The rest of an error after `elapsedMs` of correction. */
const remainderOf = (errorMs: number, elapsedMs: number): number =>
  Math.sign(errorMs) * Math.max(0, Math.abs(errorMs) - SLEW * Math.max(0, elapsedMs));

/** The lead at `nowMs`, if it is `leadMs` until `followsAtMs`. */
const leadAt = (nowMs: number, leadMs: number, followsAtMs: number): number =>
  nowMs < followsAtMs ? leadMs : Math.max(0, remainderOf(leadMs, nowMs - followsAtMs));

export class Timekeeper implements Clock {
  readonly #monotonicMs: () => number;
  readonly #waitMs: number;
  #time: EngineTime;
  /** The source minus the monotonic clock is at most this, and at least `offsetMs`. */
  #offsetMsMax = Infinity;
  #lastReading: { readonly sourceMs: number; readonly atMs: number } | undefined;
  /** When it has noticed the last jump, and from which reading on the source is known to have run evenly. */
  #evenSince = { sourceMs: Infinity, atMs: 0 };
  #hasStarted = false;
  /** The end of a wait that began with the start. `wallMs` then lacks the downtime. */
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
    const atMs = monotonicMs();
    const errors = { wallErrorMs: 0, elapsedErrorMs: 0 };
    this.#time = { originMs: systemMs, atMs, offsetMs: systemMs - atMs, ...errors };
  }

  /** The setting that another process of this machine passes to {@link adopt}, to show the same time. */
  get time(): EngineTime {
    return this.#time;
  }

  /**
   * Whether it has gone on from the saved time, or from the members'. Until then `wallMs` is 0, so nothing
   * expires.
   */
  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  readonly wallMs = (): number => this.#wallMsAt(this.#monotonicMs());

  readonly sourceMs = (): number => this.#monotonicMs() + this.#time.offsetMs;

  readonly jumpedAheadMs = (): number => {
    if (!this.#hasStarted) return this.sourceMs();
    const { wallErrorMs, followsAtMs = 0 } = this.#time;
    return wallErrorMs < 0 && this.#monotonicMs() < followsAtMs ? -wallErrorMs : 0;
  };

  /** Never jumps, because leases and time-outs are measured with it. */
  readonly nowUs = (): number => {
    const { originMs, atMs, offsetMs, elapsedErrorMs } = this.#time;
    const nowMs = this.#monotonicMs();
    const elapsedMs = nowMs + (offsetMs - originMs) + remainderOf(elapsedErrorMs, nowMs - atMs);
    this.#lastUs = Math.max(this.#lastUs, Math.floor(elapsedMs * 1_000));
    return this.#lastUs;
  };

  /** By how much the source is ahead of `wallMs`, negative if it is behind. 0 unless somebody should know. */
  offByMs(): number {
    const nowMs = this.#monotonicMs();
    const leadMs = this.#leadMsAt(nowMs);
    const isOld = leadMs > 0 && nowMs - this.#evenSince.atMs > AHEAD_TOLD_MS;
    return !this.#hasStarted || isOld || Math.abs(leadMs) <= CLOCK_OFF_MS_MIN ? 0 : -leadMs;
  }

  /** Takes a reading of the source, which has shown `sourceMs` within the last `ageMsMax`. */
  read(sourceMs: number, ageMsMax: number): void {
    const atMs = this.#monotonicMs();
    const before = this.#time;
    const driftMs = Math.min(DRIFT.share * (atMs - (this.#lastReading?.atMs ?? 0)), DRIFT.msMax);
    const [knownMin, knownMax] = [before.offsetMs - driftMs, this.#offsetMsMax + driftMs];
    const [readMin, readMax] = [sourceMs - atMs, sourceMs - atMs + ageMsMax];
    const isJump =
      this.#lastReading === undefined ||
      readMin > knownMax + JUMP_MS_MIN ||
      readMax < knownMin - JUMP_MS_MIN;
    const offsetMs = isJump ? readMin : Math.min(Math.max(knownMin, readMin), readMax);
    this.#offsetMsMax = isJump ? readMax : Math.max(Math.min(knownMax, readMax), offsetMs);
    this.#lastReading = { sourceMs, atMs };
    // After a small jump back, the readings from before it would fit again.
    const backMs = this.#evenSince.sourceMs < Infinity ? before.offsetMs - offsetMs : 0;
    const skippedMs = backMs > 0 && backMs <= CLOCK_OFF_MS_MIN ? backMs : 0;
    if (isJump) this.#evenSince = { sourceMs: sourceMs + skippedMs, atMs };
    const movedMs = this.#hasStarted ? offsetMs - before.offsetMs : 0;
    const leadMs = this.#leadMsAt(atMs) - movedMs;
    this.#time = {
      ...before,
      atMs,
      offsetMs,
      wallErrorMs: leadMs,
      elapsedErrorMs: remainderOf(before.elapsedErrorMs, atMs - before.atMs) - movedMs,
      ...(isJump && this.#hasStarted && { followsAtMs: this.#endOfWait(atMs, leadMs, movedMs) }),
    };
  }

  /** `nowUs` counts from this time of the source. It changes only before a machine is ready. */
  countFrom(originMs: number): void {
    if (originMs === this.#time.originMs) return;
    const elapsedErrorMs = Math.max(0, originMs - this.sourceMs());
    this.#time = { ...this.#time, originMs, elapsedErrorMs };
    this.#lastUs = 0;
  }

  /**
   * For a server, or the founder of a generation. The time since the watermark may be a downtime of any
   * length, so the source counts at once, unless it was in doubt before.
   */
  goOnFrom({ watermarkMs, wasWaiting = false }: SavedTime): void {
    this.#rebase();
    const { atMs, offsetMs } = this.#time;
    const leadMs = Math.max(watermarkMs, this.#lastWallMs) - (atMs + offsetMs);
    const waits = leadMs < 0 && (wasWaiting || atMs + offsetMs >= WALL_MS_MAX);
    const followsAtMs = waits ? this.#endOfWait(atMs, leadMs, -leadMs) : 0;
    this.#time = { ...this.#time, wallErrorMs: leadMs, followsAtMs };
    this.#startWaitsUntilMs = followsAtMs;
    this.#hasStarted = true;
  }

  /** `undefined` until it has started. */
  report(): TimeReport | undefined {
    if (!this.#hasStarted || this.#lastReading === undefined) return undefined;
    const { sourceMs, atMs } = this.#lastReading;
    const { offsetMs, followsAtMs = 0, elapsedErrorMs } = this.#time;
    return {
      sourceMs,
      leadMs: this.#leadMsAt(atMs) - (this.#offsetMsMax - offsetMs),
      ...(followsAtMs > atMs && { followsAtMs: followsAtMs + offsetMs }),
      elapsedLeadMs: elapsedErrorMs,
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
    this.#rebase();
    const { atMs, offsetMs, wallErrorMs, followsAtMs = 0 } = this.#time;
    const nowMs = atMs + offsetMs;
    // A member may have seen a brief jump that this machine has missed. So later on only drift is made up
    // for.
    const leadMsMax = atMs - this.#evenSince.atMs < SETTLING_MS ? Infinity : wallErrorMs + 1;
    const leadsMs = [
      ...reports.map(({ sourceMs, leadMs }) => sourceMs + leadMs - nowMs),
      ...fitting.map((one) =>
        Math.min(leadMsMax, leadAt(nowMs, one.leadMs, one.followsAtMs ?? one.sourceMs)),
      ),
    ];
    const endsMs = fitting.flatMap((one) =>
      one.followsAtMs !== undefined && Math.abs(one.leadMs - wallErrorMs) <= CLOCK_OFF_MS_MIN
        ? one.followsAtMs - offsetMs
        : [],
    );
    this.#time = {
      ...this.#time,
      wallErrorMs: Math.max(wallErrorMs, ...leadsMs),
      followsAtMs: Math.min(followsAtMs, ...endsMs),
    };
  }

  /** For a machine that joins while no report fits, as when the source jumps at every reading. */
  startRoughlyWith(reports: readonly TimeReport[]): void {
    const watermarkMs = Math.max(0, ...reports.map(({ sourceMs, leadMs }) => sourceMs + leadMs));
    this.goOnFrom({ watermarkMs, wasWaiting: reports.length > 0 });
  }

  adopt(time: EngineTime): void {
    if (!this.#hasStarted || time.originMs !== this.#time.originMs) this.#lastUs = 0;
    this.#time = time;
    this.#hasStarted = true;
  }

  #startWith({ sourceMs, leadMs, followsAtMs, elapsedLeadMs }: TimeReport): void {
    const { offsetMs } = this.#time;
    const atMs = this.#monotonicMs();
    const nowMs = atMs + offsetMs;
    this.#time = {
      ...this.#time,
      atMs,
      wallErrorMs: leadAt(nowMs, leadMs, followsAtMs ?? sourceMs),
      followsAtMs: followsAtMs === undefined ? 0 : followsAtMs - offsetMs,
      elapsedErrorMs: remainderOf(elapsedLeadMs, nowMs - sourceMs),
    };
    this.#lastUs = 0;
    this.#hasStarted = true;
  }

  /** Small jumps do not prolong a wait, or a clock that is set every minute would never be followed. */
  #endOfWait(nowMs: number, leadMs: number, byMs: number): number {
    const { offsetMs, followsAtMs = 0 } = this.#time;
    const isDowntime = nowMs < this.#startWaitsUntilMs && leadMs < 0 && byMs < -CLOCK_OFF_MS_MIN;
    const isSmall = isDowntime || Math.abs(leadMs) <= CLOCK_OFF_MS_MIN;
    const wasLeadMs = leadMs + byMs;
    if (nowMs + offsetMs + (this.#hasStarted ? byMs : 0) >= WALL_MS_MAX) return NEVER_MS;
    // The machines would stop slowing down at different moments.
    if (followsAtMs <= nowMs && leadMs > 0 && wasLeadMs > CLOCK_OFF_MS_MIN) return followsAtMs;
    const endMs = nowMs + Math.min(isSmall ? SMALL_JUMP_WAIT_MS : Infinity, this.#waitMs);
    const goesOn = followsAtMs > nowMs && Math.abs(byMs) <= CLOCK_OFF_MS_MIN;
    return goesOn ? Math.min(followsAtMs, endMs) : endMs;
  }

  /** Makes the errors those of this moment. */
  #rebase(): void {
    const atMs = this.#monotonicMs();
    const elapsedErrorMs = remainderOf(this.#time.elapsedErrorMs, atMs - this.#time.atMs);
    this.#time = { ...this.#time, atMs, wallErrorMs: this.#leadMsAt(atMs), elapsedErrorMs };
  }

  #leadMsAt(nowMs: number): number {
    const { atMs, wallErrorMs, followsAtMs = 0 } = this.#time;
    return nowMs < followsAtMs
      ? wallErrorMs
      : leadAt(Math.max(nowMs, atMs), wallErrorMs, Math.max(atMs, followsAtMs));
  }

  #wallMsAt(nowMs: number): number {
    if (!this.#hasStarted) return 0;
    const wallMs = nowMs + this.#time.offsetMs + this.#leadMsAt(nowMs);
    this.#lastWallMs = Math.max(this.#lastWallMs, wallMs);
    return this.#lastWallMs;
  }
}
