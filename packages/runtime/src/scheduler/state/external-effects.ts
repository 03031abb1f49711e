/**
 * Records a run's irreversible external effects, and derives what the run may still do
 * (docs/internals/runs.md#what-leaves-a-run).
 */
import type { Failure, Key } from '@stormglass/core';
import { isPlatformFault } from '../../protocol/values/failure.ts';
import { addClocks, type CallClocks } from '../../protocol/values/clock-readings.ts';

export interface ExternalEffects {
  /** An attempt has been allowed a flush, a commit, a message, a chunk or an unsafe request. */
  readonly hasEffects?: true;
  /** The gateway has received a request from the run, and must be notified when the run ends. */
  readonly usesGateway?: true;
  /**
   * The calls that have sent unsafe requests, by path, each with the last attempt in which it sent a request.
   * A list can have very many calls, so this map is changed in place and shared by all of a run's records.
   */
  readonly senders?: Map<string, number>;
  /**
   * For each validated key, the calls whose write of that key preceded a request, regardless of which call
   * sent the request. Each entry holds the last attempt in which that happened. Oldest first.
   */
  readonly writers?: Map<Key, Map<string, number>>;
  /** The clock readings that led up to the unsafe requests. Changed in place, like `senders`. */
  readonly clocks?: CallClocks;
  /** A part of the response, or the flush before it, has left. */
  readonly hasResponded?: true;
  /** A message has left a run at `serializable`. A restart would send it again. */
  readonly hasSentMessage?: true;
  /**
   * The run has committed before an early response, and keeps the locks of the keys that it had only read.
   */
  readonly keepsReads?: true;
  /** The run's latest `cloud.commit()`, as its provisional answer names it. */
  readonly commit?: { readonly id: string; readonly number: number };
  /** Storage has neither confirmed nor refused `commit`, so it may or may not have taken effect. */
  readonly isCommitUnconfirmed?: true;
  /** The first shielded node that an attempt has begun. A cancellation then waits for the segment's end. */
  readonly shield?: { readonly path: string; readonly isCancelled?: true };
}

export type ExternalEffect =
  | { readonly kind: 'effect' | 'question' | 'response' | 'cancellation' }
  | { readonly kind: 'message' | 'kept-reads' }
  | { readonly kind: 'shield'; readonly path: string }
  | {
      readonly kind: 'request';
      readonly path: string;
      readonly attempt: number;
      readonly writtenBy?: ReadonlyMap<Key, string> | undefined;
      readonly clocks?: CallClocks | undefined;
    }
  | {
      readonly kind: 'commit' | 'unconfirmed-commit';
      readonly commit: NonNullable<ExternalEffects['commit']>;
    };

export const NO_EXTERNAL_EFFECTS: ExternalEffects = {};

export function afterExternalEffect(
  before: ExternalEffects,
  effect: ExternalEffect,
): ExternalEffects {
  switch (effect.kind) {
    case 'effect':
      return before.hasEffects ? before : { ...before, hasEffects: true };
    case 'question':
      return before.usesGateway ? before : { ...before, usesGateway: true };
    case 'response':
      return before.hasResponded ? before : { ...before, hasResponded: true };
    case 'message':
      return before.hasSentMessage ? before : { ...before, hasSentMessage: true };
    case 'kept-reads':
      return { ...before, keepsReads: true };
    case 'shield':
      return before.shield ? before : { ...before, shield: { path: effect.path } };
    case 'cancellation':
      return before.shield
        ? { ...before, shield: { ...before.shield, isCancelled: true } }
        : before;
    case 'commit':
      return { ...before, commit: effect.commit };
    case 'unconfirmed-commit':
      return { ...before, commit: effect.commit, isCommitUnconfirmed: true };
    case 'request': {
      const { senders = new Map<string, number>() } = before;
      if (senders.get(effect.path) !== effect.attempt) senders.delete(effect.path);
      senders.set(effect.path, effect.attempt);
      const { writers = new Map<Key, Map<string, number>>() } = before;
      for (const [key, writer] of effect.writtenBy ?? []) {
        const ofKey = writers.get(key) ?? new Map<string, number>();
        if (ofKey.get(writer) !== effect.attempt) ofKey.delete(writer);
        writers.set(key, ofKey.set(writer, effect.attempt));
      }
      const clocks = addClocks(before.clocks ?? new Map(), effect.clocks);
      return before.senders ? before : { ...before, senders, writers, clocks };
    }
  }
}

