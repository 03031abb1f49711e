/**
 * The clock readings of one attempt's calls, as far as one executor knows them. A time can reach an unsafe
 * request from any call before it, so the readings travel along edges until a request takes them to the
 * scheduler (docs/internals/runs.md#time-and-randomness).
 */
import { CLOCK_CHANGES_MAX } from '../../limits.ts';
import {
  addClocks,
  type CallClocks,
  type ClockReadings,
} from '../../protocol/values/clock-readings.ts';

/** Adds later readings of a call. Beyond the limit they are left out, so a restart gets the real time. */
export function withReadings(
  before: ClockReadings | undefined,
  later: ClockReadings,
): ClockReadings {
  if (before === undefined) return later.slice(0, CLOCK_CHANGES_MAX);
  const [last, first] = [before.at(-1), later[0]];
  if (before.length >= CLOCK_CHANGES_MAX || first === undefined) return before;
  const all: ClockReadings =
    last?.[0] === first[0]
      ? [...before.slice(0, -1), [last[0], last[1] + first[1]], ...later.slice(1)]
      : [...before, ...later];
  return all.slice(0, CLOCK_CHANGES_MAX);
}

export class AttemptClocks {
  /** The readings that no request has taken yet. */
  #unsent: CallClocks | undefined;

  set(call: string, readings: ClockReadings): void {
    (this.#unsent ??= new Map()).set(call, readings);
  }

  /** Adds what another executor knows. */
  add(clocks: CallClocks | undefined): void {
    if (clocks !== undefined) addClocks((this.#unsent ??= new Map()), clocks);
  }

  /** The field for a message to another executor. */
  get field(): { readonly clocks: CallClocks } | undefined {
    return this.#unsent && { clocks: new Map(this.#unsent) };
  }

  /** The readings for an unsafe request. */
  take(): CallClocks | undefined {
    const unsent = this.#unsent;
    this.#unsent = undefined;
    return unsent;
  }
}
