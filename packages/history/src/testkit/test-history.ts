/**
 * A history filled directly, without a cluster, whose store counts the work of a search.
 */
import { encodedEntry } from '@stormglass/contract';
import { makeProgram, type RunRecord } from '@stormglass/control';
import { BlockStore } from '../store/block-store.ts';
import { OpenBlock } from '../store/block.ts';
import { Database } from '../store/database.ts';

export interface PlannedRun {
  readonly id?: string;
  readonly dag: string;
  readonly name?: string;
  readonly arguments: unknown;
  readonly reads: readonly string[];
  readonly writes?: readonly string[];
  readonly isStale?: boolean;
  /** How many blocks before its start storage had replaced the version that a stale run reads. */
  readonly staleFor?: number;
  readonly hasSiblings?: boolean;
  readonly attempts?: number;
  readonly status?: string;
  /** How many blocks after its start the run ends. */
  readonly endsAfter?: number;
  /** How many blocks after its start its reads are logged. */
  readonly readsAfter?: number;
  /** Replaces fields of the run's record. */
  readonly record?: Partial<RunRecord>;
}

const BLOCK_MS = 100;
const EPOCH_MS = Date.UTC(2026, 0, 1);

class CountingDatabase extends Database {
  statements = 0;

  override statement(sql: string) {
    this.statements += 1;
    return super.statement(sql);
  }
}

/** Counts in units of about one SQL statement, or one record or event looked at. */
class CountingStore extends BlockStore {
  #characters = 0;
  #records = 0;

  override eventsOf(block: number): string {
    const text = super.eventsOf(block);
    this.#characters += text.length;
    return text;
  }

  override runTextOf(block: number): string {
    const text = super.runTextOf(block);
    this.#characters += text.length;
    return text;
  }

  override runsOf(block: number, runText?: string): readonly RunRecord[] {
    const runs = super.runsOf(block, runText);
    this.#records += runs.length;
    return runs;
  }

  get work(): number {
    const { statements } = this.database as CountingDatabase;
    return statements + this.#records + this.#characters / 200;
  }
}

/** The run at index `at` has the ordinal `at + 1`. The result opens a store with empty caches. */
export function fillHistory(runs: readonly PlannedRun[], runsPerBlock: number) {
  const database = new CountingDatabase(':memory:', 2 ** 30);
  const blocks: OpenBlock[] = [];
  const blockAt = (id: number): OpenBlock => (blocks[id] ??= new OpenBlock(id));
  let seq = 0;
  const emit = (
    block: number,
    event: { kind: string; invocation?: string } & Record<string, unknown>,
  ) => {
    seq += 1;
    const at = block * BLOCK_MS * 1_000 + blockAt(block).length / 10;
    const { kind, invocation } = event;
    const text = JSON.stringify(event);
    blockAt(block).addEvent(seq, encodedEntry({ at, kind: kind as 'log', invocation, text }, 'w1'));
  };
  const merge = (block: number, key: string, invocation?: string) => {
    const [incoming, after] = [{ w1: 2 }, { w1: 2 }];
    const event = { kind: 'storage.merged', storage: 's1', key, incoming, after, relation: 'new' };
    emit(block, { ...event, ...(invocation && { invocation }) });
  };
  for (const [at, run] of runs.entries()) {
    const { dag, reads, writes = [], endsAfter = 0, readsAfter = 0 } = run;
    const { id = `r${String(at).padStart(9, '0')}` } = run;
    const first = 1 + Math.floor(at / runsPerBlock);
    blockAt(first).addStart(id);
    emit(first, { kind: 'invocation.started', invocation: id, attempt: 1 });
    for (const key of reads) {
      if (run.isStale) merge(first - (run.staleFor ?? 0), key);
      emit(first + readsAfter, {
        ...{ kind: 'cache.read', invocation: id, attempt: 1, worker: 'w1', key, outcome: 'hit' },
        ...{ version: { w1: run.isStale ? 1 : 2 }, rule: 'lww/local', because: '', held: [] },
        ...{ bytes: 1, durationUs: 1, siblings: 1 },
        ...(run.hasSiblings && { siblings: 2, values: [] }),
      });
    }
    for (const key of writes) merge(first + endsAfter, key, id);
    blockAt(first + endsAfter).addRun({
      ...{ id, ordinal: at + 1, firstBlock: first, startedAtMs: EPOCH_MS + first * BLOCK_MS },
      program: makeProgram('dag', { id: dag, name: dag, version: 1 }, []),
      ...{ consistency: 'lww', status: run.status ?? 'succeeded', attempts: run.attempts ?? 1 },
      ...{ durationUs: 1, workers: ['w1'], isTraced: true, isAccepted: false, session: '' },
      name: run.name,
      arguments: JSON.stringify({ node: run.arguments }),
      ...{ outputField: 'result', output: ['1'] },
      ...run.record,
    });
  }
  const store = new BlockStore(database);
  for (let id = 1; id < blocks.length; id += 1) {
    const closedMs = EPOCH_MS + (id + 1) * BLOCK_MS - 1;
    const lastOrdinal = Math.min(runs.length, id * runsPerBlock);
    store.append(blockAt(id).close({ epochMs: EPOCH_MS, closedMs, driftMs: 0, lastOrdinal }));
  }
  return () => {
    database.statements = 0;
    return new CountingStore(database);
  };
}