/**
 * Whether the run can still restart. A new attempt can reuse the recorded responses to requests, but a chunk
 * or a commit cannot be replayed.
 */
export const mayRestart = ({ hasResponded, commit }: ExternalEffects): boolean =>
  hasResponded === undefined && commit === undefined;

/** Whether the run's calls wait for locks, because a restart is impossible or would repeat a message. */
export const waitsForLocks = (externalEffects: ExternalEffects): boolean =>
  externalEffects.hasSentMessage === true || !mayRestart(externalEffects);

/**
 * Whether an external effect depends on the run's updates. If so, the run keeps their locks until they
 * commit.
 */
export const keepsLocks = (externalEffects: ExternalEffects): boolean =>
  (externalEffects.senders ?? externalEffects.keepsReads) !== undefined ||
  waitsForLocks(externalEffects);

/**
 * The order in which a sequential attempt starts its calls. Senders from later attempts come first, since the
 * keys may have changed after an earlier attempt. Within an attempt, calls keep the order in which they sent
 * their requests.
 */
export const sendersInOrder = ({ senders }: ExternalEffects): string[] | undefined =>
  senders && [...senders].toSorted(([, a], [, b]) => b - a).map(([path]) => path);

/**
 * Yields the calls that `writer` would overtake. Their write of the key preceded a request in an earlier
 * attempt, but has not yet done so in this attempt. They rank ahead of `writer` in the order of
 * {@link sendersInOrder}.
 */
export function* overtakenWriters(
  { writers }: ExternalEffects,
  key: Key,
  writer: string,
  attempt: number,
): Generator<string, void> {
  const ofKey = writers?.get(key);
  const own = ofKey?.get(writer) ?? -1;
  let isPassed = false;
  for (const [other, last] of ofKey ?? []) {
    if (Math.max(last, own) >= attempt) return;
    isPassed ||= other === writer;
    if (last > own || (last === own && !isPassed)) yield other;
  }
}

export const UNCONFIRMED_COMMIT: Failure = {
  type: 'stream-broken',
  detail:
    'Storage did not confirm the last cloud.commit() of this run, so that commit may or may not ' +
    'have taken effect, and the run cannot restart. Read its keys to learn what is committed.',
};

/** The failure of a run that needs a restart but can no longer restart. */
export function brokenBy({ commit, isCommitUnconfirmed }: ExternalEffects, cause: string): Failure {
  if (isCommitUnconfirmed) return UNCONFIRMED_COMMIT;
  const detail =
    commit === undefined
      ? `${cause} The response had begun, so the run cannot restart.`
      : `${cause} The run had called cloud.commit(), so it cannot restart. What it did ` +
        'before that call is committed.';
  return { type: 'stream-broken', detail };
}

/** Whether the same request may succeed later. Such a failure gets no idempotency record. */
export const isTransient = (failure: Failure): boolean =>
  isPlatformFault(failure) || failure.type === 'space-full';

/**
 * Adjusts a failure so that it promises nothing false. `overloaded` promises that the run had no effect, and
 * any transient failure promises that the request can safely be repeated.
 */
export function failureAfter(externalEffects: ExternalEffects, failure: Failure): Failure {
  if (externalEffects.commit !== undefined && isTransient(failure))
    return brokenBy(externalEffects, `It hit the fault "${failure.type}".`);
  const isFalse = externalEffects.hasEffects === true && failure.type === 'overloaded';
  return isFalse ? { ...failure, type: 'unavailable' } : failure;
}
