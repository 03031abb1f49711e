/**
 * The calls that bring each machine's events into the joint log (docs/internals/machines.md#the-joint-log).
 */
import { logBatch, logSummary, type ReplacedValue } from '@stormglass/runtime';
import * as z from 'zod';
import { closedEvents } from './closed-batches.ts';
import { type LogItem, readItems, writeItems } from './log-items.ts';
import { encoded, topic } from './topic.ts';

/** To the controller: the summary of what was logged before. Answered with whether the feed is open. */
export const OPEN_FEED = topic({
  name: 'log.open',
  request: encoded({
    body: logSummary,
    encode: (summary: readonly LogItem[]) => ({ lines: writeItems(summary) }),
    decode: ({ lines }) => readItems(lines),
  }),
  answer: z.boolean(),
});

interface Offer {
  readonly number: number;
  /** Not called for a duplicate batch. */
  readonly read: () => readonly LogItem[];
  readonly replaced: ReplacedValue[];
}

/** To the controller: an open batch, which it reads immediately. Answered with whether it is in the log. */
export const OFFER_BATCH = topic({
  name: 'log.offer',
  request: encoded({
    body: logBatch,
    encode: ({ number, read, replaced }: Offer) => ({
      number,
      lines: writeItems(read()),
      replaced,
    }),
    decode: ({ number, lines, replaced }): Offer => ({
      number,
      read: () => readItems(lines),
      replaced,
    }),
  }),
  answer: z.boolean(),
});

/** To the controller: a closed batch. Answered with whether it is in the log. */
export const OFFER_CLOSED = topic({
  name: 'log.closed',
  request: logBatch.omit({ lines: true }).extend({ closed: closedEvents }),
  answer: z.boolean(),
});

/** To a machine. Answered when its events so far are in the log. */
export const FLUSH_FEED = topic({ name: 'log.flush', request: z.void(), answer: z.void() });
