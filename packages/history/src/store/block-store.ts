/**
 * Blocks on disk: appended, indexed by search terms, and dropped oldest first when room is needed.
 */
import type { SQLInputValue, SQLOutputValue } from 'node:sqlite';
import { crc32 } from 'node:zlib';
import type { HistoryStatus } from '@stormglass/contract';
import {
  type DefinitionKind,
  parseProgram,
  parseRuns,
  partsOf,
  periodOfInvocation,
  type Program,
  RECORD_SEPARATOR,
  type RunRecord,
  runText as textOfRun,
} from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import { isNoteId } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import { type Block, endTerm, keyTermsOf, periodTerm } from './block.ts';
import {
  eventTextOf,
  FIRST_BLOCK_UNKNOWN,
  firstBlocksOf,
  hashesOf,
  runTextOf,
} from './closed-parts.ts';
import { compress, type Database } from './database.ts';
import { withOwnPart } from './stored-parts.ts';
import { bytesOf } from './text-chunks.ts';

export const BLOCKS_PER_SEGMENT = 64;
/** Characters of decompressed blocks, for runs and for events each. */
const CACHED_LENGTH_MAX = 8 * 1024 * 1024;
/** Room is made for more than the next block, so that most appends drop nothing. */
const FREED_BYTES_MAX = 1024 * 1024;

/** Among the terms of a block that {@link Block.hasNames}. No term has this hash. */
const HAS_NAMES = -1;

/** The term of blocks out of which a run was forgotten. */
export const FORGOTTEN_TERM = 'forgotten';

export const segmentOf = (block: number): number => Math.floor(block / BLOCKS_PER_SEGMENT);

/** A block with events of the run has one of these terms, unless it is the run's first. */
export function termsOfRun(id: InvocationId): readonly string[] {
  const period = periodOfInvocation(id);
  return period === undefined ? [id] : [id, periodTerm(period)];
}

/** A run, with the block in which it ended. */
export interface EndedRun {
  readonly run: RunRecord;
  readonly block: number;
}

/** A search term, with the blocks in which it is looked for. */
export interface TermQuery {
  readonly term: string;
  readonly first: number;
  readonly last: number;
}

/** A block as the tables have it. */
interface BlockRows {
  readonly id: number;
  /** The columns of `blocks`. */
  readonly row: readonly SQLInputValue[];
  /** Run counts by program text. */
  readonly programs: Iterable<readonly [string, number]>;
  readonly runs: Uint8Array | null;
  readonly events: Uint8Array | null;
  /** The hashes of the search terms. */
  readonly terms: readonly number[];
}

export class BlockStore {
  readonly database: Database;
  /** Older blocks are still being inserted, so none may be dropped yet. */
  isRebuilding = false;
  /** Keys what readers remember of the blocks. It is replaced whenever a block is rewritten. */
  edition: object = {};
  readonly #runs: LRUCache<number, readonly RunRecord[]>;
  readonly #events: LRUCache<number, string>;

  constructor(database: Database, cachedLengthMax = CACHED_LENGTH_MAX) {
    this.database = database;
    this.#runs = new LRUCache({ maxSize: cachedLengthMax });
    this.#events = new LRUCache({ maxSize: cachedLengthMax });
  }

  /** The id of the oldest block that has not been dropped. */
  get oldest(): number {
    return this.database.number('SELECT last_block + 1 FROM dropped');
  }

  get newest(): number {
    return this.database.number('SELECT max(id) FROM blocks');
  }

  append(block: Block): void {
    const { database } = this;
    const { id, bounds, closed } = block;
    const events = bytesOf(block.events);
    const contents = [
      withOwnPart(closed?.runs, compress(bytesOf(block.runs))),
      withOwnPart(closed?.events, compress(events)),
    ];
    const bytes = contents.reduce((sum, content) => sum + (content?.length ?? 0), 0);
    if (bytes > database.bytesMax)
      throw new Error(`Runs of ${bytes} bytes do not fit into HISTORY_MB`);
    const hashes = [
      ...new Set([
        ...[...block.terms, ...keyTermsOf(events)].map((term) => crc32(term)),
        ...hashesOf(closed?.terms),
        ...(block.hasNames ? [HAS_NAMES] : []),
      ]),
    ];
    const lastOrdinal = Math.max(block.lastOrdinal, this.lastOrdinalAt(id));
    const runBounds =
      bounds === undefined
        ? []
        : [
            bounds.minId,
            bounds.maxId,
            bounds.minOrdinal,
            bounds.minStartedMs,
            bounds.maxStartedMs,
            bounds.maxDurationUs,
          ];
    const row = [id, block.epochMs, block.driftMs, block.closedMs, lastOrdinal, ...runBounds];
    const [runs = null, stored = null] = contents;
    database.transaction(block.needsSync, () => {
      this.insert({ id, row, programs: block.programs, runs, events: stored, terms: hashes });
      this.makeRoom();
    });
  }

