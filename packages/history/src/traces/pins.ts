/**
 * Pinned runs. Each is copied out of its blocks with all that its trace needs, so the blocks can go.
 */
import { parseRuns, type RunRecord, runText } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { compress, decompress } from '../store/database.ts';
import { readTrace, type Trace } from './read-trace.ts';

export function setPinned(store: BlockStore, id: InvocationId, pinned: boolean): void {
  const { database } = store;
  const found = store.find(id);
  database.transaction(true, () => {
    if (!pinned) database.statement('DELETE FROM pins WHERE id = ?').run(id);
    if (!pinned || found === undefined) return;
    const { run, block } = found;
    const trace = JSON.stringify(readTrace(store, run, true));
    database
      .statement('INSERT OR IGNORE INTO pins VALUES (?, ?, ?, ?, ?, ?, ?)')
      .run(
        id,
        run.ordinal,
        block,
        run.firstBlock,
        run.program.text,
        compress(runText(run)),
        compress(trace),
      );
    store.makeRoom();
  });
}

export const isPinned = ({ database }: BlockStore, id: InvocationId): boolean =>
  database.number('SELECT 1 FROM pins WHERE id = ?', id) === 1;

export function pinnedRun({ database }: BlockStore, id: InvocationId): RunRecord | undefined {
  const [run] = parseRuns(decompress(database.value('SELECT run FROM pins WHERE id = ?', id)));
  return run && { ...run, isPinned: true };
}

export function pinnedTrace({ database }: BlockStore, id: InvocationId): Trace | undefined {
  const text = decompress(database.value('SELECT trace FROM pins WHERE id = ?', id));
  const trace: Trace | undefined = text === '' ? undefined : JSON.parse(text);
  return trace;
}

/** The pinned runs below `ordinal` that began before `block`, newest first. */
export function pinnedIds(
  { database }: BlockStore,
  ordinal: number,
  block: number,
): readonly InvocationId[] {
  return database
    .statement('SELECT id FROM pins WHERE ordinal < ? AND first_block < ? ORDER BY ordinal DESC')
    .all(ordinal, block)
    .map(({ id }) => String(id));
}
