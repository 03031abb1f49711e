/**
 * A DAG's updates of one key, and those that were lost, counted by second. `key-updates.ts` judges them,
 * always against all writes of the key. This file chooses the seconds, so that a viewer costs little.
 */
import { isUpdate } from '@stormglass/contract';
import { copyOfText, type InvocationId, type Key, topNodeOf } from '@stormglass/core';
import type { Commit, CommitReader } from '../marks/key-commits.ts';
import { type KeyUpdate, updatesOfKey } from '../marks/key-updates.ts';
import type { TrafficSecond } from './traffic-second.ts';
import { isSelected, sampleSizeOf, type SelectedRuns } from './traffic-selection.ts';

/** A later put can bury an update of any age, so a window of this many runs is judged again each time. */
const REJUDGED_RUNS_MAX = 2_000;
/** The newest seconds of a larger window that are judged again. */
const REJUDGED_SECONDS = 4;
/** A viewer's first answers go back this far for seconds that nobody has judged. */
const CATCH_UP_SECONDS_MAX = 300;
/** At least one in this many sampled seconds is judged. */
const SKIPPED_SECONDS_MAX = 10;
/** The runs that lost an update are remembered for this many seconds, for the sample. */
const LOST_RUNS_SECONDS = 8;
/** A run's start is recorded in whole milliseconds. */
const OVERLAP_MS_MIN = 1;

interface SecondCounts {
  readonly updates: number;
  readonly merges: number;
  readonly overlapping: number;
  /** For each lost update, the top node whose put buried it; its own node if another program did. */
  readonly lostByNode: ReadonlyMap<string | undefined, number>;
  readonly markedRun: InvocationId | undefined;
  readonly isIncomplete: boolean;
}

export interface UpdateFigures {
  readonly updates: number;
  readonly merges: number;
  readonly overlapping: number;
  readonly lostUpdates: number;
  readonly lostByNode: ReadonlyMap<string | undefined, number>;
  readonly lostUpdateRun: InvocationId | undefined;
  /** Whether the update of a run of the last few seconds is known to be lost. */
  readonly isLost: (invocation: InvocationId) => boolean;
  readonly isIncomplete: boolean;
}

type Second = Pick<TrafficSecond, 'second' | 'traced'>;

const runsIn = (seconds: readonly Second[]): number =>
  seconds.reduce((sum, { traced }) => sum + traced, 0);
const secondOf = ({ atMs }: KeyUpdate): number => Math.floor(atMs / 1_000);

/** Whether two runs were in progress at the same time. Only then can an update be lost to the other. */
const overlaps = (a: Commit, b: Commit | undefined): boolean =>
  b !== undefined &&
  a.invocation !== b.invocation &&
  Math.max(a.startedAtMs ?? Infinity, b.startedAtMs ?? Infinity) + OVERLAP_MS_MIN <
    Math.min(a.endedAtMs ?? 0, b.endedAtMs ?? 0);

/** @param changes the updates and merges, oldest first */
const changesBySecond = (changes: readonly Commit[]) =>
  Map.groupBy(
    changes.map((change, at) => ({ ...change, isOverlapping: overlaps(change, changes[at - 1]) })),
    ({ timeUs }) => Math.floor(timeUs / 1_000_000),
  );

function countsOf(
  updates: readonly KeyUpdate[],
  changes: readonly (Commit & { readonly isOverlapping: boolean })[],
  isIncomplete: boolean,
): SecondCounts {
  const lost = Map.groupBy(
    updates.filter(({ isLost }) => isLost),
    ({ lostTo, program, node }) => {
      const path = lostTo?.program === program ? lostTo.node : node;
      return path && topNodeOf(path);
    },
  );
  return {
    updates: updates.length,
    merges: changes.filter(({ operation }) => operation === 'merge').length,
    overlapping: changes.filter(({ isOverlapping }) => isOverlapping).length,
    lostByNode: new Map(Array.from(lost, ([node, { length }]) => [node, length])),
    markedRun: updates.findLast(({ isMarked }) => isMarked)?.invocation,
    isIncomplete,
  };
}

/** In all methods, `window` is oldest first. */
export class UpdateCounts {
  readonly #selected: SelectedRuns;
  readonly #key: Key;
  /** The judged seconds, since 1970. */
  readonly #seconds = new Map<number, SecondCounts>();
  /** The runs whose update is lost, each with the second of its commit. */
  readonly #lostRuns = new Map<InvocationId, number>();

  constructor(selected: SelectedRuns, key: Key) {
    this.#selected = selected;
    this.#key = key;
  }

  readonly #isSampled = ({ traced }: Second): boolean => traced > sampleSizeOf(this.#selected);

  readonly #isCounted = ({ program, code }: Pick<Commit, 'program' | 'code'>): boolean =>
    program === this.#selected.dag && code !== undefined && isSelected(code, this.#selected);

