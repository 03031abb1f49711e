/**
 * The record of what has left a run and cannot be undone, and what follows from that
 * (docs/internals/runs.md#what-leaves-a-run).
 */
import type { Failure, Key } from '@stormglass/core';
import { isPlatformFault } from '../../protocol/values/failure.ts';

export interface ExternalEffects {
  /** An attempt has been allowed a flush, a commit, a message, a chunk or an unsafe request. */
  readonly hasEffects?: true;
  /** The gateway has had a request of the run, and must hear of its end. */
  readonly usesGateway?: true;
  /**
   * The calls that have sent unsafe requests, by path, each with the last attempt in which it did. A list may
   * have very many, so the records of one run share this map.
   */
  readonly senders?: Map<string, number>;
  /**
   * By validated key, the calls whose write of it a request has followed, whichever call has sent that. Each
   * has the last attempt in which one did, and the longest ago comes first.
   */
  readonly writers?: Map<Key, Map<string, number>>;
  /** One of those requests has had an idempotency key. */
  readonly hasKeyedRequests?: true;
  /** A part of the response, or the flush before it, has left. */
  readonly hasResponded?: true;
  /** The run's latest `cloud.commit()`, as its provisional answer names it. */
  readonly commit?: { readonly id: string; readonly number: number };
  /** The first shielded node that an attempt has begun. A cancellation then waits for the segment's end. */
  readonly shield?: { readonly path: string; readonly isCancelled?: true };
}

export type ExternalEffect =
  | { readonly kind: 'effect' | 'question' | 'keyed-request' | 'response' | 'cancellation' }
  | { readonly kind: 'shield'; readonly path: string }
  | {
      readonly kind: 'request';
      readonly path: string;
      readonly attempt: number;
      readonly writtenBy?: ReadonlyMap<Key, string> | undefined;
    }
  | { readonly kind: 'commit'; readonly commit: NonNullable<ExternalEffects['commit']> };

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
    case 'keyed-request':
      return before.hasKeyedRequests ? before : { ...before, hasKeyedRequests: true };
    case 'response':
      return before.hasResponded ? before : { ...before, hasResponded: true };
    case 'shield':
      return before.shield ? before : { ...before, shield: { path: effect.path } };
    case 'cancellation':
      return before.shield
        ? { ...before, shield: { ...before.shield, isCancelled: true } }
        : before;
    case 'commit':
      return { ...before, commit: effect.commit };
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
      return before.senders ? before : { ...before, senders, writers };
    }
  }
}

/** A new attempt finds the recorded responses to requests, but nothing like that for a chunk or a commit. */
export const mayRestart = ({ hasResponded, commit }: ExternalEffects): boolean =>
  hasResponded === undefined && commit === undefined;

/** Whether something has left that depends on the run's updates. It keeps their locks until they commit. */
export const keepsLocks = (externalEffects: ExternalEffects): boolean =>
  externalEffects.senders !== undefined || !mayRestart(externalEffects);

/**
 * The order in which a sequential attempt begins. Later attempts come first, since the keys may have changed
 * after an earlier one. The calls of one attempt keep the order in which they have sent.
 */
export const sendersInOrder = ({ senders }: ExternalEffects): string[] | undefined =>
  senders && [...senders].toSorted(([, a], [, b]) => b - a).map(([path]) => path);

/**
 * The calls that `writer` would overtake. A request has followed their write of the key in an earlier
 * attempt, and none has yet in this one. They rank ahead of it as in {@link sendersInOrder}.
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

/** The failure of a run in place of a restart that it may not have. */
export const brokenBy = ({ commit }: ExternalEffects, cause: string): Failure => ({
  type: 'stream-broken',
  detail:
    commit === undefined
      ? `${cause} The response had begun, so the run cannot begin again.`
      : `${cause} The run had called cloud.commit(), so it cannot begin again. What it did before that call is committed.`,
});

/** Whether the same request may succeed later. Such a failure gets no idempotency record. */
export const isTransient = (failure: Failure): boolean =>
  isPlatformFault(failure) || failure.type === 'space-full';

/** No failure may promise more than is true of the run: `overloaded` no effect, or any that it may be repeated. */
export function failureAfter(externalEffects: ExternalEffects, failure: Failure): Failure {
  if (externalEffects.commit !== undefined && isTransient(failure))
    return brokenBy(externalEffects, `It met the fault "${failure.type}".`);
  const isFalse = externalEffects.hasEffects === true && failure.type === 'overloaded';
  return isFalse ? { ...failure, type: 'unavailable' } : failure;
}
