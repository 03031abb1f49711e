/**
 * Slows runs that multiply, and eventually stops them. A depth limit alone would let a run that starts three
 * others grow to millions. So for each root cause, this counts the runs that repeat a trigger or a target of
 * their own lineage. A job that splits itself into smaller jobs looks like a loop, so repeats are only slowed
 * at first.
 *
 * The counts are kept only in memory. A new controller counts again, from the lineages of the queued runs.
 */
import { type Failure, type InvocationId, segmentOfId, START_LIMITS } from '@stormglass/core';
import type { ChangeNote, StartNote } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import type { Lineage } from '../protocol/accepted-records.ts';
import { type Scope, sleep } from '../service/repeat.ts';

/**
 * A run's entry is needed from its start until its notes are delivered. This is more than the queue holds.
 */
const REMEMBERED_MAX = 50_000;
/** The condition ends when no run has been slowed or stopped for between one and two times this duration. */
const CONDITION_MS = 5 * 60_000;

const ADVICE = 'Write outside the watched prefix, or start with an "at" a second or more ahead.';

const TOO_DEEP: Failure = {
  type: 'trigger-loop',
  detail:
    'A chain of runs started through cloud.start or key triggers has reached a depth of ' +
    `${START_LIMITS.depthMax}, so this run does not start. ${ADVICE}`,
};

export interface LoopSettings {
  /** The number of repeats per cause beyond which further repeats fail. */
  readonly repeatsMax: number;
  /** The time between the repeats that are slowed. */
  readonly repeatPauseMs: number;
  /** Sets the condition `trigger-loop`, or ends it. */
  readonly onLoop: (detail: string | undefined) => void;
}

export interface Link {
  readonly lineage: Lineage;
  readonly failure?: Failure | undefined;
  /** The earliest time of a run that is slowed, in milliseconds since 1970. */
  readonly notBeforeMs?: number | undefined;
}

interface Repeats {
  readonly count: number;
  /** The start time assigned to the last slowed repeat. */
  readonly lastMs: number;
}

export class Lineages {
  readonly #settings: LoopSettings;
  readonly #nowMs: () => number;
  readonly #links = new LRUCache<InvocationId, Link>({
    maxSize: REMEMBERED_MAX,
    sizeCalculation: () => 1,
  });
  /** By cause. */
  readonly #repeats = new LRUCache<string, Repeats>({
    maxSize: REMEMBERED_MAX,
    sizeCalculation: () => 1,
  });
  /** The runs that were slowed or stopped since the condition began. */
  #hindered = 0;

  constructor(settings: LoopSettings, nowMs: () => number) {
    this.#settings = settings;
    this.#nowMs = nowMs;
  }

  /**
   * Re-adds a run that an earlier controller accepted, or whose entry may have been evicted while it waited.
   */
  restore(id: InvocationId, lineage: Lineage): void {
    this.#links.set(id, { lineage });
  }

  /**
   * The lineage of the note's run, and whether it must wait or fail. Each note is counted once.
   * @param name the trigger or the target, as it appears in messages
   */
  linkOf(scope: Scope, note: StartNote | ChangeNote, name: string): Link {
    const known = this.#links.get(note.id);
    if (known !== undefined) return known;
    const { id, depth, by = '' } = note;
    const parent = this.#links.get(segmentOfId(by).run)?.lineage;
    // A lower depth means a delayed start, or that the note also represents a change from outside.
    const isChild = parent?.depth === depth - 1;
    // Each key that a run writes is a separate cause, but all starts of one run are a single job.
    const cause = isChild ? parent.cause : note.kind === 'start' && depth === 1 ? by : id;
    const before = isChild ? parent.names : [];
    const isRepeat = before.includes(name);
    const lineage = { cause, depth, names: isRepeat ? before : [...before, name] };
    const link =
      depth > START_LIMITS.depthMax
        ? { lineage, failure: TOO_DEEP }
        : { lineage, ...(isRepeat && this.#countRepeat(scope, cause, name)) };
    this.#links.set(id, link);
    return link;
  }

  #countRepeat(scope: Scope, cause: string, name: string): Omit<Link, 'lineage'> {
    const { repeatsMax, repeatPauseMs } = this.#settings;
    const { promptRepeatsMax } = START_LIMITS;
    const { count: before = 0, lastMs: beforeMs = 0 } = this.#repeats.get(cause) ?? {};
    const count = before + 1;
    const isSlowed = count > promptRepeatsMax && count <= repeatsMax;
    const lastMs = isSlowed ? Math.max(this.#nowMs(), beforeMs + repeatPauseMs) : beforeMs;
    this.#repeats.set(cause, { count, lastMs });
    if (!isSlowed && count <= repeatsMax) return {};
    const passed = isSlowed ? promptRepeatsMax : repeatsMax;
    const finding =
      `Runs of ${name} keep starting more runs of it: a single cause has led to ${passed} ` +
      'such runs.';
    const outcome = isSlowed
      ? `Further runs are slowed, and beyond ${repeatsMax} they fail with trigger-loop.`
      : 'Further runs fail with trigger-loop.';
    this.#hindered += 1;
    if (this.#hindered === 1 || count === passed + 1)
      this.#settings.onLoop(`${finding} ${outcome} ${ADVICE}`);
    if (this.#hindered === 1) void this.#endWhenQuiet(scope);
    if (isSlowed) return { notBeforeMs: lastMs };
    const detail =
      `${finding} This run therefore does not start. ${ADVICE} For a job of this size, raise ` +
      'REPEATS_MAX.';
    return { failure: { type: 'trigger-loop', detail } };
  }

  async #endWhenQuiet(scope: Scope): Promise<void> {
    for (let seen = 0; seen !== this.#hindered && !scope.signal.aborted;) {
      seen = this.#hindered;
      await sleep(scope, CONDITION_MS);
    }
    this.#hindered = 0;
    this.#settings.onLoop(undefined);
  }
}
