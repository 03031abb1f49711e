/**
 * The plain hits of one get, which travel and are stored as one text until somebody looks at them.
 *
 * The text is the JSON of the fields that the reads share, without its end, and then after each tab the rest
 * of one read. JSON has no tabs of its own, so every other event is a text of one part. Each read has its
 * version and preview with it: looked up later, they might be forgotten, or not yet durable.
 */
import type * as z from 'zod';
import type { SpaceId } from '@stormglass/core';
import type { cacheRead } from './cache-events.ts';

type Read = z.infer<typeof cacheRead>;

/** The fields of a read that follow from the state that it returns. */
export type ReadSummary = Pick<
  Read,
  'version' | 'siblings' | 'lattice' | 'bytes' | 'etag' | 'preview' | 'values'
>;

/** A read that was served the cache's live copy, without a fetch. */
export interface PlainHit extends Pick<Read, 'key' | 'rule' | 'required'> {
  /** Pass the same object for the same state: its text is made once. */
  readonly summary: ReadSummary;
}

export interface PlainHits {
  readonly shared: Omit<Read, keyof PlainHit | keyof ReadSummary | 'found' | 'because' | 'held'> & {
    readonly space?: SpaceId | undefined;
  };
  /** Not empty. */
  readonly hits: readonly PlainHit[];
}

export const READ_SEPARATOR = '\t';

/** The events that the hits stand for. */
export const readsOfHits = ({ shared, hits }: PlainHits) =>
  hits.map(({ key, rule, required, summary }) => ({
    ...shared,
    key,
    rule,
    required,
    ...summary,
    found: summary.version,
  }));

const summaryTexts = new WeakMap<ReadSummary, string>();

/** The fields, and the end of the object. */
function textOfSummary(summary: ReadSummary): string {
  let text = summaryTexts.get(summary);
  if (text === undefined) {
    text = JSON.stringify({ ...summary, found: summary.version }).slice(1);
    summaryTexts.set(summary, text);
  }
  return text;
}

export function textOfHits({ shared, hits }: PlainHits): string {
  let text = `${JSON.stringify(shared).slice(0, -1)},`;
  for (const { key, rule, required, summary } of hits) {
    text += `${READ_SEPARATOR}"key":${JSON.stringify(key)},"rule":"${rule}",`;
    if (required !== undefined) text += `"required":${JSON.stringify(required)},`;
    text += textOfSummary(summary);
  }
  return text;
}

/** Packs the JSON texts of reads, without sharing any field. */
export const packReads = (texts: readonly string[]): string =>
  ['{', ...texts.map((text) => text.slice(1))].join(READ_SEPARATOR);

/** The JSON text of each read. */
export function unpackReads(text: string): readonly string[] {
  const [shared = '', ...rests] = text.split(READ_SEPARATOR);
  return rests.length === 0 ? [text] : rests.map((rest) => shared + rest);
}

export function countReadsIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf(READ_SEPARATOR); at >= 0; at = text.indexOf(READ_SEPARATOR, at + 1))
    count += 1;
  return Math.max(count, 1);
}
