/**
 * Sums up what the runs of a search have reached, over all its interleavings.
 */
import {
  allRuns,
  type BlindSpot,
  type Coverage,
  type Experiment,
  type LabRunState,
  type RandomDraw,
  targetName,
} from '@stormglass/contract/lab';
import { type Key, ownMemberOf } from '@stormglass/core';
import { isPause } from '../play/choices.ts';
import { isRead } from '../play/gated-call.ts';
import { initialDataOf } from '../play/initial-data.ts';
import { EARLY_WAKES_MAX } from '../play/search-choices.ts';
import type { PlayedInterleaving } from '../rules/played-interleaving.ts';

const KEYS_LISTED_MAX = 1_000;
/** A name or a URL may have a random part, and so differ in every interleaving. */
const MISSING_LISTED_MAX = 5;

const some = (names: Iterable<string>, max: number): string[] =>
  Iterator.from(names).take(max).toArray();

/**
 * Whether the search has held a sleep or a pause of this interleaving back until nothing else could happen.
 */
function hasLateWake({ moves, states }: PlayedInterleaving): boolean {
  // Such a pause ends by the passing of time, which is no move of its run.
  const isHeldBack = ({ segment = 1, waits = [] }: LabRunState): boolean =>
    segment > EARLY_WAKES_MAX && waits.some(({ node }) => isPause(node));
  if (states.some(({ runs }) => runs.some((run) => isHeldBack(run)))) return true;
  const sleeps = new Map<string, number>();
  return moves.some((move) => {
    if (!('operation' in move) || move.operation !== 'sleep') return false;
    const call = `${move.run} ${move.node}`;
    const count = (sleeps.get(call) ?? 0) + 1;
    sleeps.set(call, count);
    return count > EARLY_WAKES_MAX;
  });
}

export class CoverageTally {
  /** Key or prefix → whether some read of it has found a value. */
  readonly #readKeys = new Map<Key, boolean>();
  readonly #prefixes = new Map<string, boolean>();
  readonly #mergedKeys = new Set<Key>();
  readonly #writtenKeys = new Set<Key>();
  /** Run → the reason of its first failure. */
  readonly #failures = new Map<string, string>();
  readonly #endedWell = new Set<string>();
  readonly #missingCallees = new Set<string>();
  readonly #missingResponses = new Set<string>();
  readonly #writingRuns = new Set<string>();
  /** Run → the keys and prefixes that it has looked for, spelt as in `absentKeys`. */
  readonly #lookedUp = new Map<string, Set<string>>();
  /** The runs that have ended without refusing their caller. */
  readonly #accepting = new Set<string>();
  /** Run → its last result. */
  readonly #results = new Map<string, unknown>();
  readonly #blindSpots = new Set<BlindSpot>();
  readonly #draws = new Map<string, RandomDraw>();
  #readsDate = false;

  add(interleaving: PlayedInterleaving): void {
    const { end } = interleaving;
    const seek = (run: string, key: string) =>
      this.#lookedUp.set(run, (this.#lookedUp.get(run) ?? new Set<string>()).add(key));
    for (const { run, key, operation, siblings } of end.accesses) {
      if (isRead(operation)) {
        seek(run, key);
        if (this.#readKeys.get(key) !== true) this.#readKeys.set(key, siblings.length > 0);
      } else {
        this.#writingRuns.add(run);
        this.#writtenKeys.add(key);
      }
      if (operation === 'merge') this.#mergedKeys.add(key);
    }
    for (const { run, key, value, query } of end.lists ?? []) {
      seek(run, `${key}…`);
      if (this.#prefixes.get(key) !== true)
        this.#prefixes.set(key, (query?.count ?? value.length) > 0);
    }
    for (const spot of interleaving.blindSpots) this.#blindSpots.add(spot);
    if (hasLateWake(interleaving)) this.#blindSpots.add('poll');
    for (const { name, status, error, results } of end.runs) {
      const result = Object.values(results).at(-1);
      this.#results.set(name, result);
      if (!(Number(ownMemberOf(result, 'statusCode')) >= 400)) this.#accepting.add(name);
      if (status === 'succeeded' || error?.type === 'cancelled') this.#endedWell.add(name);
      else if (error !== undefined && !this.#failures.has(name))
        this.#failures.set(name, error.detail);
    }
    for (const name of end.missingCallees ?? []) this.#missingCallees.add(name);
    for (const request of end.missingResponses ?? []) this.#missingResponses.add(request);
    for (const draw of end.draws ?? []) this.#draws.set(JSON.stringify(draw), draw);
    this.#readsDate ||= end.readsDate === true;
  }

  summaryOf(experiment: Experiment): Coverage {
    const isUsed = (key: Key): boolean =>
      this.#readKeys.has(key) ||
      this.#mergedKeys.has(key) ||
      this.#prefixes.keys().some((prefix) => key.startsWith(prefix));
    const written = new Set([...this.#writtenKeys, ...experiment.writes.map(({ key }) => key)]);
    const absent = [
      ...[...this.#readKeys].flatMap(([key, isFound]) => (isFound || written.has(key) ? [] : key)),
      ...[...this.#prefixes].flatMap(([prefix, isFound]) =>
        isFound || written.values().some((key) => key.startsWith(prefix)) ? [] : `${prefix}…`,
      ),
    ];
    return {
      unreadKeys: experiment.data.map(({ key }) => key).filter((key) => !isUsed(key)),
      absentKeys: some(absent, KEYS_LISTED_MAX),
      writtenKeys: some(written, KEYS_LISTED_MAX),
      failedRuns: allRuns(experiment).flatMap((run) => {
        const reason = this.#endedWell.has(run.name) ? undefined : this.#failures.get(run.name);
        return reason === undefined ? [] : { target: targetName(run), reason };
      }),
      missingCallees: some(this.#missingCallees, MISSING_LISTED_MAX),
      missingResponses: some(this.#missingResponses, MISSING_LISTED_MAX),
      runsWithoutData: allRuns(experiment).flatMap((run) => {
        const keys = absent.filter((key) => this.#lookedUp.get(run.name)?.has(key) === true);
        return this.#writingRuns.has(run.name) || keys.length === 0
          ? []
          : { target: targetName(run), keys: some(keys, MISSING_LISTED_MAX) };
      }),
      readKeys: some(
        new Set([...this.#lookedUp.values()].flatMap((keys) => [...keys])),
        KEYS_LISTED_MAX,
      ),
      writers: allRuns(experiment).flatMap((run) =>
        this.#writingRuns.has(run.name) ? targetName(run) : [],
      ),
      idleRuns: allRuns(experiment).flatMap((run) => {
        const hasRead = this.#lookedUp.has(run.name) && this.#accepting.has(run.name);
        return hasRead || this.#writingRuns.has(run.name)
          ? []
          : { target: targetName(run), result: this.#results.get(run.name) };
      }),
      blindSpots: [...this.#blindSpots],
      ...(this.#readsDate && { startMs: initialDataOf(experiment).startMs }),
      ...(this.#draws.size > 0 && { draws: [...this.#draws.values()] }),
    };
  }
}
