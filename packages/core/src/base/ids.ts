/**
 * The identifiers that all packages share, and their formats.
 */

/**
 * A user key: any non-empty string of at most {@link KEY_LENGTH_MAX} characters, `__proto__` included. It
 * must be well-formed, because keys with lone surrogates would collide in UTF-8.
 */
export type Key = string;
/** A registered function, `[A-Za-z_][A-Za-z0-9_-]{0,63}`. */
export type FunctionName = string;
/** A registered DAG, same alphabet as {@link FunctionName}. */
export type DagName = string;
/** A node of one DAG; unique inside that DAG, same alphabet as {@link FunctionName}. */
export type NodeId = string;
/** Identifies one run of a DAG or a function. All attempts of the run share it. */
export type InvocationId = string;
/** One attempt of an invocation, `<invocation>#<attempt>`: see {@link attemptIdOf}. */
export type AttemptId = string;
/**
 * A worker process slot, for example `w2`. After a crash the id stays the same, but the incarnation changes.
 */
export type WorkerId = string;
/** Each worker has one cache, which shares its id. */
export type CacheId = WorkerId;
/** An executor of a worker, for example `w2/e1`. */
export type ExecutorId = string;
/** A storage node, for example `s1`. */
export type StorageId = string;
/**
 * The author of a write: a worker and its family of ids, `w2.1`, plus a writer slot for concurrent writers
 * on one worker, `w2.1-2`. From the second start of a data folder on, the id has the start's era,
 * `w2.1~k3f9xa-2`, so that no dot is used twice even if the folder was restored (ADR 21).
 */
export type WriterId = string;

export const writerInEra = (writer: WriterId, era: string | undefined): WriterId =>
  era === undefined ? writer : `${writer}~${era}`;

/** Removes the era from a writer id, leaving the part that is the same in every era. */
export const withoutEra = (writer: WriterId): WriterId => writer.replace(/~[\da-z]+/u, '');

/** JSON text of a user's value; bytes inside it are `{"$bytes": base64}`. Opaque to every role. */
export type EncodedValue = string;

export const KEY_LENGTH_MAX = 1024;

/** The default number of keys in a page of `GET /keys` or `cloud.list`. */
export const KEY_PAGE_SIZE_DEFAULT = 100;
export const KEY_PAGE_SIZE_MAX = 1_000;

export const isKey = (text: string): boolean =>
  text.length > 0 && text.length <= KEY_LENGTH_MAX && text.isWellFormed();
export const NAME_PATTERN = /^[A-Za-z_][A-Za-z0-9_-]{0,63}$/u;

/**
 * The invocation id of one segment of a run. Each segment needs its own, because the runtime never accepts an
 * id twice. The first segment uses the run's id.
 */
export const segmentIdOf = (run: InvocationId, segment: number): InvocationId =>
  segment === 1 ? run : `${run}~${segment}`;

/** The inverse of {@link segmentIdOf}: returns the run id and the segment number, counted from 1. */
export function segmentOfId(id: InvocationId): { run: InvocationId; segment: number } {
  const mark = id.indexOf('~');
  return mark === -1
    ? { run: id, segment: 1 }
    : { run: id.slice(0, mark), segment: Number(id.slice(mark + 1)) };
}

export const attemptIdOf = (attempt: {
  readonly invocation: InvocationId;
  readonly attempt: number;
}): AttemptId => `${attempt.invocation}#${attempt.attempt}`;

/** Unique in the cluster: `ordinal` numbers the commits of an invocation. */
export const commitIdOf = (commit: {
  readonly invocation: InvocationId;
  readonly attempt: number;
  readonly ordinal: number;
}): string => `${commit.invocation}.${commit.attempt}.${commit.ordinal}`;

export const invocationOf = (attempt: AttemptId): InvocationId =>
  attempt.slice(0, attempt.lastIndexOf('#'));

/** The id that replaces the run id in the commit of a direct write through the API. */
export const writeIdOf = (gateway: string, count: number): InvocationId => `${gateway}.put${count}`;

export const isWriteId = (id: InvocationId): boolean => /\.put\d+$/u.test(id);
