/** Every write of the studio names what it replaces. */
import type { Answer } from './request.ts';

/** The resource as it was read; `undefined` where the name is expected to be free. */
export type Seen = { readonly etag?: string | undefined } | undefined;

/** Matches whatever is there. */
export const ANY_VERSION: Seen = {};

export function precondition(seen: Seen): Readonly<Record<string, string>> {
  if (seen === undefined) return { 'if-none-match': '*' };
  return { 'if-match': seen.etag === undefined ? '*' : `"${seen.etag}"` };
}

export const isConflict = (answer: Answer<unknown>): boolean =>
  !answer.ok && answer.problem.type === 'version-conflict';

/** Makes "not found" an answer instead of a problem. */
export const orAbsent = <T>(answer: Answer<T>): Answer<T | undefined> =>
  !answer.ok && (answer.problem.status === 404 || answer.problem['current'] === null)
    ? { ok: true, value: undefined }
    : answer;
