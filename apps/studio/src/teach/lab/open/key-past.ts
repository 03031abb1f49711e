/**
 * Reconstructs one key from a trace: its state before the run, the states that others gave it afterwards,
 * and the caches that had a copy.
 */
import {
  coversVersion,
  type EventRecord,
  type HeldBefore,
  type Moment,
  type SiblingPreview,
  type Timeline,
  type VersionVector,
} from '@stormglass/contract';

export type Access = Extract<EventRecord, { kind: 'cache.read' | 'cache.write' }>;

/** A state of a key, as far as events describe it. */
export interface TracedState {
  readonly version: VersionVector;
  readonly etag?: string | undefined;
  readonly siblings?: number | undefined;
  readonly preview?: string | undefined;
  readonly values?: readonly SiblingPreview[] | undefined;
  /** The merge that stored it. Absent if that was untraced, or is older than the trace. */
  readonly merge?: Moment | undefined;
}

/** An access of the run, with the versions that it proves to have been in place. */
export interface Visit {
  readonly moment: Moment;
  readonly access: Access;
  /** The worker's copy; `undefined` if it had none. */
  readonly cached: VersionVector | undefined;
  readonly seen: VersionVector;
}

export interface KeyPast {
  readonly key: string;
  readonly moments: readonly Moment[];
  readonly visits: readonly Visit[];
  /** `undefined` if the key was absent. */
  readonly initial: TracedState | undefined;
  /** Oldest first. */
  readonly later: readonly TracedState[];
  /** Worker → its copy, or `undefined` if that is the initial state. */
  readonly copies: ReadonlyMap<string, TracedState | undefined>;
}

export const isSameVersion = (a: VersionVector, b: VersionVector): boolean =>
  coversVersion(a, b) && coversVersion(b, a);

const isOrdered = (a: TracedState, b: TracedState): boolean =>
  coversVersion(a.version, b.version) || coversVersion(b.version, a.version);

const byVersion = (a: TracedState, b: TracedState): number =>
  Number(coversVersion(a.version, b.version)) - Number(coversVersion(b.version, a.version));

/** Leaves out the accesses that saw only the run's own writes. `reads` contain none of those writes. */
function visitsOf(moments: readonly Moment[]): { visits: Visit[]; reads: TracedState[] } {
  const visits: Visit[] = [];
  const reads: TracedState[] = [];
  const written: Access[] = [];
  for (const moment of moments.filter(({ isOwn }) => isOwn)) {
    const { record: access } = moment;
    if (access.kind !== 'cache.read' && access.kind !== 'cache.write') continue;
    const hasOwn = (version: VersionVector): boolean =>
      written.some(
        (write) => write.attempt === access.attempt && coversVersion(version, write.version),
      );
    if (access.kind === 'cache.write') {
      const { before } = access;
      if (before !== undefined && !hasOwn(before))
        visits.push({ moment, access, cached: before, seen: before });
      written.push(access);
    } else if (access.rule !== 'session/own-write') {
      visits.push({ moment, access, cached: access.found, seen: access.version });
      if (access.etag !== undefined && !hasOwn(access.version)) reads.push(access);
    }
  }
  return { visits, reads };
}

/** The states that merges replaced, up to the run's own first merge, and the last one before the run. */
function replacedStates(moments: readonly Moment[], held: readonly HeldBefore[]): TracedState[] {
  const stored = held.filter(({ preview }) => preview !== undefined);
  const states: TracedState[] = [];
  for (const { record, isOwn } of moments) {
    if (record.kind !== 'storage.merged') continue;
    const { before, replaces: etag } = record;
    const preview = stored.find(({ version }) => isSameVersion(version, before ?? {}))?.preview;
    if (before !== undefined) states.push({ version: before, etag, preview });
    if (isOwn) break;
  }
  return [...states, ...stored];
}

/** The states that storage went through, oldest first. A cache's own join of two states is not among them. */
function storedStates(
  moments: readonly Moment[],
  unrecorded: readonly TracedState[],
): TracedState[] {
  const states = moments.flatMap((merge): TracedState[] => {
    const { record, isOwn } = merge;
    return record.kind !== 'storage.merged' ||
      isOwn ||
      (record.etag === record.replaces && isSameVersion(record.after, record.before ?? {}))
      ? []
      : [{ ...record, version: record.after, merge }];
  });
  for (const state of unrecorded) {
    if (
      states.every(
        (other) => isOrdered(state, other) && !isSameVersion(state.version, other.version),
      )
    )
      states.push(state);
  }
  return states.toSorted(byVersion);
}

function pastOf(key: string, moments: readonly Moment[], held: readonly HeldBefore[]): KeyPast {
  const { visits, reads } = visitsOf(moments);
  const states = storedStates(moments, [...reads, ...replacedStates(moments, held)]);
  // The replay begins at the oldest state that the run met, so that a stale cache can catch up step by step.
  const isInitial = ({ merge, version }: TracedState): boolean =>
    (merge === undefined || merge.atUs < 0) &&
    visits.every(
      ({ cached, seen }) => coversVersion(seen, version) && coversVersion(cached ?? seen, version),
    );
  const firstLater = states.findIndex((state) => !isInitial(state));
  const later = firstLater === -1 ? [] : states.splice(firstLater);
  const copies = new Map<string, TracedState | undefined>(
    held.map(({ place }) => [place, undefined]),
  );
  for (const { access, cached } of visits.toReversed()) {
    const matches = ({ version }: TracedState): boolean => isSameVersion(version, cached ?? {});
    if (cached === undefined) copies.delete(access.worker);
    else
      copies.set(
        access.worker,
        [...states, ...later].some(matches) ? undefined : reads.find(matches),
      );
  }
  return { key, moments, visits, initial: states.at(-1), later, copies };
}

export function keyPastsOf({ byKey, before, moments }: Timeline): KeyPast[] {
  const end = moments.findLast(({ record }) => record.kind === 'function.finished');
  const hasEnded = moments.some(({ record }) => record.kind === 'invocation.finished');
  return Array.from(byKey, ([key, ofKey]) => {
    const past = pastOf(key, ofKey, before.get(key) ?? []);
    // The Lab commits with the last return. A state stored after that matters only if the run has seen it.
    const matters = ({ merge, version }: TracedState): boolean =>
      !hasEnded ||
      (merge !== undefined && merge.index < (end?.index ?? Infinity)) ||
      past.visits.some(({ seen }) => coversVersion(seen, version));
    return { ...past, later: past.later.filter(matters) };
  });
}
