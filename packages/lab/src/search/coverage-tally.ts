/**
 * Sums up what the runs of a search have reached, over all its ways.
 */
import { allRuns, type Coverage, type Experiment, targetName } from '@stormglass/contract/lab';
import type { Key } from '@stormglass/core';
import { isRead } from '../play/gated-call.ts';
import type { PlayedWay } from '../rules/played-way.ts';

const KEYS_LISTED_MAX = 1_000;
/** A name or a URL may have a random part, and so differ in every way. */
const MISSING_LISTED_MAX = 5;

const some = (names: Iterable<string>, max: number): string[] =>
  Iterator.from(names).take(max).toArray();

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

  add({ end }: PlayedWay): void {
    for (const { key, operation, siblings } of end.accesses) {
      if (!isRead(operation)) this.#writtenKeys.add(key);
      else if (this.#readKeys.get(key) !== true) this.#readKeys.set(key, siblings.length > 0);
      if (operation === 'merge') this.#mergedKeys.add(key);
    }
    for (const { key, value, query } of end.lists ?? [])
      if (this.#prefixes.get(key) !== true)
        this.#prefixes.set(key, (query?.count ?? value.length) > 0);
    for (const { name, status, error } of end.runs) {
      if (status === 'succeeded' || error?.type === 'cancelled') this.#endedWell.add(name);
      else if (error !== undefined && !this.#failures.has(name))
        this.#failures.set(name, error.detail);
    }
    for (const name of end.missingCallees ?? []) this.#missingCallees.add(name);
    for (const request of end.missingResponses ?? []) this.#missingResponses.add(request);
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
    };
  }
}
