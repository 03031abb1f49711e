/**
 * The sentence of an event, for the events table, Step's headline and screen readers. Pure.
 */
import type { EventRecord, ReadRecord } from '@stormglass/contract';
import { type Sentence, wordsOf } from './event-words.ts';

export type { Sentence };
export { sentenceText } from '@stormglass/contract/text/phrases';

/** A read that lacks a write which the store already had. */
export const staleSentence = ({ node = 'The run', key }: ReadRecord): Sentence => [
  `${node} reads a stale `,
  { key },
];

/** @param isOwn false for an event of another run */
export const eventSentence = (record: EventRecord, isOwn = true): Sentence =>
  wordsOf(record).sentence(record, isOwn);
