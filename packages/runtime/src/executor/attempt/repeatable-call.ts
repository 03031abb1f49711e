/**
 * The executor's side of a call's repeatable times and random numbers
 * (docs/internals/runs.md#time-and-randomness).
 */
import type { EarlierClock, Repeatable } from '../../ports/function-host.ts';
import type { ClockReadings } from '../../protocol/values/clock-readings.ts';
import { uuidTagOf } from '../../protocol/values/drawn-uuids.ts';
import { withReadings } from './attempt-clocks.ts';
import { otherKeyPathOf } from './call-keys.ts';
import type { Call } from './local-attempt.ts';

export class RepeatableCall implements Repeatable {
  readonly #call: Call;

  constructor(call: Call) {
    this.#call = call;
  }

  /** No two calls of a run have the same key. An item with an `eachKey` keeps its key when it moves. */
  randomKey(): string | undefined {
    const call = this.#call;
    const { start } = call.local;
    if (start.seed === undefined) return undefined;
    const tries = call.name.replaceAll(/\[\d+\]/gu, '[]');
    return `${start.seed} ${tries} ${otherKeyPathOf(start, call) ?? call.path}`;
  }

  uuidTag(): string {
    return uuidTagOf(this.#call.local.start.seed ?? '');
  }

  noteDrawn(): void {
    if (this.#call.local.start.seed !== undefined) this.#call.usesSeed = true;
  }

  earlierClock(): EarlierClock | undefined {
    const { local, name } = this.#call;
    const readings = local.start.clocks?.get(name);
    return readings && { readings };
  }

  noteClock(readings: ClockReadings): void {
    const call = this.#call;
    call.clock = withReadings(call.clock, readings);
    call.local.clocks.set(call.name, call.clock);
  }
}
