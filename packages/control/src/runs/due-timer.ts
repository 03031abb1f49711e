/**
 * Wakes suspended runs at their due times. Only the next due time is kept in memory. A run whose queue line
 * is full or on hold stays suspended, without blocking the runs of other lines.
 */
import type { Backlog } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { type Cancel, ignoreRefusal, StoreRefusal } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import type { Scope } from '../service/repeat.ts';
import type { Due, SuspendedStore } from './suspended-store.ts';

const WOKEN_AT_ONCE_MAX = 200;
/** The clock is checked at least this often, because timers do not follow jumps of the wall clock. */
const LOOK_MS_MAX = 10_000;
const CROWDED_MS = 50;
const REFUSED_MS = 1_000;
const COUNTED_PAGE = 2_000;

interface DueTimerOptions {
  readonly store: SuspendedStore;
  readonly scope: Scope;
  readonly nowMs: () => number;
  readonly onBug: ControlPorts['onBug'];
  /** Whether the line takes further runs. */
  readonly hasRoom: (line: string) => boolean;
  /** Whether the line is on hold, and so accepts no runs until {@link DueTimer.lookAgain} is called. */
  readonly isOnHold: (line: string) => boolean;
  /** Wakes a run. Resolves with the run's line if that line had no room for it. */
  readonly wake: (id: InvocationId) => Promise<string | undefined>;
}

export class DueTimer {
  readonly #options: DueTimerOptions;
  #dueMs = Infinity;
  #cancel: Cancel | undefined;
  #isWaking = false;
  /** The last entry that a scan passed, and the lines of the runs before it that are still due. */
  #passed: Due | undefined;
  #behind = new Set<string>();

  constructor(options: DueTimerOptions) {
    this.#options = options;
  }

  /** Resolves with whether any run is suspended. */
  async start(): Promise<boolean> {
    const { store, scope } = this.#options;
    scope.signal.addEventListener('abort', () => this.#cancel?.());
    const [first] = await store.firstDue(1);
    if (first !== undefined) this.note(first.dueMs, first.line);
    return first !== undefined;
  }

  /** Call once the index has a run under this time. */
  note(dueMs: number, line: string): void {
    // A scan in progress may pass this time without seeing the run.
    if (this.#isWaking || dueMs <= (this.#passed?.dueMs ?? -1)) this.#behind.add(line);
    if (dueMs >= this.#dueMs) return;
    this.#dueMs = dueMs;
    this.#arm();
  }

  /** When the first run that is not on hold is due; `Infinity` if there is none. */
  async nextDueMs(): Promise<number> {
    const { store, isOnHold } = this.#options;
    for (let page = await store.firstDue(1); page.length > 0;) {
      const first = page.find(({ line }) => !isOnHold(line));
      if (first !== undefined) return first.dueMs;
      page = await store.firstDue(COUNTED_PAGE, page.at(-1)?.key);
    }
    return Infinity;
  }

  /** Call when a hold has ended. */
  lookAgain(): void {
    if (this.#isWaking || this.#behind.size > 0) this.note(0, '');
  }

  /** The first `max` runs that are due by then, and have not been woken. */
  async dueBy(byMs: number, max: number): Promise<readonly Due[]> {
    const all: Due[] = [];
    if (!this.#isWaking && this.#behind.size === 0 && this.#dueMs > byMs) return all;
    while (all.length < max) {
      const limit = Math.min(all.length + 1, max - all.length, COUNTED_PAGE);
      const page = await this.#options.store.firstDue(limit, all.at(-1)?.key);
      const due = page.filter(({ dueMs }) => dueMs <= byMs);
      all.push(...due);
      if (due.length < limit) break;
    }
    return all;
  }

  /** The runs that should have been woken by `byMs`. Reads at most `max` of them. */
  async overdue(byMs: number, max: number): Promise<Backlog> {
    const { isOnHold, nowMs } = this.#options;
    const late = (await this.dueBy(byMs, max)).filter(({ line }) => !isOnHold(line));
    return { count: late.length, oldestMs: late[0] === undefined ? 0 : nowMs() - late[0].dueMs };
  }

  #arm(): void {
    const { scope, nowMs } = this.#options;
    const { timers, signal } = scope;
    this.#cancel?.();
    if (this.#isWaking || this.#dueMs === Infinity || signal.aborted) return;
    const leftMs = Math.min(Math.max(0, Math.ceil(this.#dueMs - nowMs())), LOOK_MS_MAX);
    this.#cancel = timers.after(leftMs, () => {
      if (this.#dueMs > nowMs()) this.#arm();
      else void this.#wakeAll();
    });
  }

  async #wakeAll(): Promise<void> {
    const { nowMs, onBug } = this.#options;
    this.#isWaking = true;
    this.#dueMs = Infinity;
    const nextMs = await this.#wakeDue().catch(ignoreRefusal).catch(onBug);
    this.#dueMs = Math.min(this.#dueMs, nextMs ?? nowMs() + REFUSED_MS);
    this.#isWaking = false;
    this.#arm();
  }

  /**
   * Wakes the due runs, and resolves with the time of the next scan. A run that cannot be woken blocks no
   * others.
   */
  async #wakeDue(): Promise<number> {
    const { store, scope, nowMs, isOnHold, wake, onBug } = this.#options;
    const hasRoom = (line: string): boolean => !isOnHold(line) && this.#options.hasRoom(line);
    const [passed, behind] = [this.#passed, [...this.#behind]];
    const left = new Set<string>();
    [this.#passed, this.#behind] = [undefined, left];
    let againMs = Infinity;
    let hasLeft = false;
    const leave = (line: string, pauseMs: number): void => {
      left.add(line);
      hasLeft = true;
      if (!isOnHold(line)) againMs = Math.min(againMs, nowMs() + pauseMs);
    };
    const wakeOne = async ({ id, line }: Due): Promise<void> => {
      try {
        const crowded = hasRoom(line) ? await wake(id) : line;
        if (crowded !== undefined) leave(crowded, CROWDED_MS);
      } catch (error) {
        leave(line, REFUSED_MS);
        if (!(error instanceof StoreRefusal)) onBug(error);
      }
    };
    for (let last: Due | undefined; !scope.signal.aborted;) {
      // Skip the backlog of the last scan as long as none of it can be woken.
      if (passed && (last?.key ?? '') < passed.key && !behind.some(hasRoom)) {
        for (const line of behind) leave(line, CROWDED_MS);
        last = passed;
      }
      const first = await store.firstDue(WOKEN_AT_ONCE_MAX, last?.key);
      const due = first.filter(({ dueMs }) => dueMs <= nowMs());
      await Promise.all(due.map(wakeOne));
      last = due.at(-1) ?? last;
      if (due.length === first.length && first.length > 0) continue;
      this.#passed = hasLeft ? last : undefined;
      return Math.min(againMs, first[due.length]?.dueMs ?? Infinity);
    }
    return Infinity;
  }
}
