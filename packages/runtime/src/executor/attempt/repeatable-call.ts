/**
 * The executor's side of a call's repeatable times and random numbers
 * (docs/internals/runs.md#time-and-randomness).
 */
import type { EarlierClock, Repeatable } from '../../ports/function-host.ts';
import type { Transport } from '../../ports/transport.ts';
import { SCHEDULER } from '../../protocol/address.ts';
import type { ClockReadings } from '../../protocol/values/clock-readings.ts';
import { uuidTagOf } from '../../protocol/values/drawn-uuids.ts';
import { withReadings } from './attempt-clocks.ts';
import { otherKeyPathOf } from './call-keys.ts';
import type { Call } from './local-attempt.ts';

export class RepeatableCall implements Repeatable {
  readonly #call: Call;
  readonly #transport: Transport;

  constructor(call: Call, transport: Transport) {
    this.#call = call;
    this.#transport = transport;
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
    const { local } = this.#call;
    const { seed, trace } = local.start;
    if (seed === undefined) return;
    this.#call.usesSeed = true;
    if (!trace || local.hasDrawn) return;
    local.hasDrawn = true;
    this.#transport.send(SCHEDULER, { type: 'scheduler.drawn', invocation: local.invocation });
  }

  earlierClock(): EarlierClock | undefined {
    const { local, name, recorded } = this.#call;
    if (recorded !== undefined) return { readings: recorded.clock, staysBehind: true };
    const readings = local.start.clocks?.get(name);
    return readings && { readings };
  }

  noteClock(readings: ClockReadings): void {
    const call = this.#call;
    call.clock = withReadings(call.clock, readings);
    call.local.clocks.set(call.name, call.clock);
  }
}
