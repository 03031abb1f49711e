/**
 * Reads the failed runs block by block, for the controller's index of them.
 */
import { type FailedMember, type FailurePage, membersOf } from '@stormglass/control';
import { BLOCKS_PER_SEGMENT, type BlockStore } from '../store/block-store.ts';
import { pinnedIds, pinnedRun } from '../traces/pins.ts';

/** A page reads about this many runs, so that appends and other queries come in between. */
const PAGE_RUNS = 2_000;
const PAGE_SEGMENTS = 256;

export function failuresAfter(store: BlockStore, after: number): FailurePage {
  const { oldest: oldestBlock, newest } = store;
  const runs: FailedMember[] = [];
  let lastBlock = Math.max(after, oldestBlock - 1);
  let read = 0;
  for (let segment = 0; lastBlock < newest; segment += 1) {
    if (read >= PAGE_RUNS || segment >= PAGE_SEGMENTS) return { runs, lastBlock, oldestBlock };
    const first = lastBlock + 1;
    lastBlock = Math.min(lastBlock + BLOCKS_PER_SEGMENT, newest);
    for (const block of [...store.withTerm('failed', first, lastBlock)].toReversed()) {
      if (read >= PAGE_RUNS) return { runs, lastBlock: block - 1, oldestBlock };
      for (const run of store.runsOf(block)) {
        read += 1;
        const keptBy = run.isAccepted ? block : run.firstBlock;
        for (const member of membersOf(run)) runs.push({ ...member, block: keptBy });
      }
    }
  }
  const pinned = pinnedIds(store, Infinity, oldestBlock)
    .flatMap((id) => pinnedRun(store, id) ?? [])
    .flatMap(membersOf);
  return { runs, lastBlock, oldestBlock, pinned };
}