  /** The second from which a viewer's next answer needs the updates judged; `Infinity` for none. */
  dueFrom(window: readonly Second[]): number {
    if (runsIn(window) <= REJUDGED_RUNS_MAX) return window[0]?.second ?? Infinity;
    const busyAt = window.findLastIndex(this.#isSampled);
    const busy = window[busyAt];
    if (busy !== undefined) {
      // Judging a second reads the one before it too.
      const period = Math.ceil((2 * busy.traced) / sampleSizeOf(this.#selected));
      const lately = window.slice(0, busyAt + 1).slice(-Math.min(period, SKIPPED_SECONDS_MAX));
      if (!lately.some((one) => this.#isSampled(one) && this.#seconds.has(one.second)))
        return busy.second;
    }
    const since = window.slice(busyAt + 1).slice(-CATCH_UP_SECONDS_MAX);
    const due = since.find(
      ({ second }, at) => !this.#seconds.has(second) || at >= since.length - REJUDGED_SECONDS,
    );
    return due?.second ?? Infinity;
  }

  /** The same after a search that was late, for the seconds that it has left out. Samples need none. */
  overdueFrom(window: readonly Second[]): number {
    if (window.some(this.#isSampled)) return Infinity;
    const missed = window.find(({ second, traced }) => traced > 0 && !this.#seconds.has(second));
    // Its puts may bury the updates just before it.
    return (missed?.second ?? Infinity) - REJUDGED_SECONDS + 1;
  }

  /** Judges the seconds from `from` to `last`. A search that is late leaves out the oldest. */
  judge(
    reader: CommitReader,
    { from, last }: { readonly from: number; readonly last: number },
    isLate: () => boolean,
  ): void {
    if (from > last) return;
    const search = { isCut: false };
    const { updates, commits, incomplete } = updatesOfKey(
      reader.store,
      this.#key,
      { fromMs: from * 1_000, isLate: () => (search.isCut = isLate()) },
      reader,
    );
    const bySecond = Map.groupBy(updates.filter(this.#isCounted), secondOf);
    const changes = changesBySecond(
      commits.filter(
        (commit) => this.#isCounted(commit) && (isUpdate(commit) || commit.operation === 'merge'),
      ),
    );
    for (const [invocation, second] of this.#lostRuns)
      if (second >= from || second < last - LOST_RUNS_SECONDS) this.#lostRuns.delete(invocation);
    for (const update of updates)
      if (update.isLost && secondOf(update) >= last - LOST_RUNS_SECONDS)
        this.#lostRuns.set(copyOfText(update.invocation), secondOf(update));
    const reached = updates[0] === undefined ? last : secondOf(updates[0]);
    for (let second = search.isCut ? reached + 1 : from; second <= last; second += 1)
      this.#seconds.set(
        second,
        countsOf(
          bySecond.get(second) ?? [],
          changes.get(second) ?? [],
          incomplete && !search.isCut,
        ),
      );
  }

  forget(second: number): void {
    this.#seconds.delete(second);
  }

  forgetBefore(first: number): void {
    for (const second of this.#seconds.keys()) if (second < first) this.#seconds.delete(second);
  }

  /** Seconds that are not judged are estimated if the window is sampled, and else make it incomplete. */
  figuresOf(window: readonly Second[]): UpdateFigures {
    const counts = window.flatMap(({ second }) => this.#seconds.get(second) ?? []);
    const judgedRuns = runsIn(window.filter(({ second }) => this.#seconds.has(second)));
    const isEstimated = judgedRuns > 0 && window.some(this.#isSampled);
    const factor = isEstimated ? runsIn(window) / judgedRuns : 1;
    const sums = new Map<string | undefined, number>();
    for (const [node, lost] of counts.flatMap(({ lostByNode }) => [...lostByNode]))
      sums.set(node, (sums.get(node) ?? 0) + lost);
    const totalOf = (name: 'updates' | 'merges' | 'overlapping'): number =>
      Math.round(factor * counts.reduce((sum, tally) => sum + tally[name], 0));
    return {
      updates: totalOf('updates'),
      merges: totalOf('merges'),
      overlapping: totalOf('overlapping'),
      lostUpdates: Math.round(factor * sums.values().reduce((sum, lost) => sum + lost, 0)),
      lostByNode: new Map(Array.from(sums, ([node, lost]) => [node, Math.round(factor * lost)])),
      lostUpdateRun: counts.findLast(({ markedRun }) => markedRun !== undefined)?.markedRun,
      isLost: (invocation) => this.#lostRuns.has(invocation),
      isIncomplete:
        counts.some(({ isIncomplete }) => isIncomplete) ||
        (!isEstimated && judgedRuns < runsIn(window)),
    };
  }
}
