/**
 * Hands blocks to the history's thread. Copying a run with large values takes long, so its text goes in
 * slices, one in each turn. Later blocks and queries wait behind it.
 */
import { totalLength } from '@stormglass/core';
import { turns } from '@stormglass/node';
import type { BirpcReturn } from 'birpc';
import type { Block } from '../store/block.ts';
import type { HistoryService } from './history-service.ts';

const SLICE_LENGTH = 1024 * 1024;

/** The calls that hand blocks over, and so must not wait for that. */
const UNORDERED_METHODS: ReadonlySet<string> = new Set<keyof HistoryService>([
  'append',
  'sendAhead',
]);

export class BlockSender {
  readonly #service: BirpcReturn<HistoryService>;
  /** Resolves when the blocks so far have been handed over; `undefined` if they have been already. */
  #handedOver: Promise<void> | undefined;

  constructor(service: BirpcReturn<HistoryService>) {
    this.#service = service;
  }

  /** Resolves when the block is written. */
  async append(block: Block): Promise<void> {
    const before = this.#handedOver;
    if (before === undefined && totalLength(block.runs.tail) <= SLICE_LENGTH) {
      return this.#service.append(block);
    }
    const own = Promise.withResolvers<void>();
    this.#handedOver = own.promise;
    try {
      await before;
      // Not awaited: the next block may follow while this one is being written.
      return this.#service.append(await this.#sendAhead(block));
    } finally {
      if (this.#handedOver === own.promise) this.#handedOver = undefined;
      own.resolve();
    }
  }

  /** Makes a call of the service once the blocks so far have been handed over. */
  inOrder<Result>(method: string, call: () => Promise<Result>): Promise<Result> {
    const before = UNORDERED_METHODS.has(method) ? undefined : this.#handedOver;
    if (before === undefined) return call();
    // A call that is sent to a thread that has crashed meanwhile would never be answered.
    return before.then(() =>
      this.#service.$closed ? Promise.reject(new Error('The history has closed')) : call(),
    );
  }

  /** @returns the block without what was sent */
  async #sendAhead(block: Block): Promise<Block> {
    if (totalLength(block.runs.tail) <= SLICE_LENGTH) return block;
    for (const piece of block.runs.tail) {
      for (let start = 0; start < piece.length; start += SLICE_LENGTH) {
        await turns.nextTurn();
        await this.#service.sendAhead(piece.slice(start, start + SLICE_LENGTH));
      }
    }
    return { ...block, runs: { ...block.runs, tail: [] } };
  }
}
