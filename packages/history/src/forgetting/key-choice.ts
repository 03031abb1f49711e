/**
 * The keys that are to be forgotten, and which events and runs have to do with them.
 */
import type { EventRecord } from '@stormglass/contract';
import { hasRunEnded, hasRunFailed, type RunRecord } from '@stormglass/control';
import { copyOfText, type InvocationId, type Key, segmentOfId } from '@stormglass/core';
import { namesOf, type RunNames } from '../store/run-names.ts';
import { type IndexRows, QueryTouches } from './query-touches.ts';

export interface KeyChoice {
  readonly keys: readonly Key[];
  readonly prefixes: readonly string[];
}

export function matcherOf({ keys, prefixes }: KeyChoice): (key: Key) => boolean {
  const named = new Set(keys);
  return (key) => named.has(key) || prefixes.some((prefix) => key.startsWith(prefix));
}

/** The key whose value the event may have. */
export const keyOfEvent = (event: EventRecord): Key | undefined =>
  /^(?:cache|storage)\./u.test(event.kind) && 'key' in event ? event.key : undefined;

/** The other runs that a run's record names. */
export interface RunLinks extends RunNames {
  readonly id: InvocationId;
  readonly target: Pick<RunRecord['program'], 'kind' | 'name'>;
  readonly hasEnded: boolean;
  readonly hasFailed: boolean;
}

export const isLinked = ({ family, parent }: RunLinks): boolean =>
  family.length > 0 || parent !== undefined;

/** Copies the strings, because a slice would keep its whole block in memory. */
export function linksOf(run: RunRecord): RunLinks {
  const { family, parent, changedKey } = namesOf(run);
  return {
    id: copyOfText(run.id),
    target: { kind: run.program.kind, name: copyOfText(run.program.name) },
    hasEnded: hasRunEnded(run),
    hasFailed: hasRunFailed(run),
    family: family.map(copyOfText),
    parent: parent && copyOfText(parent),
    changedKey,
  };
}

/** The uses of the chosen keys, as the events tell them. */
export class Touches {
  /** The runs that have read or written one, or asked an index for its values. */
  readonly runs = new Set<InvocationId>();
  /** The keys that have a past. */
  readonly keys = new Set<Key>();
  /** Pairs of any run and one that has resumed it. */
  readonly resumes: (readonly [InvocationId, InvocationId])[] = [];
  readonly queries: QueryTouches;
  readonly #isChosen: (key: Key) => boolean;

  constructor(choice: KeyChoice, rows: readonly IndexRows[]) {
    this.#isChosen = matcherOf(choice);
    this.queries = new QueryTouches(this.#isChosen, rows);
  }

  /** @param isAfterDelete a run that finds the key empty then, as a key trigger's does, learns nothing */
  note(event: EventRecord, isAfterDelete: boolean): void {
    const key = keyOfEvent(event);
    if (key === undefined || !this.#isChosen(key)) return;
    if (event.kind === 'storage.merged') this.keys.add(key);
    if ('preview' in event) this.queries.noteValue(key, event.preview);
    const isAccess =
      event.kind === 'cache.read'
        ? !isAfterDelete || event.siblings > 0
        : event.kind === 'cache.write' || event.kind === 'storage.merged';
    if (isAccess && 'invocation' in event && event.invocation !== undefined)
      this.runs.add(event.invocation);
  }

  /** Call it after {@link note} has had all events, since a key may get a value after a query for it. */
  noteLate(event: EventRecord): void {
    if (event.kind === 'invocation.resumed' && event.caller !== undefined)
      this.resumes.push([segmentOfId(event.invocation).run, event.caller]);
    if (event.kind === 'keys.queried' && this.queries.holdsValue(event))
      this.runs.add(event.invocation);
  }
}
