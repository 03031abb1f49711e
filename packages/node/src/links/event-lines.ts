/**
 * Events of a worker as the link carries them: one line each, with what the log has to know of an
 * event before its JSON text. The server splits them when their time in the log has come, because
 * the answer to an invocation comes with its events and must not wait for them.
 */
import {
  type EmittedEvent,
  type EventKind,
  eventKinds,
  encodedEntry,
  type ReadOutcome,
  type TimedEvent,
  type LogEntry,
} from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';

const NO_INVOCATION = '-';
const READ = 'cache.read=';
const kinds = new Map<string, EventKind>(eventKinds.map((kind) => [kind, kind]));

const outcomes = new Map<string, ReadOutcome>([
  ['hit', 'hit'],
  ['miss', 'miss'],
  ['upstream', 'upstream'],
]);

/**
 * Encodes an event as `at kind invocation json`, where the kind of a read is `cache.read=outcome`. The
 * prefix lets the server index the event without parsing its JSON. The prefix fields contain no spaces,
 * and JSON contains no line breaks.
 */
function lineOf({ at, event }: TimedEvent<EmittedEvent>): string {
  const invocation = 'invocation' in event ? event.invocation : undefined;
  const kind = event.kind === 'cache.read' ? `cache.read=${event.outcome}` : event.kind;
  return `${at} ${kind} ${invocation ?? NO_INVOCATION} ${JSON.stringify(event)}`;
}

export function writeEventLines(events: readonly TimedEvent<EmittedEvent>[]): string {
  let lines = '';
  for (const timed of events) lines += lines === '' ? lineOf(timed) : `\n${lineOf(timed)}`;
  return lines;
}

function readLine(line: string, worker: WorkerId): LogEntry | undefined {
  const atEnd = line.indexOf(' ');
  const kindEnd = line.indexOf(' ', atEnd + 1);
  const invocationEnd = line.indexOf(' ', kindEnd + 1);
  if (atEnd < 1 || kindEnd < 0 || invocationEnd < 0) return undefined;
  const at = Number(line.slice(0, atEnd));
  const head = line.slice(atEnd + 1, kindEnd);
  const outcome = head.startsWith(READ) ? outcomes.get(head.slice(READ.length)) : undefined;
  const kind = outcome === undefined ? kinds.get(head) : 'cache.read';
  if (!Number.isFinite(at) || kind === undefined) return undefined;
  const invocation = line.slice(kindEnd + 1, invocationEnd);
  return encodedEntry(
    {
      at,
      kind,
      invocation: invocation === NO_INVOCATION ? undefined : invocation,
      outcome,
      text: line.slice(invocationEnd + 1),
    },
    worker,
  );
}

/** Decodes a batch at the server. Returns `undefined` unless it has exactly `count` valid lines. */
export function readEventLines(
  lines: string,
  count: number,
  worker: WorkerId,
): readonly LogEntry[] | undefined {
  const told: LogEntry[] = [];
  for (const line of lines.split('\n')) {
    const event = readLine(line, worker);
    if (event === undefined) return undefined;
    told.push(event);
  }
  return told.length === count ? told : undefined;
}
