/**
 * Sets the condition `clock-off`, and notes in the stores whether a jump of the clock is waited for.
 */
import {
  type Clock,
  CLOCK_JUMP_WAIT_MS,
  CLOCK_OFF_MS_MIN,
  ignoreRefusal,
  type Store,
  type Timekeeper,
} from '@stormglass/runtime';
import type { Conditions } from '../../data/conditions.ts';
import { isWaiting, JUMP_ENTRY } from '../../data/time-watermark.ts';

const LOOK_MS = 250;
const UNITS = [
  ['days', 86_400_000],
  ['hours', 3_600_000],
  ['minutes', 60_000],
] as const;

interface WatchedClock {
  readonly clock: Clock;
  readonly keeper: Timekeeper;
  readonly hasEngine: boolean;
  readonly conditions: Conditions;
  /** The controller's store, while this machine has it. */
  readonly store: () => Store | undefined;
  readonly onBug: (error: unknown) => void;
}

function spanText(ms: number): string {
  const [unit, unitMs] = UNITS.find(([, one]) => Math.abs(ms) >= 2 * one) ?? ['seconds', 1_000];
  return `${Math.round(Math.abs(ms) / unitMs).toLocaleString('en')} ${unit}`;
}

function faultOf({ keeper, hasEngine }: WatchedClock): string | undefined {
  const source = hasEngine ? "The clock of PostgreSQL's primary" : "This machine's clock";
  const offByMs = keeper.offByMs();
  if (offByMs > 0)
    return (
      `${source} has jumped ${spanText(offByMs)} ahead, or the machine has slept. Reads hide the values that have ` +
      `expired by that time. They are deleted once the jump has lasted ${spanText(CLOCK_JUMP_WAIT_MS)}. If the clock is wrong, correct it before then.`
    );
  if (offByMs < 0)
    return (
      `${source} is ${spanText(offByMs)} behind the timestamps of writes. If the clock is wrong, correct it. ` +
      'If it was ahead before, nothing is lost, and the timestamps slow down until it has caught up.'
    );
  const ownMs = Date.now() - keeper.sourceMs();
  if (!hasEngine || Math.abs(ownMs) <= CLOCK_OFF_MS_MIN) return undefined;
  return (
    `This machine's clock is ${spanText(ownMs)} ${ownMs > 0 ? 'ahead of' : 'behind'} the ` +
    "clock of PostgreSQL's primary. The cluster uses PostgreSQL's clock, but functions use " +
    "this machine's clock. Correct whichever clock is wrong."
  );
}

/** Returns the function that stops it. */
export function watchClock(watched: WatchedClock): () => void {
  const { clock, conditions, store, onBug } = watched;
  let isNoted = false;
  const look = (): void => {
    const waits = isWaiting(clock);
    conditions.set('clock-off', faultOf(watched));
    const held = store();
    if (waits === isNoted || held === undefined) return;
    isNoted = waits;
    // Every save notes it, but an idle server makes none.
    held.save([JUMP_ENTRY]).catch(ignoreRefusal).catch(onBug);
  };
  const timer = setInterval(look, LOOK_MS).unref();
  look();
  return () => clearInterval(timer);
}
