/**
 * The unit in which the history is written and forgotten: the events of some milliseconds, and the runs
 * that ended in them. Blocks are indexed instead of runs, so that a run costs little more than its text.
 */
import { crc32 } from 'node:zlib';
import {
  HIT_SEPARATOR,
  HitNumbers,
  lettersOf,
  lineEvents,
  type LogEntry,
  PLAIN_HIT,
  RUN_LINE,
} from '@stormglass/contract';
import { type InvocationId, totalLength } from '@stormglass/core';
import { PACKED_READ_SEPARATOR } from '@stormglass/migrations';
import { isNoteId } from '@stormglass/runtime';
import {
  type ClosedGroup,
  type ClosedRuns,
  RECORD_SEPARATOR,
  type RunBounds,
  runPieces,
  type RunRecord,
} from '@stormglass/control';
import { addTermsOfNames, termsOfEvent, NAMES_INDEXED_TERM } from './run-names.ts';
import { type EventsHead, storedParts } from './stored-parts.ts';
import { TextChunks, type Chunks } from './text-chunks.ts';

export interface Block {
  readonly id: number;
  /** When `at` of events was 0, and when the block was closed; milliseconds since 1970. */
  readonly epochMs: number;
  readonly closedMs: number;
  /** How far the wall clock has drifted against `at` since the epoch, for example in a suspend. */
  readonly driftMs: number;
  /** The largest ordinal issued before the block was closed. */
  readonly lastOrdinal: number;
  readonly bounds: RunBounds | undefined;
  /** Run counts by program text. */
  readonly programs: ReadonlyMap<string, number>;
  /** Search terms. The history's thread adds the terms for keys. */
  readonly terms: readonly string[];
  /** The terms include those of `run-names.ts`. A machine of another release may close parts without them. */
  readonly hasNames: boolean;
  readonly runs: Chunks;
  /**
   * Lines of `seq at kind invocation json`. A run line has the `seq` of its first event, and the numbers of
   * its hits are those of this block.
   */
  readonly events: Chunks;
  /** The parts that machines have closed, in their stored form, and the hashes of their terms. */
  readonly closed?: {
    readonly runs: Uint8Array | undefined;
    readonly events: Uint8Array | undefined;
    readonly terms: Uint8Array;
  };
  /** The block has the result of an accepted invocation, which must survive a power failure. */
  readonly needsSync: boolean;
}

/** The term of blocks in which a worker crashed or left. */
export const WORKER_END_TERM = 'worker-crashed';

export const triggerTerm = (name: string): string => `trigger ${name}`;

export const nameTerm = (name: string): string => `name ${name}`;

/** The term that finds the block of a run whose id holds no time, and so lies in no block's bounds. */
export const endTerm = (id: InvocationId): string => `end ${id}`;

/** Stands for the ids of all runs of the period, in the parts that machines have closed. */
export const periodTerm = (period: string): string => `period ${period}`;

/** @param keyText the key as JSON text */
export const keyTerm = (access: 'read' | 'change', keyText: string): string =>
  `${access} ${keyText}`;

/** Omits the opening quote: a search that begins with a rare character is several times faster. */
const KEY_FIELD = 'key":';
const KEY_START = `${KEY_FIELD}"`;
const keyedLine =
  /^[^ ]+ [^ ]+ (?:(?<read>cache\.read)|cache\.|storage\.).*?"key":(?<key>"(?:[^"\\]|\\.)*")/su;

/** The JSON text of the key that first follows `from`. A match of a pattern would cost several objects. */
function keyAfter(line: string, from: number): string {
  const start = line.indexOf(KEY_START, from) + KEY_FIELD.length;
  if (start < KEY_FIELD.length) return '';
  let end = start + 1;
  while (end < line.length && line[end] !== '"') end += line[end] === '\\' ? 2 : 1;
  return line.slice(start, end + 1);
}

const runLine = new RegExp(`^[^ ]+ [^ ]+ ${RUN_LINE} `, 'u');

/**
 * Only parsing would tell which event has which key. So a key of the head counts for each access that the
 * head has: a term too many costs a search one block.
 */
function addKeysOfRunLine(line: string, read: Set<string>, changed: Set<string>): void {
  const firstHit = line.indexOf(HIT_SEPARATOR);
  const sets = new Set<Set<string>>();
  for (const letter of new Set(lettersOf(line.slice(line.indexOf('{'))))) {
    const kind = letter === PLAIN_HIT ? undefined : lineEvents[letter]?.kind;
    if (kind?.startsWith('cache.') === true) sets.add(kind === 'cache.read' ? read : changed);
  }
  for (let at = line.indexOf(KEY_START); at >= 0; at = line.indexOf(KEY_START, at + 1)) {
    const key = keyAfter(line, at);
    if (firstHit >= 0 && at > firstHit) read.add(key);
    else for (const set of sets) set.add(key);
  }
}

