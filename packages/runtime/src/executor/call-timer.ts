/**
 * Splits the time of one call into computing and the kinds of waiting, for objectives (docs/scaling.md).
 */
import type { Clock } from '../ports/clock.ts';
import type { CloudRequest } from '../ports/function-host.ts';
import { joinPaths, type PathTime } from '../protocol/values/path-time.ts';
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
};

export const waitOf = ({ type }: CloudRequest): Wait => WAITS[type] ?? 'outside';

const NO_PATH: PathTime = [0, 0, 0, 0, 0, '', 0];

export class CallTimer {
  /** The host adds to it. */
  computedMs = 0;
  readonly #clock: Clock;
  readonly #before: PathTime | undefined;
  readonly #waitedUs = { reading: 0, storing: 0, outside: 0 };
  #awaited = 0;
  #sinceUs = 0;

  constructor(clock: Clock, triggers: Iterable<Trigger>) {
    this.#clock = clock;
    for (const { time } of triggers) this.#before = joinPaths(this.#before, time);
  }

  begin(): void {
    if (this.#awaited === 0) this.#sinceUs = this.#clock.nowUs();
    this.#awaited += 1;
  }

  /** Waits that overlap count once: each moment goes to the one that ends next. */
  end(wait: Wait): void {
    const nowUs = this.#clock.nowUs();
    this.#waitedUs[wait] += nowUs - this.#sinceUs;
    this.#sinceUs = nowUs;
    this.#awaited -= 1;
  }

  /** The path up to the end of this call; `undefined` with a host that measures nothing. */
  path(name: string): PathTime | undefined {
    if (this.computedMs === 0) return undefined;
    const before = this.#before ?? NO_PATH;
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
