/**
 * The controller's service for forgetting: it finishes an interrupted request, and keeps `HISTORY_DAYS`.
 */
import type { Service } from '@stormglass/control';
import { ignoreRefusal, type Timers } from '@stormglass/runtime';
import type { Forgetter } from './forgetter.ts';

const INTERVAL_MS = { min: 1_000, max: 3_600_000 };
/** A run outlives its age by this share of it, at most. */
const LATE_SHARE = 0.1;
/** A new controller of a cluster loads its whole history only after this time. */
const FIRST_MIRRORED_MS = 60_000;

interface MaintenanceOptions {
  readonly forgetter: Forgetter;
  /** Must not have a jump of the clock that may be reverted. */
  readonly nowMs: () => number;
  readonly ageMsMax: number | undefined;
  readonly isMirrored: boolean;
  readonly timers: Pick<Timers, 'after'>;
  readonly onBug: (error: unknown) => void;
}

export const forgettingMaintenance = ({
  forgetter,
  nowMs,
  ageMsMax,
  isMirrored,
  timers,
  onBug,
}: MaintenanceOptions): Service => ({
  start: (term) => {
    // A history that closes rejects what it was doing, and the next start does it again.
    const report = (error: unknown): void => void (term.aborted || onBug(error));
    forgetter.finishInterrupted().catch(ignoreRefusal).catch(report);
    if (ageMsMax === undefined) return;
    const intervalMs = Math.min(Math.max(ageMsMax * LATE_SHARE, INTERVAL_MS.min), INTERVAL_MS.max);
    const expire = async (): Promise<void> => {
      await forgetter
        .expire(nowMs() - ageMsMax)
        .catch(ignoreRefusal)
        .catch(report);
      if (!term.aborted) cancel = timers.after(intervalMs, () => void expire());
    };
    let cancel = timers.after(
      isMirrored ? Math.min(intervalMs, FIRST_MIRRORED_MS) : 0,
      () => void expire(),
    );
    term.addEventListener('abort', () => cancel());
  },
});
