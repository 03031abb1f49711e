/** Ways to read the result of a request. */
import type { Problem } from '@stormglass/contract';
import type { ApiResult, Precondition } from './client.ts';

export class ProblemError extends Error {
  override readonly name = 'ProblemError';
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(`${problem.type}: ${problem.detail}`);
    this.problem = problem;
  }
}

/** For callers that prefer exceptions: resolves to the value, or rejects with a {@link ProblemError}. */
export async function unwrap<T>(pending: Promise<ApiResult<T>>): Promise<T> {
  const result = await pending;
  if (result.ok) return result.value;
  throw new ProblemError(result.problem);
}

export const mapResult = <T, U>(result: ApiResult<T>, map: (value: T) => U): ApiResult<U> =>
  result.ok ? { ok: true, value: map(result.value) } : result;

/** A proxy's 404 says nothing about the resource. */
const isNotFound = ({ status, type }: Problem): boolean =>
  status === 404 && type !== 'unexpected-answer';

/** Turns "not found", and a conflict with a resource that no longer exists, into `undefined`. */
export const orAbsent = <T>(result: ApiResult<T>): ApiResult<T | undefined> =>
  !result.ok && (isNotFound(result.problem) || result.problem['current'] === null)
    ? { ok: true, value: undefined }
    : result;

export const isConflict = (result: ApiResult<unknown>): boolean =>
  !result.ok && result.problem.type === 'version-conflict';

/** A resource as it was last read; `undefined` if it was absent. Without `etag` it matches any version. */
export type Seen = { readonly etag?: string | undefined } | undefined;

/** The precondition of a write that must not overwrite a change made since the read. */
export const ifUnchanged = (seen: Seen): Precondition =>
  seen === undefined ? { ifAbsent: true } : { ifMatch: seen.etag ?? '*' };
