/**
 * The promises of changes: an answered change is on every serving machine, and a batch is whole or undone
 * (docs/internals/machines.md#the-controller).
 */
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

type Version = number | null;

/** The versions that each name may have by now. The requests for one name never overlap. */
class PossibleVersions {
  readonly #versions = new Map<string, readonly Version[]>();

  of(name: string): readonly Version[] {
    return this.#versions.get(name) ?? [null];
  }

  /** A change that is refused with 503 may have taken effect, like one without an answer. */
  add({ name, outcome, version = null }: RequestedEntry): void {
    if (outcome === 'ok') this.#versions.set(name, [version]);
    else if (outcome === 'unanswered' || outcome === 'unavailable')
      this.#versions.set(name, [...this.of(name), version]);
  }
}

const inWords = (versions: readonly (readonly [string, Version])[]): string =>
  versions.map(([place, version]) => `${version ?? 'none'} in ${place}`).join(', ');

const differ = (versions: readonly (readonly [string, Version])[]): boolean =>
  new Set(versions.map(([, version]) => version)).size > 1;

/** @param what the requests that change the versions */
function wrongVersions(history: SimHistory, what: 'change' | 'batch'): readonly string[] {
  const possible = new PossibleVersions();
  const kind = what === 'change' ? 'copies' : 'batch-parts';
  return history.flatMap((entry) => {
    if (entry.kind === 'requested' && entry.what === what) possible.add(entry);
    if (entry.kind !== kind) return [];
    const { name, versions } = entry;
    const allowed = possible.of(name);
    // Copies may differ while the next controller has not yet published a change that was not answered.
    const mustAgree = entry.kind === 'batch-parts' || entry.isLast;
    const isRight =
      versions.every(([, version]) => allowed.includes(version)) &&
      !(mustAgree && differ(versions));
    const wanted = allowed.map((version) => version ?? 'none').join(' or ');
    return isRight ? [] : [`${name} should be ${wanted} everywhere, but is ${inWords(versions)}`];
  });
}

export const checkCopies = (history: SimHistory): readonly Violation[] =>
  wrongVersions(history, 'change').map((sentence) => ({ kind: 'stale-copy', sentence }));

export const checkBatches = (history: SimHistory): readonly Violation[] =>
  wrongVersions(history, 'batch').map((sentence) => ({ kind: 'torn-batch', sentence }));