  /** Call inside a transaction. */
  insert({ id, row, programs, runs, events, terms }: BlockRows): void {
    const { database } = this;
    const counts = Array.from(programs, ([text, count]) => [
      database.number(
        `INSERT INTO programs (text, runs) VALUES (?, ?)
         ON CONFLICT (text) DO UPDATE SET runs = runs + excluded.runs RETURNING id`,
        text,
        count,
      ),
      count,
    ]);
    database.statement('INSERT INTO blocks VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)').run(...row);
    database
      .statement('INSERT INTO contents VALUES (?, ?, ?, ?)')
      .run(id, JSON.stringify(counts), runs, events);
    database
      .statement('INSERT OR IGNORE INTO terms SELECT ?, value, ? FROM json_each(?)')
      .run(segmentOf(id), id, JSON.stringify(terms));
  }

  /** Call inside a transaction. Drops old blocks first, then pinned runs; the newest block stays. */
  makeRoom(): void {
    const { database } = this;
    const { bytesMax } = database;
    if (this.isRebuilding || database.usedBytes() <= bytesMax) return;
    const goalBytes = bytesMax - Math.min(FREED_BYTES_MAX, bytesMax / 20);
    let isLeft = true;
    while (isLeft && database.usedBytes() > goalBytes) isLeft = this.#dropOldest();
    const { oldest } = this;
    database
      .statement('DELETE FROM terms WHERE segment <= ? AND block < ?')
      .run(segmentOf(oldest), oldest);
    database.statement('DELETE FROM programs WHERE runs = 0').run();
    // The newest block is not counted: one huge run, soon dropped itself, must not evict the pinned runs.
    const newestBytes = database.number(
      'SELECT total(length(runs)) + total(length(events)) FROM contents WHERE id = ?',
      this.newest,
    );
    const dropPin = database.statement(
      'DELETE FROM pins WHERE ordinal = (SELECT min(ordinal) FROM pins)',
    );
    while (database.usedBytes() - 2 * newestBytes > bytesMax)
      if (dropPin.run().changes === 0) break;
    database.shrink();
  }

