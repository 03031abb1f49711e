/**
 * The counts for one list of limits, and the lines of claims that wait for them
 * (docs/internals/runs.md#run-limits).
 *
 * A claim waits in the line of each of its keys. It joins the line for the limits without a key only when it
 * is first in all of those lines and they have room. So claims keep their order, and one key never blocks
 * another.
 */
import type { RunLimit } from '@stormglass/core';
import type { Cancel } from '@stormglass/runtime';
import type { Scope } from '../service/repeat.ts';
import type { LimitKey } from './limit-keys.ts';

export interface Claim {
  readonly id: string;
  /** The claim's position in a line. Unique among claims. */
  readonly ordinal: number;
  /**
   * Whether it resumes after a suspension. Rate limits do not count it again, and it goes first, because
   * other claims may be waiting for it.
   */
  readonly isResumed: boolean;
  /** One for each limit. */
  readonly keys: readonly LimitKey[];
  readonly onPlaced?: () => void;
}

/** The limit that keeps a claim from running. */
export interface BlockingLimit {
  readonly index: number;
  readonly limit: RunLimit;
  readonly key: LimitKey;
  readonly waiting: number;
  /** For a rate limit: approximately how long a new claim at the end of the line would wait. */
  readonly waitMs: number;
}

/** One limit, for one value of its key. */
interface Count {
  readonly index: number;
  readonly limit: RunLimit;
  readonly key: LimitKey;
  running: number;
  /** The claims that are running, plus those that have run and keep their place. */
  begun: number;
  /** For a rate: the times of the last starts, oldest first. */
  starts: number[];
  readonly line: Claim[];
  cancelTimer: Cancel | undefined;
}

export interface CountsDependencies {
  readonly scope: Scope;
  readonly nowMs: () => number;
}

/** Counts that only hold start times are swept whenever their number has doubled, so no timer is needed. */
const SWEPT_MIN = 1_000;

function positionIn(line: readonly Claim[], { isResumed, ordinal }: Claim): number {
  let [low, high] = [0, line.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const other = line[middle];
    const isBefore = other?.isResumed === isResumed ? other.ordinal < ordinal : !isResumed;
    if (isBefore) low = middle + 1;
    else high = middle;
  }
  return low;
}

function join(line: Claim[], claim: Claim): void {
  const at = positionIn(line, claim);
  if (line[at]?.id !== claim.id) line.splice(at, 0, claim);
}

function quit(line: Claim[], claim: Claim): void {
  const at = positionIn(line, claim);
  if (line[at]?.id === claim.id) line.splice(at, 1);
}

const isKeyed = ({ limit }: Count): boolean => limit.key !== undefined;

/** Changes affect waiting claims at the next {@link LimitCounts.settle}. All changes are idempotent. */
export class LimitCounts {
  readonly limits: readonly RunLimit[];
  readonly #deps: CountsDependencies;
  readonly #counts: readonly Map<LimitKey, Count>[];
  /** The line that the limits without a key share. */
  readonly #ready: Claim[] = [];
  readonly #running = new Set<string>();
  readonly #begun = new Set<string>();
  readonly #changed = new Set<Count>();
  #sweepAt = SWEPT_MIN;
  #isOpen = false;

