/**
 * The unit in which the history is written and forgotten: the events of some milliseconds, and the runs
 * that ended in them. Blocks are indexed instead of runs, so that a run costs little more than its text.
 */
import { type LogEntry, READ_SEPARATOR } from '@stormglass/contract';
import { type InvocationId, totalLength } from '@stormglass/core';
import { isNoteId } from '@stormglass/runtime';
import { RECORD_SEPARATOR, runPieces, type RunRecord } from '@stormglass/control';
import { TextChunks, type Chunks } from './text-chunks.ts';

/** Value ranges over a block's runs, which let a search skip the block unread. */
interface RunBounds {
  minId: InvocationId;
  maxId: InvocationId;
  minOrdinal: number;
  minStartedMs: number;
  maxStartedMs: number;
  maxDurationUs: number;
}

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
  readonly runs: Chunks;
  /** Lines of `seq at kind invocation json`. Packed reads share a line, which has the `seq` of the first. */
  readonly events: Chunks;
  /** The block has the result of an accepted invocation, which must survive a power failure. */
  readonly needsSync: boolean;
}

/** The term of blocks in which a worker crashed or left. */
export const WORKER_END_TERM = 'worker-crashed';

export const triggerTerm = (name: string): string => `trigger ${name}`;

/** The term that finds the block of a run whose id holds no time, and so lies in no block's bounds. */
export const endTerm = (id: InvocationId): string => `end ${id}`;

/** @param keyText the key as JSON text */
export const keyTerm = (access: 'read' | 'change', keyText: string): string =>
  `${access} ${keyText}`;

/** Omits the opening quote: a search that begins with a rare character is several times faster. */
const KEY_FIELD = 'key":';
const keyedLine =
  /^[^ ]+ [^ ]+ (?:(?<read>cache\.read)|cache\.|storage\.).*?"key":(?<key>"(?:[^"\\]|\\.)*")/su;

/** The JSON text of the key that first follows `from`. A match of a pattern would cost several objects. */
function keyAfter(line: string, from: number): string {
  const start = line.indexOf(`${KEY_FIELD}"`, from) + KEY_FIELD.length;
  if (start < KEY_FIELD.length) return '';
  let end = start + 1;
  while (end < line.length && line[end] !== '"') end += line[end] === '\\' ? 2 : 1;
  return line.slice(start, end + 1);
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

export function keyTermsOf(events: Buffer): readonly string[] {
  const [read, changed] = [new Set<string>(), new Set<string>()];
  for (const text of slicesWithKeys(events)) {
    for (const line of text.split('\n')) {
      const found = keyedLine.exec(line);
      if (found === null) continue;
      (found[1] === undefined ? changed : read).add(found[2] ?? '');
      let at = found[1] === undefined ? -1 : line.indexOf(READ_SEPARATOR);
      for (; at >= 0; at = line.indexOf(READ_SEPARATOR, at + 1)) read.add(keyAfter(line, at));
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

/** A longer run is handed to the history's thread in pieces. */
const JOINED_LENGTH_MAX = 256 * 1024;

export class OpenBlock {
  readonly id: number;
  /** The runs that ended in this block. */
  readonly ended: InvocationId[] = [];
  /** Characters of runs and events so far. */
  length = 0;
  #needsSync = false;
  readonly #started = new Set<InvocationId>();
  readonly #terms = new Set<string>();
  readonly #programs = new Map<string, number>();
  readonly #runs = new TextChunks(RECORD_SEPARATOR);
  readonly #events = new TextChunks('\n');
  #bounds: RunBounds | undefined;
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
    const { at, kind, invocation } = entry;
    if (invocation !== undefined && invocation !== this.#lastInvocation) {
      this.#lastInvocation = invocation;
      if (!this.#started.has(invocation)) this.#terms.add(invocation);
    }
    if (kind === 'cluster.changed') this.#terms.add(WORKER_END_TERM);
    const line = `${seq - entry.count + 1} ${at} ${kind} ${invocation ?? '-'} ${entry.rawText()}`;
    this.#events.add(line);
    this.length += line.length;
  }

  addRun(run: RunRecord): void {
    const { id, program } = run;
    const pieces = runPieces(run);
    const length = totalLength(pieces);
    if (length > JOINED_LENGTH_MAX) this.#runs.addPieces(pieces);
    else this.#runs.add(pieces.join(''));
    this.length += length;
    this.ended.push(id);
    this.#programs.set(program.text, (this.#programs.get(program.text) ?? 0) + 1);
    this.#terms.add(program.id).add(run.status).add(run.consistency);
    for (const worker of run.workers) this.#terms.add(worker);
    if (run.trigger !== undefined) this.#terms.add(triggerTerm(run.trigger));
    if (isNoteId(id)) this.#terms.add(endTerm(id));
    this.#needsSync ||= run.isAccepted;
    this.#widen(run);
  }

  close(clocks: Pick<Block, 'epochMs' | 'closedMs' | 'driftMs' | 'lastOrdinal'>): Block {
    return {
      ...clocks,
      id: this.id,
      bounds: this.#bounds,
      programs: this.#programs,
      terms: [...this.#terms],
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

  #widen({ id, ordinal, startedAtMs, durationUs }: RunRecord): void {
    this.#bounds ??= {
      // A range that holds no id.
      minId: '~',
      maxId: '',
      minOrdinal: ordinal,
      minStartedMs: startedAtMs,
      maxStartedMs: startedAtMs,
      maxDurationUs: durationUs,
    };
    const bounds = this.#bounds;
    if (!isNoteId(id)) {
      if (id < bounds.minId) bounds.minId = id;
      if (id > bounds.maxId) bounds.maxId = id;
    }
    bounds.minOrdinal = Math.min(bounds.minOrdinal, ordinal);
    bounds.minStartedMs = Math.min(bounds.minStartedMs, startedAtMs);
    bounds.maxStartedMs = Math.max(bounds.maxStartedMs, startedAtMs);
    bounds.maxDurationUs = Math.max(bounds.maxDurationUs, durationUs);
  }
}
