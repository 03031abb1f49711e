/**
 * Entity tags in headers: the tag of each representation, and what proxies make of it.
 */
import type { EntityTags } from '@stormglass/core';

type AnswerHeaders = Readonly<Record<string, string>>;

export const WEAK = 'W/';
const MSGPACK = '-msgpack';
/** Apache and others append the content coding when they compress. */
const CODED = /^(?<tag>.+)[-;](?:gzip|br|deflate|zstd)$/u;

export const etagHeader = (etag: string | undefined): AnswerHeaders =>
  etag === undefined ? {} : { etag: `"${etag}"` };

/** The tag in an answer's `ETag`, without quotes. */
export const etagIn = (headers: AnswerHeaders | undefined): string | undefined =>
  headers?.['etag']?.slice(1, -1);

/** The headers of an answer's MessagePack form. It has its own tag, or a cache would take it for the JSON. */
export function asMsgpack(headers: AnswerHeaders | undefined): AnswerHeaders | undefined {
  const etag = etagIn(headers);
  return etag === undefined ? headers : { ...headers, ...etagHeader(etag + MSGPACK) };
}

/**
 * The tags that a header may mean. Quotes are optional, as the field `etag` has none. A tag that may end in a
 * content coding is there with and without it. With `strong`, a weak tag keeps its `W/`, and matches nothing.
 */
export function tagsIn(
  header: string | undefined,
  comparison: 'strong' | 'weak',
): EntityTags | undefined {
  if (header === undefined || header === '*') return header;
  return header.split(',').flatMap((member) => {
    const sent = member.replaceAll('"', '').trim();
    const tag = comparison === 'weak' && sent.startsWith(WEAK) ? sent.slice(WEAK.length) : sent;
    return [tag, CODED.exec(tag)?.groups?.['tag'] ?? []].flat();
  });
}

/** Adds the JSON's tag for each of MessagePack: a write is about the state, however that was read. */
export const inAnyFormat = (tags: EntityTags | undefined): EntityTags | undefined =>
  tags === undefined || tags === '*'
    ? tags
    : tags.flatMap((tag) => (tag.endsWith(MSGPACK) ? [tag, tag.slice(0, -MSGPACK.length)] : tag));