  #dropOldest(): boolean {
    const { database } = this;
    const id = database.number('SELECT min(id) FROM blocks');
    if (id === this.newest) return false;
    const counts: readonly (readonly [number, number])[] = JSON.parse(
      String(database.value('DELETE FROM contents WHERE id = ? RETURNING programs', id)),
    );
    let dropped = 0;
    for (const [program, runs] of counts) {
      database.statement('UPDATE programs SET runs = runs - ? WHERE id = ?').run(runs, program);
      dropped += runs;
    }
    const closedMs = database.number('DELETE FROM blocks WHERE id = ? RETURNING closed_ms', id);
    database
      .statement('UPDATE dropped SET runs = runs + ?, until_ms = ?, last_block = ?')
      .run(dropped, closedMs, id);
    database.statement('DELETE FROM terms WHERE segment < ?').run(segmentOf(id));
    return true;
  }

  /**
   * Call inside a transaction. Takes runs out of a block, and replaces its events. The terms of a block that
   * has something left stay, which costs a search one block too many.
   * @param remainderOf the record that stays of a run, or `undefined` to take the run out
   * @param events the new lines; `undefined` to keep them
   */
  rewrite(
    block: number,
    remainderOf: (run: RunRecord) => RunRecord | undefined,
    events: string | undefined,
  ): void {
    const { database } = this;
    const all = this.allRunsOf(block);
    const kept = all.flatMap((run) => remainderOf(run) ?? []);
    if (all.every((run, at) => kept[at] === run) && events === undefined) return;
    const keptIds = new Set(kept.map(({ id }) => id));
    const count = database.statement(
      'UPDATE programs SET runs = runs + ? WHERE text = ? RETURNING id',
    );
    const counts = [...Map.groupBy(all, ({ program }) => program.text)].flatMap(([text, runs]) => {
      const left = runs.filter(({ id }) => keptIds.has(id)).length;
      const id = Number(count.get(left - runs.length, text)?.['id']);
      return left === 0 ? [] : [[id, left]];
    });
    const runs = compress(kept.map(textOfRun).join(RECORD_SEPARATOR));
    database
      .statement('UPDATE contents SET programs = ?, runs = ? WHERE id = ?')
      .run(JSON.stringify(counts), runs, block);
    if (events !== undefined)
      database
        .statement('UPDATE contents SET events = ? WHERE id = ?')
        .run(compress(events), block);
    if (runs === null && events === '')
      database
        .statement('DELETE FROM terms WHERE segment = ? AND block = ?')
        .run(segmentOf(block), block);
    database
      .statement('INSERT OR IGNORE INTO terms VALUES (?, ?, ?)')
      .run(segmentOf(block), crc32(FORGOTTEN_TERM), block);
    // A mirror watches this table.
    database.statement('UPDATE blocks SET closed_ms = closed_ms WHERE id = ?').run(block);
    database.statement('DELETE FROM programs WHERE runs = 0').run();
    this.#runs.delete(block);
    this.#events.delete(block);
    this.edition = {};
  }

  /** Unlike {@link runsOf}, with those whose first block is dropped. They are not cached. */
  allRunsOf(block: number): readonly RunRecord[] {
    return this.#withFirstBlocks(block, parseRuns(this.runTextOf(block)));
  }

  /** The blocks up to `last` that have runs or events, oldest first. Blocks may come and go between two. */
  *filled(last = this.newest): Generator<number> {
    const next = (after: number): number =>
      this.database.number(
        'SELECT id FROM contents WHERE id > ? AND (length(runs) > 0 OR length(events) > 0) ORDER BY id LIMIT 1',
        after,
      );
    for (let id = next(0); id !== 0 && id <= last; id = next(id)) yield id;
  }

  /** The blocks that have the term, newest first. Terms are hashed, so false positives are possible. */
  *withTerm(term: string, first = this.oldest, last = this.newest): Generator<number> {
    const select = this.database.statement(
      'SELECT block FROM terms WHERE segment = ? AND hash = ? AND block BETWEEN ? AND ? ORDER BY block DESC',
    );
    const hash = crc32(term);
    for (let segment = segmentOf(last); segment >= segmentOf(first); segment -= 1) {
      for (const { block } of select.all(segment, hash, first, last)) yield Number(block);
    }
  }

  /** Like {@link withTerm} for many terms, with one query for each segment. The order is not defined. */
  withAnyTerm(queries: readonly TermQuery[]): ReadonlySet<number> {
    const hashesBySegment = new Map<number, number[]>();
    for (const { term, first, last } of queries) {
      const hash = crc32(term);
      for (let segment = segmentOf(first); segment <= segmentOf(last); segment += 1) {
        if (!hashesBySegment.has(segment)) hashesBySegment.set(segment, []);
        hashesBySegment.get(segment)?.push(hash);
      }
    }
    const select = this.database.statement(
      'SELECT DISTINCT block FROM json_each(?) CROSS JOIN terms WHERE segment = ? AND hash = value',
    );
    return new Set(
      [...hashesBySegment].flatMap(([segment, hashes]) =>
        select.all(JSON.stringify(hashes), segment).map(({ block }) => Number(block)),
      ),
    );
  }

  /** The first block from `first` on that has one of the terms, found with one query. */
  nextWith(terms: readonly string[], first: number): number | undefined {
    const block = this.database.number(
      `WITH RECURSIVE search (segment, block) AS (
         SELECT CAST(?1 AS INTEGER) / ${BLOCKS_PER_SEGMENT} - 1, NULL
         UNION ALL
         SELECT search.segment + 1, (
           SELECT min(terms.block) FROM json_each(?2) CROSS JOIN terms
           WHERE terms.segment = search.segment + 1 AND hash = value AND terms.block >= ?1
         ) FROM search WHERE block IS NULL AND segment < ?3
       ) SELECT max(block) FROM search`,
      first,
      JSON.stringify(terms.map((term) => crc32(term))),
      segmentOf(this.newest),
    );
    return block === 0 ? undefined : block;
  }

  /** Like {@link withAnyTerm}, in all blocks. */
  withAnyOf(terms: readonly string[]): ReadonlySet<number> {
    const { oldest: first, newest: last } = this;
    return this.withAnyTerm(Array.from(new Set(terms), (term) => ({ term, first, last })));
  }

  /** The blocks that lack the terms of `run-names.ts`, and so have to be read for them. */
  withoutNames(): readonly number[] {
    return this.database
      .statement(
        `SELECT id FROM blocks
         WHERE NOT EXISTS (
           SELECT 1 FROM terms
           WHERE segment = id / ${BLOCKS_PER_SEGMENT} AND hash = ${HAS_NAMES} AND block = id
         ) AND EXISTS (
           SELECT 1 FROM contents WHERE contents.id = blocks.id AND (length(runs) > 0 OR length(events) > 0)
         )`,
      )
      .all()
      .map(({ id }) => Number(id));
  }

  /** The blocks that may have a record of one of these runs. */
  withRecordsOf(ids: readonly InvocationId[]): ReadonlySet<number> {
    const blocks = new Set(this.withAnyOf(ids.filter(isNoteId).map(endTerm)));
    const sorted = ids.filter((id) => !isNoteId(id)).toSorted();
    const ranges = this.database
      .statement(
        'SELECT id, min_id, max_id FROM blocks WHERE max_id >= ? AND min_id <= ? ORDER BY min_id',
      )
      .all(sorted[0] ?? null, sorted.at(-1) ?? null);
    let at = 0;
    for (const { id, min_id: min, max_id: max } of ranges) {
      while (at < sorted.length - 1 && String(sorted[at]) < String(min)) at += 1;
      if (String(sorted[at]) <= String(max)) blocks.add(Number(id));
    }
    return blocks;
  }

  /** The blocks from `first` to `last` that may have events of the run, oldest first. */
  withRun(id: InvocationId, first: number, last: number): readonly number[] {
    const blocks = termsOfRun(id).flatMap((term) => [...this.withTerm(term, first, last)]);
    return [...new Set(blocks)].toSorted((a, b) => a - b);
  }

  hasTerm(block: number, term: string): boolean {
    return this.withTerm(term, block, block).next().done !== true;
  }

  /** The id of the block that was open at `timeMs`. */
  openAt(timeMs: number): number {
    const id = this.database.number(
      'SELECT id FROM blocks WHERE closed_ms > ? ORDER BY closed_ms LIMIT 1',
      timeMs,
    );
    return id === 0 ? this.newest : id;
  }

  /** The largest ordinal of any run mentioned in this block or an earlier one. */
  lastOrdinalAt(block: number): number {
    return this.database.number(
      'SELECT last_ordinal FROM blocks WHERE id <= ? ORDER BY id DESC LIMIT 1',
      block,
    );
  }

  clocksOf(block: number): Pick<Block, 'epochMs' | 'driftMs'> {
    const row = this.database
      .statement('SELECT epoch_ms, drift_ms FROM blocks WHERE id = ?')
      .get(block);
    return { epochMs: Number(row?.['epoch_ms']), driftMs: Number(row?.['drift_ms']) };
  }

  eventsOf(block: number): string {
    const text =
      this.#events.get(block) ??
      eventTextOf(this.database.value('SELECT events FROM contents WHERE id = ?', block));
    if (text !== '') this.#events.set(block, text, { size: text.length });
    return text;
  }

  runTextOf(block: number): string {
    return runTextOf(this.#storedRunsOf(block));
  }

  #storedRunsOf(block: number): SQLOutputValue | undefined {
    return this.database.value('SELECT runs FROM contents WHERE id = ?', block);
  }

  /** A machine that closes a record does not know in which block the run began. */
  #withFirstBlocks(block: number, runs: readonly RunRecord[]): readonly RunRecord[] {
    if (runs.every(({ firstBlock }) => firstBlock !== FIRST_BLOCK_UNKNOWN)) return runs;
    const firstBlocks = firstBlocksOf(this.#storedRunsOf(block));
    return runs.map((run) =>
      run.firstBlock === FIRST_BLOCK_UNKNOWN
        ? { ...run, firstBlock: firstBlocks.get(periodOfInvocation(run.id) ?? '') ?? block }
        : run,
    );
  }

  /**
   * The runs that ended in the block. Synchronous runs are left out once their first block is dropped.
   * @param runText the result of {@link runTextOf}, if the caller has it
   */
  runsOf(block: number, runText?: string): readonly RunRecord[] {
    let runs = this.#runs.get(block);
    if (runs === undefined) {
      const text = runText ?? this.runTextOf(block);
      runs = this.#withFirstBlocks(block, parseRuns(text));
      // Parsed runs take several times the memory of their text.
      if (text !== '') this.#runs.set(block, runs, { size: 4 * text.length });
    }
    const { oldest } = this;
    return runs.filter(({ firstBlock, isAccepted }) => isAccepted || firstBlock >= oldest);
  }

  /** The recorded runs among these. The ids of notes, which are mostly new, are looked up together. */
  known(ids: readonly InvocationId[]): readonly InvocationId[] {
    const { oldest: first, newest: last } = this;
    const queries = ids.filter(isNoteId).map((id) => ({ term: endTerm(id), first, last }));
    const blocks = [...this.withAnyTerm(queries)];
    const ofNotes = new Set(blocks.flatMap((block) => this.runsOf(block).map(({ id }) => id)));
    return ids.filter((id) => (isNoteId(id) ? ofNotes.has(id) : this.find(id) !== undefined));
  }

  /** Most ids begin with the start time, so the first candidate block usually has the run. */
  find(id: InvocationId): EndedRun | undefined {
    const select = this.database.statement(
      'SELECT id FROM blocks WHERE max_id >= ? AND min_id <= ? ORDER BY max_id',
    );
    const candidates = isNoteId(id)
      ? this.withTerm(endTerm(id))
      : select.iterate(id, id).map((row) => Number(row['id']));
    for (const block of candidates) {
      const run = this.runsOf(block).find((candidate) => candidate.id === id);
      if (run !== undefined) return { run, block };
    }
    return undefined;
  }

  /** The recorded runs among these. Looks a block up once, however many of the runs it has. */
  findAll(ids: readonly InvocationId[]): readonly EndedRun[] {
    const missing = new Set(ids);
    const found: EndedRun[] = [];
    for (const id of missing) {
      const block = this.find(id)?.block;
      if (block === undefined) continue;
      for (const run of this.runsOf(block)) if (missing.delete(run.id)) found.push({ run, block });
    }
    return found;
  }

  /** The programs of the recorded runs, also of those that only a pin keeps. */
  programs(): readonly Program[] {
    return this.database
      .statement('SELECT text FROM programs UNION SELECT program FROM pins')
      .all()
      .map(({ text }) => parseProgram(String(text)));
  }

  /** Counts the recorded runs by version. A function's count includes the runs of DAGs that use it. */
  runCounts(kind: DefinitionKind, id: string): ReadonlyMap<number, number> {
    const rows = this.database
      .statement(
        `SELECT text, runs FROM programs WHERE instr(text, ?)
       UNION ALL SELECT program, 1 FROM pins WHERE block < ?`,
      )
      .all(` ${id} `, this.oldest);
    const counts = new Map<number, number>();
    for (const { text, runs } of rows) {
      const program = parseProgram(String(text));
      const version = partsOf(program, kind).find((one) => one.id === id)?.version;
      if (version !== undefined) counts.set(version, (counts.get(version) ?? 0) + Number(runs));
    }
    return counts;
  }

  status(): Omit<HistoryStatus, 'bytesMax' | 'lost'> {
    const { database } = this;
    const onlyPinned = database.number('SELECT count(*) FROM pins WHERE block < ?', this.oldest);
    const untilMs = database.number('SELECT until_ms FROM dropped');
    return {
      runs: database.number('SELECT sum(runs) FROM programs') + onlyPinned,
      bytes: database.usedBytes(),
      forgotten: database.number('SELECT runs FROM dropped') - onlyPinned,
      forgottenUntil: untilMs === 0 ? undefined : new Date(untilMs).toISOString(),
    };
  }
}