/** Strings of this size are still made in the young generation. */
const SLICE_BYTES = 64 * 1024;

/** Yields slices of whole lines, each starting at a line that may contain a key. */
function* slicesWithKeys(events: Buffer): Generator<string> {
  for (let at = events.indexOf(KEY_FIELD); at >= 0;) {
    const lineBreak = events.indexOf('\n', at + SLICE_BYTES);
    const end = lineBreak < 0 ? events.length : lineBreak;
    yield events.toString('utf8', events.lastIndexOf('\n', at) + 1, end);
    at = events.indexOf(KEY_FIELD, end);
  }
}

export const keyTermsOf = (events: Buffer): readonly string[] =>
  keyTermsOfLines(slicesWithKeys(events).map((text) => text.split('\n')));

export function keyTermsOfLines(slices: Iterable<readonly string[]>): readonly string[] {
  const [read, changed] = [new Set<string>(), new Set<string>()];
  for (const lines of slices) {
    for (const line of lines) {
      if (runLine.test(line)) {
        addKeysOfRunLine(line, read, changed);
        continue;
      }
      const found = keyedLine.exec(line);
      if (found === null) continue;
      (found[1] === undefined ? changed : read).add(found[2] ?? '');
      let at = found[1] === undefined ? -1 : line.indexOf(PACKED_READ_SEPARATOR);
      for (; at >= 0; at = line.indexOf(PACKED_READ_SEPARATOR, at + 1))
        read.add(keyAfter(line, at));
    }
  }
  return [
    ...Array.from(read, (key) => keyTerm('read', key)),
    ...Array.from(changed, (key) => keyTerm('change', key)),
  ];
}

/** Plans and cluster changes are not recorded, except for the end of a worker and its cache. */
function isWorthKeeping(entry: LogEntry): boolean {
  if (entry.kind !== 'cluster.changed') return entry.kind !== 'plan.made';
  const event = entry.event();
  return (
    event.kind === 'cluster.changed' && ['worker-crashed', 'worker-left'].includes(event.change)
  );
}

/** @param seq that of the entry's first event */
export const eventLineOf = (seq: number, entry: LogEntry, text = entry.rawText()): string =>
  `${seq} ${entry.at} ${entry.kind} ${entry.invocation ?? '-'} ${text}`;

/** A longer run is handed to the history's thread in pieces. */
const JOINED_LENGTH_MAX = 256 * 1024;

/** Closed parts count less, since they cost the server's thread far less. Larger blocks are fewer. */
const CLOSED_LENGTH_SHARE = 1 / 4;

const NAMES_INDEXED_HASH = crc32(NAMES_INDEXED_TERM);

const hasNamesMark = ({ buffer, byteOffset, length }: Uint8Array): boolean =>
  length > 0 && new DataView(buffer, byteOffset).getUint32(0, true) === NAMES_INDEXED_HASH;

const joinBounds = (a: RunBounds | undefined, b: RunBounds): RunBounds =>
  a === undefined
    ? b
    : {
        minId: a.minId < b.minId ? a.minId : b.minId,
        maxId: a.maxId > b.maxId ? a.maxId : b.maxId,
        minOrdinal: Math.min(a.minOrdinal, b.minOrdinal),
        minStartedMs: Math.min(a.minStartedMs, b.minStartedMs),
        maxStartedMs: Math.max(a.maxStartedMs, b.maxStartedMs),
        maxDurationUs: Math.max(a.maxDurationUs, b.maxDurationUs),
      };

/** All that a search knows of some runs without reading them. */
export class RunIndex {
  readonly terms = new Set<string>();
  /** Run counts by program text. */
  readonly programs = new Map<string, number>();
  bounds: RunBounds | undefined;

  add(run: RunRecord): void {
    const { id, program, startedAtMs } = run;
    this.#count(program.text, 1);
    this.terms.add(program.id).add(run.status).add(run.consistency);
    for (const worker of run.workers) this.terms.add(worker);
    if (run.trigger !== undefined) this.terms.add(triggerTerm(run.trigger));
    if (run.name !== undefined) this.terms.add(nameTerm(run.name));
    addTermsOfNames(this.terms, run);
    const isNote = isNoteId(id);
    if (isNote) this.terms.add(endTerm(id));
    this.bounds = joinBounds(this.bounds, {
      // For a note, a range that holds no id.
      minId: isNote ? '~' : id,
      maxId: isNote ? '' : id,
      minOrdinal: run.ordinal,
      minStartedMs: startedAtMs,
      maxStartedMs: startedAtMs,
      maxDurationUs: run.durationUs,
    });
  }

