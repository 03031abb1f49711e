/**
 * A replay's questions to the history, and how it gives up.
 */
import type { ReplayReason } from '@stormglass/contract';
import { type EncodedValue, hasMask, type InvocationId, type Key } from '@stormglass/core';
import type { TracedRun } from '../effects/traced-run.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import { isRecord } from '../service/json-values.ts';

/** A state of a key. */
export interface PastState {
  /** The value of each sibling, first the one that `get` returns. Empty if the key has no value. */
  readonly values: readonly EncodedValue[];
  /** ISO 8601. */
  readonly expiresAt?: string | undefined;
}

export interface Past {
  readonly trace: (run: RunRecord) => Promise<Pick<TracedRun, 'events' | 'missing' | 'timeOf'>>;
  /** The whole values of a version, if it is current or the history has kept it. */
  readonly version: (key: Key, etag: string) => Promise<readonly EncodedValue[] | undefined>;
  /** The state that the key had throughout this period, apart from the run's own writes, if it is known. */
  readonly stateDuring: (
    key: Key,
    fromMs: number,
    toMs: number,
    run: InvocationId,
  ) => Promise<PastState | undefined>;
  /** The JSON text of a `RecordedRequest`. */
  readonly request: (segment: InvocationId, request: string) => Promise<string | undefined>;
  readonly response: (segment: InvocationId, request: string) => Promise<string | undefined>;
}

/** Thrown wherever a replay meets something that it does not know. It becomes the verdict `cannot`. */
export class CannotReplay extends Error {
  readonly reason: ReplayReason;

  constructor(reason: ReplayReason, detail: string) {
    super(detail);
    this.reason = reason;
  }
}

const MASK = /\[(?:masked|not kept|(?:secret|sealed) [\w-]+)\]/u;

/**
 * The names of the fields that hold a mask. An item has the name of its list, unless it is in a named pair.
 */
export function maskedFieldsIn(json: string, name: string): readonly string[] {
  const within = (value: unknown, field: string): readonly string[] => {
    if (typeof value === 'string') return hasMask(value) ? [field] : [];
    if (isRecord(value)) return Object.entries(value).flatMap(([key, one]) => within(one, key));
    if (!Array.isArray(value)) return [];
    const [first]: unknown[] = value;
    const isPair = value.length === 2 && typeof first === 'string' && !hasMask(first);
    return value.flatMap((one) => within(one, isPair ? first : field));
  };
  return hasMask(json) ? within(JSON.parse(json), name) : [];
}

/**
 * Compares a whole text with the history's form of it.
 * @returns `in-part` if they agree as far as the history shows the text
 */
export function agreement(
  recorded: string | undefined,
  text: string | undefined,
  isCut = false,
): 'whole' | 'in-part' | 'none' {
  if (recorded === text && !isCut) return 'whole';
  if (recorded === undefined || text === undefined) return 'none';
  const [before = '', ...after] = recorded.split(MASK);
  if (after.length === 0 && !isCut) return 'none';
  // A mask may stand for a whole value, quotes included.
  return text.startsWith(after.length === 0 ? before : before.replace(/"$/u, ''))
    ? 'in-part'
    : 'none';
}
