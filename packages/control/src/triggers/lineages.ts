/**
 * Stops runs that multiply. A limit on depth alone would let a run that leads to three others grow to
 * millions, so the runs that repeat a trigger or a target of their own lineage are counted, for each first
 * cause.
 *
 * The counts are only in memory. A new controller counts anew, from the lineages that the queued runs have.
 */
import { type Failure, type InvocationId, segmentOfId, START_LIMITS } from '@stormglass/core';
import type { ChangeNote, StartNote } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import type { Lineage } from '../protocol/accepted-records.ts';
import { type Scope, sleep } from '../service/repeat.ts';

/** A run is needed here from its start until its notes are delivered, and the queue holds fewer. */
const REMEMBERED_MAX = 50_000;
/** The condition ends when no run has been stopped for this long, or at most twice as long. */
const CONDITION_MS = 5 * 60_000;

const ADVICE = 'Write outside the watched prefix, or start with an "at" a second or more ahead.';

const TOO_DEEP: Failure = {
  type: 'trigger-loop',
  detail:
    `Runs have started each other ${START_LIMITS.depthMax} deep, through cloud.start or key triggers, so this ` +
    `one does not run. ${ADVICE}`,
};

interface Link {
  readonly lineage: Lineage;
  readonly failure?: Failure | undefined;
}

export class Lineages {
  readonly #onLoop: (detail: string | undefined) => void;
  readonly #links = new LRUCache<InvocationId, Link>({
    maxSize: REMEMBERED_MAX,
    sizeCalculation: () => 1,
  });
  /** By cause. */
  readonly #repeats = new LRUCache<string, number>({
    maxSize: REMEMBERED_MAX,
    sizeCalculation: () => 1,
  });
  #stopped = 0;

  /** @param onLoop sets the condition `trigger-loop`, or ends it */
  constructor(onLoop: (detail: string | undefined) => void) {
    this.#onLoop = onLoop;
  }

  /** Call for a run that an earlier controller has accepted. */
  restore(id: InvocationId, lineage: Lineage): void {
    this.#links.set(id, { lineage });
  }

  /**
   * The lineage of the note's run, and the failure if it must not run. A note counts once.
   * @param name the trigger or the target, as a sentence names it
   */
  linkOf(scope: Scope, note: StartNote | ChangeNote, name: string): Link {
    const known = this.#links.get(note.id);
    if (known !== undefined) return known;
    const { id, depth, by = '' } = note;
    const parent = this.#links.get(segmentOfId(by).run)?.lineage;
    // A lower depth is that of a later start, or of a change from outside that the note stands for too.
    const isChild = parent?.depth === depth - 1;
    // The keys that one run writes have nothing to do with each other, but its starts are one job.
    const cause = isChild ? parent.cause : note.kind === 'start' && depth === 1 ? by : id;
    const before = isChild ? parent.names : [];
    const isRepeat = before.includes(name);
    const repeats = isRepeat ? (this.#repeats.get(cause) ?? 0) + 1 : 0;
    if (isRepeat) this.#repeats.set(cause, repeats);
    const lineage = { cause, depth, names: isRepeat ? before : [...before, name] };
    const failure = repeats > START_LIMITS.repeatsMax ? this.#stop(scope, name) : undefined;
    const link = { lineage, failure: depth > START_LIMITS.depthMax ? TOO_DEEP : failure };
    this.#links.set(id, link);
    return link;
  }

  #stop(scope: Scope, name: string): Failure {
    const finding = `Runs of ${name} lead to further runs of it, and one cause has led to ${START_LIMITS.repeatsMax} such runs.`;
    this.#stopped += 1;
    if (this.#stopped === 1) {
      this.#onLoop(`${finding} The further ones fail with trigger-loop. ${ADVICE}`);
      void this.#endWhenQuiet(scope);
    }
    return { type: 'trigger-loop', detail: `${finding} So this one does not run. ${ADVICE}` };
  }

  async #endWhenQuiet(scope: Scope): Promise<void> {
    for (let seen = 0; seen !== this.#stopped && !scope.signal.aborted;) {
      seen = this.#stopped;
      await sleep(scope, CONDITION_MS);
    }
    this.#stopped = 0;
    this.#onLoop(undefined);
  }
}
