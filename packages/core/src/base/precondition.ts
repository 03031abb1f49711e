/**
 * The preconditions of a conditional write: `If-Match` and `If-None-Match` of RFC 9110.
 */
import type { Failure } from './failure.ts';

/** Entity tags without their quotes; `*` stands for any. */
export type EntityTags = readonly string[] | '*';

export interface Precondition {
  readonly ifMatch?: EntityTags | undefined;
  readonly ifNoneMatch?: EntityTags | undefined;
}

const matches = (tags: EntityTags, etag: string | undefined): boolean =>
  etag !== undefined && (tags === '*' || tags.includes(etag));

/**
 * The failure to report if the precondition does not hold.
 * @param etag the current tag; `undefined` if the resource does not exist
 * @param subject begins the sentence: "The DAG orders"
 */
export function versionConflict(
  { ifMatch, ifNoneMatch }: Precondition,
  etag: string | undefined,
  subject: string,
): Failure | undefined {
  const conflict = (what: string): Failure => ({
    type: 'version-conflict',
    detail: `${subject} ${what}`,
  });
  if (ifMatch !== undefined && !matches(ifMatch, etag)) {
    return conflict(
      etag === undefined
        ? 'does not exist. Nothing was changed; create it with If-None-Match: *.'
        : 'has changed since you read it. Nothing was changed; compare with "current" and send its etag.',
    );
  }
  return ifNoneMatch !== undefined && matches(ifNoneMatch, etag)
    ? conflict('already exists. Nothing was changed; "current" shows what is stored.')
    : undefined;
}
