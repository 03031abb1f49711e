/**
 * The parts of a block that each machine compresses and indexes itself. Reading a block puts them
 * together, so that a search sees the same text as on a single server.
 */
import type { SQLOutputValue } from 'node:sqlite';
import { crc32 } from 'node:zlib';
import {
  HIT_SEPARATOR,
  type LogEntry,
  NumberedHits,
  RUN_LINE,
  textOfRunLine,
} from '@stormglass/contract';
import {
  type ClosedRuns,
  type EventPacker,
  openBatches,
  periodOfInvocation,
  RECORD_SEPARATOR,
  type RunRecord,
  runText,
} from '@stormglass/control';
import { must } from '@stormglass/core';
import { eventLineOf, keyTermsOfLines, RunIndex } from './block.ts';
import { compress, decompress } from './database.ts';
import { termsOfEvent, NAMES_INDEXED_TERM } from './run-names.ts';
import { type EventsHead, partsOf, type RunsHead } from './stored-parts.ts';

/** The `firstBlock` of a closed record. Blocks count from 1. */
export const FIRST_BLOCK_UNKNOWN = 0;
const HASH_BYTES = 4;

const compressed = (text: string): Uint8Array => compress(text) ?? new Uint8Array();

const mayHaveKey = ({ kind }: LogEntry): boolean =>
  kind === RUN_LINE || kind.startsWith('cache.') || kind.startsWith('storage.');

function termsOf(entries: readonly LogEntry[]): Uint8Array {
  const lines = entries.filter(mayHaveKey).map((entry) => eventLineOf(0, entry));
  const ids = new Set(entries.map(({ invocation }) => invocation));
  const withoutPeriod = [...ids].flatMap((id) =>
    id === undefined || periodOfInvocation(id) !== undefined ? [] : id,
  );
  const kinds = new Set(entries.flatMap((entry) => termsOfEvent(entry) ?? []));
  const terms = [NAMES_INDEXED_TERM, ...kinds, ...withoutPeriod, ...keyTermsOfLines([lines])];
  const hashes = Buffer.alloc(terms.length * HASH_BYTES);
  for (const [at, term] of terms.entries()) hashes.writeUInt32LE(crc32(term), at * HASH_BYTES);
  return hashes;
}

export function hashesOf(terms: Uint8Array = new Uint8Array()): readonly number[] {
  const view = new DataView(terms.buffer, terms.byteOffset, terms.length);
  return Array.from({ length: terms.length / HASH_BYTES }, (_, at) =>
    view.getUint32(at * HASH_BYTES, true),
  );
}

export const eventPacker: EventPacker = {
  compress: compressed,
  decompress: (bytes) => (bytes.length === 0 ? '' : decompress(bytes)),
  termsOf,
};

/** @param runs at least one */
export function closeRuns(runs: readonly RunRecord[]): ClosedRuns {
  const index = new RunIndex();
  for (const run of runs) index.add(run);
  const text = runs
    .map((run) => runText({ ...run, firstBlock: FIRST_BLOCK_UNKNOWN }))
    .join(RECORD_SEPARATOR);
  return {
    bytes: compressed(text),
    terms: [NAMES_INDEXED_TERM, ...index.terms],
    periods: [...new Set(runs.flatMap(({ id }) => periodOfInvocation(id) ?? []))],
    count: runs.length,
    length: text.length,
    lastOrdinal: runs.reduce((last, { ordinal }) => Math.max(last, ordinal), 0),
    bounds: must(index.bounds, 'there is a run'),
    programs: [...index.programs],
  };
}

export function runTextOf(stored: SQLOutputValue | undefined): string {
  const { closed, own } = partsOf(stored);
  return [...closed, ...(own === undefined ? [] : [own])].map(decompress).join(RECORD_SEPARATOR);
}

export const firstBlocksOf = (stored: SQLOutputValue | undefined): ReadonlyMap<string, number> =>
  new Map(partsOf<RunsHead>(stored).head);

const seqOf = (line: string): number => Number(line.slice(0, line.indexOf(' ')));

const NUMBERED_HIT = new RegExp(`${HIT_SEPARATOR}\\d`, 'u');

/** The lines that the controller wrote itself, with the text of each hit in place of its number. */
function ownLinesOf(own: Uint8Array | undefined): string {
  const text = decompress(own);
  if (!NUMBERED_HIT.test(text)) return text;
  const numbered = new NumberedHits();
  const withTexts = (line: string): string => {
    const parts = line.includes(HIT_SEPARATOR) ? numbered.read(line) : undefined;
    return parts === undefined ? line : textOfRunLine(parts);
  };
  return text.split('\n').map(withTexts).join('\n');
}

/** The lines of a block's events, in the order of the log. Each can be read alone. */
export function eventTextOf(stored: SQLOutputValue | undefined): string {
  const { head, closed, own } = partsOf<EventsHead>(stored);
  if (head === undefined) return ownLinesOf(own);
  const parts = closed.values();
  const lines: string[] = [];
  for (const [first, senders] of head) {
    const batches = senders.map(([machine, incarnation]) => {
      return { machine, incarnation, bytes: must(parts.next().value, 'each sender has a part') };
    });
    let seq = first;
    for (const entry of openBatches(batches, eventPacker.decompress)) {
      lines.push(eventLineOf(seq, entry));
      seq += entry.count;
    }
  }
  if (own === undefined) return lines.join('\n');
  return [...lines, ...ownLinesOf(own).split('\n')]
    .toSorted((a, b) => seqOf(a) - seqOf(b))
    .join('\n');
}
