/**
 * Splits the time of one call into computing and the kinds of waiting, for objectives
 * (docs/operating/scaling.md).
 */
import type { FunctionDefinition } from '@stormglass/core';
import { WAIT_STALL_MS } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { CloudRequest } from '../../ports/function-host.ts';
import type { FunctionUse } from '../../protocol/values/function-use.ts';
import type { NodeTimes } from '../../protocol/values/node-times.ts';
import { joinPaths, type PathTime } from '../../protocol/values/path-time.ts';
import type { Trigger } from './trigger-inbox.ts';

type Wait = 'reading' | 'storing' | 'outside';

const WAITS: Partial<Record<CloudRequest['type'], Wait>> = {
  get: 'reading',
  siblings: 'reading',
  list: 'reading',
  put: 'storing',
  delete: 'storing',
  merge: 'storing',
  flush: 'storing',
  commit: 'storing',
};

export const waitOf = ({ type }: CloudRequest): Wait => WAITS[type] ?? 'outside';

const NO_PATH: PathTime = [0, 0, 0, 0, 0, '', 0];

export class CallTimer {
  /** The call's computing time, which the function host adds to. */
  computedMs = 0;
  readonly #clock: Clock;
  readonly #before: PathTime | undefined;
  readonly #nodesBefore: NodeTimes | undefined;
  /** When the node could have begun; `undefined` unless the run's nodes are timed. */
  readonly #readyUs: number | undefined;
  readonly #waitedUs = { reading: 0, storing: 0, outside: 0 };
  /**
   * The parts of the times that belong to nested calls, or that {@link addOwnTimesTo} has already reported.
   */
  #countedComputingMs = 0;
  #countedStorageUs = 0;
  #countedOutsideUs = 0;
  #awaited = 0;
  #awaitedOutside = 0;
  #longestStallUs = 0;
  /** The longest stall since the function began. */
  #ownStallUs = 0;
  /** The sum of all stalls since the function began. */
  #ownStallsUs = 0;
  #savingUntilUs = -Infinity;
  #instanceWaitUs = 0;
  #instanceSinceUs: number | undefined;
  #sinceUs = 0;

