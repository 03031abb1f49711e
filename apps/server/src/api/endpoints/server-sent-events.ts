/**
 * The text of a response of the type `text/event-stream`.
 */

/** Without the last two, proxies collect or compress the events before they pass them on. */
export const EVENT_STREAM_HEADERS = {
  'content-type': 'text/event-stream; charset=utf-8',
  'x-content-type-options': 'nosniff',
  'cache-control': 'no-cache, no-transform',
  'x-accel-buffering': 'no',
} as const;

/** @param name absent for the default, `message` */
export const eventText = (json: string, name?: string): string =>
  `${name === undefined ? '' : `event: ${name}\n`}data: ${json.replaceAll(/[\r\n]/gu, '')}\n\n`;

/** One event for each line of JSON. */
export const eventsText = (lines: string): string =>
  `data: ${lines.replaceAll('\r', '').split('\n').join('\n\ndata: ')}\n\n`;

/** Follows a generator's values once its run has committed. Browsers ignore an event without data. */
export const END_EVENT = eventText('null', 'end');

/** Proxies close a response that is silent for long, and only a write shows that a caller has vanished. */
export const COMMENT_MS = 15_000;
export const COMMENT = Buffer.from(':\n\n');
