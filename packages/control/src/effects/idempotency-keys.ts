/**
 * Decides whether a retry would send a request with the same idempotency key as before.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { claimKeysOf, type RequestEffect } from '@stormglass/contract';
import { ownMemberOf, withoutCallKey } from '@stormglass/core';
import { keySourceOf } from '../protocol/run-record.ts';
import { committedSegmentsOf, jsonOrNothing, type TracedRun } from './traced-run.ts';

export interface KeyUse {
  /** Empty for a request without a key, and absent if its event does not say. */
  readonly key: string | undefined;
  readonly invocation: string;
  /** Names one try of the call, in one attempt of one run. */
  readonly call: string;
  /** A dry run is given its inputs, so its key proves nothing about a retry, which computes them again. */
  readonly isByDryRun?: boolean | undefined;
}

/** A shorter value could appear in a key by chance. */
const TELLING_LENGTH_MIN = 3;
const RESULT_LENGTH_MIN = 6;
const WORD = /[\p{L}\p{N}]+/gu;
const DIGEST_LENGTH = 32;
const DIGEST = new RegExp(`\\b[\\da-f]{${DIGEST_LENGTH}}\\b`, 'gu');

function scalarsOf(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(scalarsOf);
  return typeof value === 'string' || typeof value === 'number' ? [String(value)] : [];
}

/** The successful calls in committed segments, or in uncommitted segments if `areCommitted` is false. */
const callsOf = (runs: readonly TracedRun[], areCommitted: boolean) =>
  runs.flatMap((traced) => {
    const segments = committedSegmentsOf(traced);
    return traced.events
      .filter((event) => event.kind === 'function.finished')
      .filter(({ status }) => status === 'succeeded')
      .filter(({ segment = 1 }) => segment <= segments === areCommitted);
  });

const resultsOf = (calls: ReturnType<typeof callsOf>): string[] =>
  calls.flatMap(({ result }) => scalarsOf(jsonOrNothing(result)));

/**
 * The *Only new items* block derives an item's idempotency keys by hashing the storage key that records the
 * item. That storage key depends on the item's id, so it is the same in a retry even if the run has not
 * committed it.
 */
const claimDigestsOf = (runs: readonly TracedRun[]): string[] =>
  runs
    .flatMap(({ events }) => [...claimKeysOf(events)])
    .map((key) => bytesToHex(sha256(utf8ToBytes(key))).slice(0, DIGEST_LENGTH));

/** A block in a *For each* ends its idempotency keys with its name, which may have digits. */
function blockSuffixesOf(program: TracedRun['program'] | undefined): string[] {
  return (program?.dag?.nodes ?? []).flatMap((node) => {
    const row = ownMemberOf(node.arguments?.['form'], 'row');
    return (Array.isArray(row) ? row : []).flatMap((block: unknown) => {
      const name = ownMemberOf(block, 'firstId') ?? ownMemberOf(block, 'id');
      return typeof name === 'string' ? `-${name}` : [];
    });
  });
}

export function keyJudgeOf(
  runs: readonly TracedRun[],
): (uses: readonly KeyUse[]) => NonNullable<RequestEffect['idempotencyKey']> {
  const ids = runs.map(({ run }) => run.id);
  const first = runs[0] === undefined ? '' : keySourceOf(runs[0].run);
  /** The values that are the same in every retry. */
  const lasting = new Set([
    ...runs.flatMap(({ run }) => scalarsOf(jsonOrNothing(run.arguments))),
    ...resultsOf(callsOf(runs, true)),
  ]);
  const telling = [...lasting]
    .filter(({ length }) => length >= TELLING_LENGTH_MIN)
    .toSorted((a, b) => b.length - a.length);
  /** A retry makes the uncommitted calls again, and computes their results again. */
  const fleeting = resultsOf(callsOf(runs, false)).filter(
    (value) => value.length >= RESULT_LENGTH_MIN && !lasting.has(value),
  );
  const code = JSON.stringify(runs.at(-1)?.program ?? {});
  /**
   * Whether a word of a key is the same in a retry. Timestamps contain digits, and random letters do not
   * appear in the code. A single digit just numbers a call's requests.
   */
  const isFixed = (word: string): boolean =>
    lasting.has(word) || (/\p{N}/u.test(word) ? word.length === 1 : code.includes(word));

  const blockSuffixes = blockSuffixesOf(runs.at(-1)?.program).toSorted(
    (a, b) => b.length - a.length,
  );

  /** Computed on first use, since most idempotency keys contain no digest. */
  let digests: ReadonlySet<string> | undefined;
  function withoutKnownDigests(key: string): string {
    return key.replaceAll(DIGEST, (digest) => {
      digests ??= new Set(claimDigestsOf(runs));
      return digests.has(digest) ? ' ' : digest;
    });
  }

  function isConstant(key: string, uses: readonly KeyUse[]): boolean {
    const ofFamily = uses.filter(({ isByDryRun }) => isByDryRun !== true);
    if (new Set(ofFamily.map(({ invocation }) => invocation)).size > 1) return true;
    const suffix = blockSuffixes.find((candidate) => key.endsWith(candidate)) ?? '';
    const own = withoutKnownDigests(
      withoutCallKey(key.slice(0, key.length - suffix.length), first),
    );
    if ([...ids, ...fleeting].some((value) => own.includes(value))) return false;
    // The same key in all tries proves nothing, because it may be a hash of the run's id.
    const rest = telling.reduce((text, value) => text.replaceAll(value, ' '), own);
    return (rest.match(WORD) ?? []).every(isFixed);
  }

  return (uses) => {
    if (uses.some(({ key }) => key === undefined)) return 'unknown';
    if (uses.some(({ key }) => key === ''))
      return uses.every(({ key }) => key === '') ? 'none' : 'changed';
    const byKey = Map.groupBy(uses, ({ key = '' }) => key);
    // One call may send several requests to one URL, each with a key of its own.
    const isStaying = Map.groupBy(uses, ({ call }) => call)
      .values()
      .some((ofCall) => new Set(ofCall.map(({ key }) => key)).size === byKey.size);
    if (!isStaying) return 'changed';
    return byKey.entries().every(([key, ofKey]) => isConstant(key, ofKey))
      ? 'constant'
      : 'unproven';
  };
}