  constructor(clock: Clock, triggers: Iterable<Trigger>, arrivedUs: number | undefined) {
    this.#clock = clock;
    this.#readyUs = arrivedUs;
    for (const { time, sentUs, nodeTimes } of triggers) {
      this.#before = joinPaths(this.#before, time);
      if (this.#readyUs === undefined) continue;
      this.#readyUs = Math.max(this.#readyUs, sentUs ?? clock.nowUs());
      if (nodeTimes !== undefined) this.#nodesBefore = [...(this.#nodesBefore ?? []), ...nodeTimes];
    }
  }

  get waitsOutside(): boolean {
    return this.#awaitedOutside > 0;
  }

  /** The times received with the edge triggers, which a skipped node passes on. */
  get timesBefore(): Pick<Trigger, 'time' | 'nodeTimes'> {
    return { time: this.#before, nodeTimes: this.#nodesBefore };
  }

  /** Call before a retry, so that stalls of earlier tries do not excuse its timeout. */
  forgetStalls(): void {
    this.#longestStallUs = 0;
  }

  /**
   * Adds the times of a nested call that has ended.
   * @param width how many nested calls ran in parallel; their waits overlap, so each is divided by this
   * number
   */
  absorb(inner: CallTimer, width: number): void {
    this.computedMs += inner.computedMs;
    this.#countedComputingMs += inner.computedMs;
    this.#ownStallsUs += inner.stallsUs() / width;
    for (const wait of ['reading', 'storing', 'outside'] as const) {
      const waitedUs = Math.round(inner.#waitedUs[wait] / width);
      this.#waitedUs[wait] += waitedUs;
      if (wait === 'outside') this.#countedOutsideUs += waitedUs;
      else this.#countedStorageUs += waitedUs;
    }
  }

  /**
   * Adds the function's own times since this method was last called. A wait that has not ended counts up to
   * now, since a call that times out never gets its answer.
   */
  addOwnTimesTo(use: FunctionUse): void {
    const { reading, storing, outside } = this.#waitedUs;
    const openUs = this.#awaited === 0 ? 0 : this.#clock.nowUs() - this.#sinceUs;
    const storageUs = reading + storing + (this.waitsOutside ? 0 : openUs);
    const outsideUs = outside + (this.waitsOutside ? openUs : 0);
    use.computingUs += Math.round((this.computedMs - this.#countedComputingMs) * 1_000);
    use.storageUs += Math.max(0, storageUs - this.#countedStorageUs);
    use.outsideUs += Math.max(0, outsideUs - this.#countedOutsideUs);
    this.#countedComputingMs = this.computedMs;
    this.#countedStorageUs = storageUs;
    this.#countedOutsideUs = outsideUs;
  }

  setWaitsForInstance(waits: boolean): void {
    this.#instanceWaitUs = this.instanceWaitUs();
    this.#instanceSinceUs = waits ? this.#clock.nowUs() : undefined;
  }

  instanceWaitUs(): number {
    const sinceUs = this.#instanceSinceUs;
    return this.#instanceWaitUs + (sinceUs === undefined ? 0 : this.#clock.nowUs() - sinceUs);
  }

  begin(wait: Wait): void {
    if (this.#awaited === 0) this.#sinceUs = this.#clock.nowUs();
    this.#awaited += 1;
    if (wait === 'outside') this.#awaitedOutside += 1;
  }

  /** Ends a wait. Overlapping waits count once: each moment is attributed to the wait that ends next. */
  end(wait: Wait): void {
    const nowUs = this.#clock.nowUs();
    this.#waitedUs[wait] += nowUs - this.#sinceUs;
    this.#longestStallUs = Math.max(this.#longestStallUs, this.#stallUntil(nowUs));
    this.#ownStallUs = Math.max(this.#ownStallUs, this.#stallUntil(nowUs));
    this.#ownStallsUs += this.#stallUntil(nowUs);
    this.#sinceUs = nowUs;
    this.#awaited -= 1;
    if (wait === 'outside') this.#awaitedOutside -= 1;
  }

  /**
   * Records that a request has spent the last {@link WAIT_STALL_MS} waiting for a save, which the call itself
   * cannot distinguish from a slow service. Time already counted for another request or for storage is not
   * counted again.
   */
  noteSaving(): void {
    const nowUs = this.#clock.nowUs();
    if (this.#stallUntil(nowUs) === 0)
      this.#ownStallsUs += Math.min(WAIT_STALL_MS * 1_000, nowUs - this.#savingUntilUs);
    this.#savingUntilUs = nowUs;
  }

  /**
   * The longest time that the call did nothing but wait for storage. Separate waits are not summed. Otherwise
   * a loop of slow flushes would always be excused, and an accepted run with such a loop would never end.
   */
  stalledUs(): number {
    const stalledUs = Math.max(this.#longestStallUs, this.#stallUntil(this.#clock.nowUs()));
    return Math.max(0, stalledUs - this.computedMs * 1_000);
  }

  /** Call when the function begins, which is also when its timeout starts. */
  beginFunction(): void {
    this.#ownStallUs = 0;
    this.#ownStallsUs = 0;
  }

  /**
   * Like {@link stalledUs}, but excludes reading the arguments, which does not count against the function's
   * timeout.
   */
  functionStalledUs(): number {
    const stalledUs = Math.max(this.#ownStallUs, this.#stallUntil(this.#clock.nowUs()));
    return Math.max(0, stalledUs - this.computedMs * 1_000);
  }

  /**
   * The sum of all long waits for storage since the function began, including those of nested calls that have
   * ended.
   */
  stallsUs(): number {
    return this.#ownStallsUs + this.#stallUntil(this.#clock.nowUs());
  }

  /** {@link stallsUs} without the function's computing time, which may overlap its waits. */
  totalStalledUs(): number {
    return Math.max(0, this.stallsUs() - this.computedMs * 1_000);
  }

  #stallUntil(nowUs: number): number {
    const waitUs = nowUs - this.#sinceUs;
    const isForStorage = this.#awaited > this.#awaitedOutside;
    return isForStorage && waitUs >= WAIT_STALL_MS * 1_000 ? waitUs : 0;
  }

  /** The path's times up to the end of this call. `undefined` if the host measures nothing. */
  path(name: string): PathTime | undefined {
    return this.computedMs === 0 ? undefined : this.#after(this.#before ?? NO_PATH, name);
  }

  /**
   * The node times received with the edge triggers, plus this call's time if its function has an objective.
   */
  nodeTimes({
    name,
    objective,
  }: Pick<FunctionDefinition, 'name' | 'objective'>): NodeTimes | undefined {
    if (this.#readyUs === undefined || objective === undefined) return this.#nodesBefore;
    const path = this.#after(NO_PATH, name);
    // `#readyUs` may come from another machine's clock.
    const elapsedUs = Math.max(this.#clock.nowUs() - this.#readyUs, path[0]);
    return [...(this.#nodesBefore ?? []), { function: name, elapsedUs, path }];
  }

  #after(before: PathTime, name: string): PathTime {
    const { reading, storing, outside } = this.#waitedUs;
    const computedUs = Math.round(this.computedMs * 1_000);
    return [
      before[0] + computedUs,
      before[1] + reading,
      before[2] + storing,
      before[3] + outside,
      before[4] + computedUs,
      computedUs >= before[6] ? name : before[5],
      Math.max(computedUs, before[6]),
    ];
  }
}