  addClosed({ terms, programs, bounds }: ClosedRuns): void {
    for (const term of terms) this.terms.add(term);
    for (const [text, count] of programs) this.#count(text, count);
    this.bounds = joinBounds(this.bounds, bounds);
  }

  #count(program: string, runs: number): void {
    this.programs.set(program, (this.programs.get(program) ?? 0) + runs);
  }
}

export class OpenBlock {
  readonly id: number;
  /** The runs that ended in this block, but for those of closed parts. */
  readonly ended: InvocationId[] = [];
  /** The number of all runs that ended in it. */
  runs = 0;
  /** Characters of runs and events so far. */
  length = 0;
  #needsSync = false;
  #hasNames = true;
  readonly #started = new Set<InvocationId>();
  readonly #terms = new Set<string>();
  readonly #index = new RunIndex();
  readonly #closedRuns: Uint8Array[] = [];
  readonly #firstBlocks = new Map<string, number>();
  readonly #closedEvents: Uint8Array[] = [];
  readonly #closedTerms: Uint8Array[] = [];
  readonly #groups: EventsHead = [];
  readonly #runs = new TextChunks(RECORD_SEPARATOR);
  readonly #events = new TextChunks('\n');
  readonly #numbers = new HitNumbers();
  #lastInvocation: InvocationId | undefined;

  constructor(id: number) {
    this.id = id;
  }

  /** A run's record names its first block, so that block needs no search term for the run. */
  addStart(invocation: InvocationId): void {
    this.#started.add(invocation);
  }

  /** @param seq that of the entry's last event */
  addEvent(seq: number, entry: LogEntry): void {
    if (!isWorthKeeping(entry)) return;
    const { kind, invocation, line } = entry;
    if (invocation !== undefined && invocation !== this.#lastInvocation) {
      this.#lastInvocation = invocation;
      if (!this.#started.has(invocation)) this.#terms.add(invocation);
    }
    if (kind === 'cluster.changed') this.#terms.add(WORKER_END_TERM);
    else termsOfEvent(entry)?.forEach((term) => this.#terms.add(term));
    const text = line === undefined ? entry.rawText() : line.head + this.#numbers.write(line.hits);
    const stored = eventLineOf(seq - entry.count + 1, entry, text);
    this.#events.add(stored);
    // A reader puts the texts of the hits back, so they count.
    this.length += stored.length + (line === undefined ? 0 : entry.length - text.length);
  }

  addRun(run: RunRecord): void {
    const pieces = runPieces(run);
    const length = totalLength(pieces);
    if (length > JOINED_LENGTH_MAX) this.#runs.addPieces(pieces);
    else this.#runs.add(pieces.join(''));
    this.length += length;
    this.ended.push(run.id);
    this.runs += 1;
    this.#index.add(run);
    this.#needsSync ||= run.isAccepted;
  }

  /** @param seq that of the group's last event */
  addClosedEvents(seq: number, { batches, count, length }: ClosedGroup): void {
    const senders = batches.map(({ machine, incarnation }): [string, number] => [
      machine,
      incarnation,
    ]);
    this.#groups.push([seq - count + 1, senders]);
    for (const { closed } of batches) {
      this.#closedEvents.push(closed.bytes);
      this.#closedTerms.push(closed.terms);
      this.#hasNames &&= hasNamesMark(closed.terms);
      for (const period of closed.periods) this.#terms.add(periodTerm(period));
    }
    this.length += length * CLOSED_LENGTH_SHARE;
  }

  addClosedRuns(closed: ClosedRuns, firstBlockOf: (period: string) => number): void {
    this.#closedRuns.push(closed.bytes);
    for (const period of closed.periods) this.#firstBlocks.set(period, firstBlockOf(period));
    this.#index.addClosed(closed);
    this.#hasNames &&= closed.terms[0] === NAMES_INDEXED_TERM;
    this.runs += closed.count;
    this.length += closed.length * CLOSED_LENGTH_SHARE;
  }

  close(clocks: Pick<Block, 'epochMs' | 'closedMs' | 'driftMs' | 'lastOrdinal'>): Block {
    return {
      ...clocks,
      id: this.id,
      bounds: this.#index.bounds,
      programs: this.#index.programs,
      terms: [...this.#terms, ...this.#index.terms],
      hasNames: this.#hasNames,
      closed: {
        runs: storedParts([...this.#firstBlocks], this.#closedRuns),
        events: storedParts(this.#groups, this.#closedEvents),
        // Not a view of Node's pool, which would be copied whole to the other thread.
        terms: new Uint8Array(Buffer.concat(this.#closedTerms)),
      },
      runs: this.#runs.end(),
      events: this.#events.end(),
      needsSync: this.#needsSync,
    };
  }

  /** Frees the buffers. Call after the closed block was written or lost. */
  release(): void {
    this.#runs.release();
    this.#events.release();
  }
}