  /** @param before the counts of the limits being replaced, whose rate history is carried over */
  constructor(deps: CountsDependencies, limits: readonly RunLimit[], before?: LimitCounts) {
    this.#deps = deps;
    this.limits = limits;
    this.#counts = limits.map(() => new Map());
    for (const [index, limit] of limits.entries()) {
      if (before === undefined || limit.perMs === undefined) continue;
      const alike = before.limits.filter(({ key, perMs }) => key === limit.key && perMs);
      const old = alike.find(({ perMs }) => perMs === limit.perMs) ?? alike[0];
      for (const { key, starts } of (old && before.#counts[before.limits.indexOf(old)]?.values()) ??
        [])
        this.#countAt(index, limit, key).starts = [...starts];
    }
  }

  /**
   * Starts granting places. None is granted before this call, so that existing holders can be counted first.
   */
  open(): void {
    this.#isOpen = true;
    this.settle();
  }

  close(): void {
    this.#isOpen = false;
    for (const counts of this.#counts) for (const count of counts.values()) count.cancelTimer?.();
  }

  /** When a rate next has room for a claim that waits, in milliseconds since 1970. */
  nextDueMs(): number {
    return this.#counts
      .values()
      .flatMap((counts) => counts.values())
      .filter(({ cancelTimer }) => cancelTimer !== undefined)
      .reduce((ms, count) => Math.min(ms, this.#deps.nowMs() + this.#waitMsOf(count)), Infinity);
  }

  longestLine(): number {
    const all = this.#counts.values().flatMap((counts) => counts.values());
    return all.reduce((most, { line }) => Math.max(most, line.length), 0);
  }

  isRunning(id: string): boolean {
    return this.#running.has(id);
  }

  /** Puts the claim in line, unless it runs. */
  wait(claim: Claim): void {
    if (this.#running.has(claim.id)) return;
    if (claim.isResumed) this.keep(claim);
    const keyed = this.#touch(claim).filter(isKeyed);
    for (const { line } of keyed) join(line, claim);
    if (keyed.length === 0) join(this.#ready, claim);
  }

  /** Counts the claim as running, whether it fits or not. */
  occupy(claim: Claim): void {
    if (this.#running.has(claim.id)) return;
    this.#running.add(claim.id);
    this.keep(claim);
    for (const count of this.#touch(claim)) {
      quit(count.line, claim);
      count.running += 1;
    }
    quit(this.#ready, claim);
  }

  /** Like {@link occupy}, for a claim that begins now. */
  start(claim: Claim): void {
    this.occupy(claim);
    if (claim.isResumed) return;
    for (const { limit, starts } of this.#touch(claim))
      if (limit.perMs !== undefined) starts.push(this.#deps.nowMs());
  }

  /** Counts the claim for the limits with `whileSuspended`. */
  keep(claim: Claim): void {
    if (this.#begun.has(claim.id)) return;
    this.#begun.add(claim.id);
    for (const count of this.#touch(claim)) count.begun += 1;
  }

  /** @param how `refused` means that the claim never started, so it does not count towards any rate */
  leave(claim: Claim, how: 'ended' | 'suspended' | 'refused'): void {
    const isKept =
      how === 'suspended' && this.limits.some((limit) => limit.whileSuspended === true);
    if (isKept) this.keep(claim);
    const wasRunning = this.#running.delete(claim.id);
    const hadBegun = !isKept && this.#begun.delete(claim.id);
    for (const count of this.#touch(claim)) {
      quit(count.line, claim);
      count.running -= Number(wasRunning);
      count.begun -= Number(hadBegun);
      if (wasRunning && how === 'refused') count.starts.pop();
    }
    quit(this.#ready, claim);
  }

  /** Gives a place to each claim whose turn has come. */
  settle(): void {
    const placed: Claim[] = [];
    while (this.#isOpen) {
      for (const count of this.#changed) this.#advance(count);
      this.#changed.clear();
      const [first] = this.#ready;
      if (first === undefined) break;
      const counts = this.#countsOf(first);
      if (!this.#hasTurn(first)) this.#ready.shift();
      else if (counts.every((count) => this.#fitsOrWakes(first, count))) {
        this.start(first);
        placed.push(first);
      } else break;
    }
    if (this.#isOpen) this.#sweep();
    for (const { onPlaced } of placed) onPlaced?.();
  }

  /**
   * The limits that block the claim: first those that are full, then those with other claims ahead of it, and
   * then the rate limits whose timer has not yet admitted it.
   */
  blockingLimitsOf(claim: Claim): readonly BlockingLimit[] {
    const counts = claim.keys.flatMap((key, index) => this.#counts[index]?.get(key) ?? []);
    const full = counts.filter((count) => !this.#fits(claim, count));
    const behind = counts.filter((count) => positionIn(count.line, claim) > 0);
    const due = counts.filter(({ line, cancelTimer }) => cancelTimer && line[0]?.id === claim.id);
    return [...new Set([...full, ...behind, ...due])].map((count) => {
      const { index, limit, key, line } = count;
      const { runs = 1, perMs = 0 } = limit;
      const waitMs = this.#waitMsOf(count) + Math.floor(line.length / runs) * perMs;
      return { index, limit, key, waiting: line.length, waitMs };
    });
  }

  #countAt(index: number, limit: RunLimit, key: LimitKey): Count {
    const counts = this.#counts[index];
    const count = counts?.get(key) ?? {
      ...{ index, limit, key, running: 0, begun: 0, starts: [], cancelTimer: undefined },
      line: limit.key === undefined ? this.#ready : [],
    };
    counts?.set(key, count);
    return count;
  }

  #countsOf({ keys }: Claim): readonly Count[] {
    return this.limits.map((limit, index) => this.#countAt(index, limit, keys[index]));
  }

  #touch(claim: Claim): readonly Count[] {
    const counts = this.#countsOf(claim);
    for (const count of counts) this.#changed.add(count);
    return counts;
  }

  #advance(count: Count): void {
    const [first] = count.line;
    if (first === undefined) this.#dropIfIdle(count);
    else if (isKeyed(count) && this.#hasTurn(first)) join(this.#ready, first);
  }

  #hasTurn(claim: Claim): boolean {
    const keyed = this.#countsOf(claim).filter(isKeyed);
    return keyed.every(
      (count) => count.line[0]?.id === claim.id && this.#fitsOrWakes(claim, count),
    );
  }

  #fits({ isResumed }: Claim, count: Count): boolean {
    const { concurrent, whileSuspended = false } = count.limit;
    if (concurrent === undefined) return isResumed || this.#waitMsOf(count) === 0;
    return (whileSuspended && !isResumed ? count.begun : count.running) < concurrent;
  }

  /** Whether the claim fits. If a rate limit is exhausted, sets a timer for when it has room again. */
  #fitsOrWakes(claim: Claim, count: Count): boolean {
    if (this.#fits(claim, count)) return true;
    if (count.limit.perMs === undefined) return false;
    count.cancelTimer ??= this.#deps.scope.timers.after(Math.ceil(this.#waitMsOf(count)), () => {
      count.cancelTimer = undefined;
      this.#changed.add(count);
      this.settle();
    });
    return false;
  }

  /** The time until the rate limit has room, or 0. Also drops the start times that no longer count. */
  #waitMsOf(count: Count): number {
    const { runs = Infinity, perMs = 0 } = count.limit;
    const nowMs = this.#deps.nowMs();
    // A clock that is set back must not lengthen the wait.
    if ((count.starts.at(-1) ?? 0) > nowMs)
      count.starts = count.starts.map((atMs) => Math.min(atMs, nowMs));
    const { starts } = count;
    while ((starts[0] ?? Infinity) + perMs <= nowMs) starts.shift();
    return starts.length < runs ? 0 : (starts.at(-runs) ?? 0) + perMs - nowMs;
  }

  #dropIfIdle(count: Count): void {
    if (count.line.length > 0) return;
    count.cancelTimer?.();
    count.cancelTimer = undefined;
    this.#waitMsOf(count);
    if (count.begun + count.starts.length === 0) this.#counts[count.index]?.delete(count.key);
  }

  #sweep(): void {
    const size = (): number => this.#counts.reduce((sum, counts) => sum + counts.size, 0);
    if (size() < this.#sweepAt) return;
    for (const counts of this.#counts) for (const count of counts.values()) this.#dropIfIdle(count);
    this.#sweepAt = Math.max(SWEPT_MIN, 2 * size());
  }
}
