/**
 * A replay's questions to the history, and how it gives up.
 */
import { type ReplayReason, valueOfText } from '@stormglass/contract';
import {
  type EncodedValue,
  hasMask,
  type InvocationId,
  type Key,
  textBeforeMask,
} from '@stormglass/core';
import type { TracedRun } from '../effects/traced-run.ts';
import type { RunRecord } from '../protocol/run-record.ts';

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

/**
 * The names of the headers whose values are masked, in a text that has `headers` at any depth.
 * @param name that of the value itself
 * @returns `undefined` if a mask is anywhere else
 */
export function maskedHeadersIn(json: string, name: string): readonly string[] | undefined {
  const isMasked = (value: unknown): boolean => hasMask(JSON.stringify(value));
  const within = (value: unknown, field: string): readonly (string | undefined)[] => {
    if (typeof value !== 'object' || value === null) return isMasked(value) ? [undefined] : [];
    if (!/headers$/iu.test(field))
      return Object.entries(value).flatMap(([key, one]) => within(one, key));
    return Object.entries(value).flatMap(([key, one]) => {
      const [header]: unknown[] = Array.isArray(value) ? [one].flat() : [key];
      if (!isMasked(one)) return [];
      return [typeof header === 'string' && !hasMask(header) ? header : undefined];
    });
  };
  const names = hasMask(json) ? within(valueOfText(json), name) : [];
  return names.every((one) => one !== undefined) ? names : undefined;
}

/** Whether a whole text agrees with the history's form of it, as far as that shows the text. */
export function agrees(
  recorded: string | undefined,
  text: string | undefined,
  isCut = false,
): boolean {
  if (recorded === text) return true;
  if (recorded === undefined || text === undefined) return false;
  const before = textBeforeMask(recorded);
  if (before === recorded) return isCut && text.startsWith(recorded);
  // A mask may stand for a whole value, quotes included.
  return text.startsWith(before.replace(/"$/u, ''));
}
