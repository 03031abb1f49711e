/**
 * Keeps a history in the controller's store, so that it outlives the machine. The file is then only an index
 * of the store's records: each opening makes it from scratch, newest blocks first, while runs are already
 * added. A take-over reads only the first few records. The others follow on demand, or a minute later.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { type InvocationId, oneAtATime } from '@stormglass/core';
import { isNoteId, type Store, StoreRefusal } from '@stormglass/runtime';
import type { BirpcReturn } from 'birpc';
import * as z from 'zod';
import {
  entryOfRecord,
  type HistoryRecord,
  keyOfRecord,
  findLastValue,
  scanRecords,
} from '../store/history-records.ts';
import type { HistoryService } from './history-service.ts';

type Method = keyof HistoryService;

/** The calls that need none of the earlier records. */
const UNGATED: ReadonlySet<string> = new Set<Method>([
  'usage',
  'addPastValues',
  'append',
  'close',
  'endRebuild',
  'insertRecords',
  'markChanged',
  'newest',
  'sendAhead',
  'takeChanges',
]);
/** The calls that resolve only when the store has their changes. */
const CHANGING: ReadonlySet<string> = new Set<Method>([
  'addPastValues',
  'append',
  'erase',
  'expire',
  'pin',
  'prepare',
]);

const runIds = z.array(z.string());
const ownTrace = z.tuple([z.object({ firstBlock: z.number() }), z.literal(false).optional()]);

/** The runs whose blocks are all that a call reads; `undefined` if it may read any block. */
function runsRead(method: string, args: readonly unknown[]): readonly InvocationId[] | undefined {
  if (method === 'known') return runIds.parse(args[0]);
  return method === 'find' ? runIds.parse(args) : undefined;
}

const firstBlockRead = (method: string, args: readonly unknown[]): number | undefined =>
  method === 'trace' || method === 'tracedKeys'
    ? ownTrace.safeParse(args).data?.[0].firstBlock
    : undefined;

const RETRY_MS = 5_000;
/** The records of each kind that are loaded at a time. */
const FIRST_RECORDS = 32;
/** Until then a take-over has the engine to itself, and a controller that is replaced soon loads no more. */
const REST_AFTER_MS = 60_000;

export interface MirrorOptions {
  readonly store: Store;
  readonly service: BirpcReturn<HistoryService>;
  /** Receives why the file cannot be made, or `undefined` when that has ended. */
  readonly onFault: (error: unknown) => void;
}

export class HistoryMirror {
  readonly #options: MirrorOptions;
  readonly #inTurn = oneAtATime();
  readonly #closing = new AbortController();
  /** The file has this block, all later ones and the pins. */
  #oldest: { readonly id: number; readonly lastRun: InvocationId } | undefined;
  #isComplete = false;
  #fault: StoreRefusal | undefined;
  #progress = Promise.withResolvers<void>();
  #rebuilt: Promise<void> | undefined;
  /** The calls that wait for records, each with its test of whether it still does. */
  readonly #waiting = new Set<() => boolean>();
  #demand = Promise.withResolvers<void>();
  #isRestDue = false;
  #restTimer: NodeJS.Timeout | undefined;
  /** Resolves when the file has the newest replaced value, which new ones have to follow. */
  #lastValue: Promise<void> | undefined;

  constructor(options: MirrorOptions) {
    this.#options = options;
  }

  /** Resolves when new blocks can follow the stored ones. The others are loaded in the background. */
  async open(): Promise<void> {
    const { store, service } = this.#options;
    const [dropped, newest] = await Promise.all([
      scanRecords(store, 'dropped', undefined),
      scanRecords(store, 'block', undefined, 1),
    ]);
    await service.insertRecords(dropped);
    await service.insertRecords(newest);
    this.#rebuilt = this.#rebuild(newest[0]).catch(() => undefined);
    this.#restTimer = setTimeout(() => {
      this.#isRestDue = true;
      this.#demand.resolve();
    }, REST_AFTER_MS).unref();
  }

  /** Makes a call of the service once the file has what it reads, and saves what it changes. */
  async call<Result>(
    method: string,
    args: readonly unknown[],
    call: () => Promise<Result>,
  ): Promise<Result> {
    if (!this.#canAnswer(method, args)) await this.#waitFor(method, args);
    if (!this.#isComplete && (method === 'addPastValues' || method === 'pastValue'))
      await this.#loadLastValue();
    const result = await call();
    if (CHANGING.has(method)) await this.#inTurn(() => this.#saveChanges());
    return result;
  }

  /** Ends the rebuild, and resolves when nothing is being saved. */
  async close(): Promise<void> {
    this.#closing.abort();
    clearTimeout(this.#restTimer);
    this.#demand.resolve();
    this.#fail('it has closed');
    await this.#rebuilt;
    // The calls that were sent before this one have their answers then, and their saves are queued first.
    const whenAnswered = () => this.#options.service.newest().catch(() => undefined);
    await whenAnswered();
    // Values that wait for the last stored one are sent only afterwards.
    await this.#lastValue?.then(whenAnswered, () => undefined);
    await this.#inTurn(() => this.#saveChanges()).catch(() => undefined);
  }

  async #waitFor(method: string, args: readonly unknown[]): Promise<void> {
    const isWaiting = (): boolean => !this.#canAnswer(method, args);
    // No caller waits for this one.
    if (method !== 'prepare') {
      this.#waiting.add(isWaiting);
      this.#demand.resolve();
    }
    try {
      while (isWaiting()) {
        if (this.#fault !== undefined) throw this.#fault;
        await this.#progress.promise;
      }
    } finally {
      this.#waiting.delete(isWaiting);
    }
  }

  async #untilWanted(): Promise<void> {
    const isWanted = (): boolean =>
      this.#isRestDue ||
      this.#closing.signal.aborted ||
      this.#waiting.values().some((isWaiting) => isWaiting());
    while (!isWanted()) {
      this.#demand = Promise.withResolvers();
      await this.#demand.promise;
    }
  }

  #loadLastValue(): Promise<void> {
    const { store, service } = this.#options;
    this.#lastValue ??= findLastValue(store)
      .then((last) => last && service.insertRecords([last]))
      .catch((error: unknown) => {
        this.#lastValue = undefined;
        throw error;
      });
    return this.#lastValue;
  }

  #canAnswer(method: string, args: readonly unknown[]): boolean {
    if (this.#isComplete || UNGATED.has(method)) return true;
    const oldest = this.#oldest;
    if (oldest === undefined) return false;
    // The id of a note may be in any block. `known` must not hold up a new controller, and a run that it misses
    // still has its idempotency record.
    const isLoaded = (id: InvocationId): boolean =>
      isNoteId(id) ? method === 'known' : id > oldest.lastRun;
    return (
      runsRead(method, args)?.every(isLoaded) ?? (firstBlockRead(method, args) ?? 0) >= oldest.id
    );
  }

  async #rebuild(newest: HistoryRecord | undefined): Promise<void> {
    await this.#load('pin', undefined);
    if (newest !== undefined) await this.#load('block', newest);
    await this.#load('value', undefined);
    await this.#options.service.endRebuild();
    this.#isComplete = true;
    this.#wake();
  }

  /** Rejects only when the mirror closes. */
  async #load(kind: HistoryRecord['kind'], first: HistoryRecord | undefined): Promise<void> {
    const { store, service, onFault } = this.#options;
    const { signal } = this.#closing;
    for (let after = first, loaded = 0; ;) {
      if (loaded >= FIRST_RECORDS) await this.#untilWanted();
      signal.throwIfAborted();
      try {
        const limit = loaded < FIRST_RECORDS ? FIRST_RECORDS - loaded : undefined;
        const page = await scanRecords(store, kind, after, limit);
        if (page.length === 0) {
          this.#noteLoaded(after);
          return;
        }
        loaded += page.length;
        await service.insertRecords(page);
        signal.throwIfAborted();
        after = page.at(-1);
        if (this.#fault !== undefined) onFault(undefined);
        this.#fault = undefined;
        this.#noteLoaded(page.at(-1));
      } catch (error) {
        signal.throwIfAborted();
        onFault(error);
        this.#fail(error instanceof Error ? error.message : String(error));
        await sleep(RETRY_MS, undefined, { signal });
      }
    }
  }

  #noteLoaded(record: HistoryRecord | undefined): void {
    if (record?.kind !== 'block') return;
    this.#oldest = { id: record.id, lastRun: record.lastRun };
    this.#wake();
  }

  async #saveChanges(): Promise<void> {
    const { store, service } = this.#options;
    for (let isLeft = true; isLeft;) {
      const { saved, removed, hasMore } = await service.takeChanges();
      if (saved.length + removed.length === 0) return;
      await store
        .save(saved.map(entryOfRecord), removed.map(keyOfRecord))
        .catch(async (error: unknown) => {
          await service.markChanged([...removed, ...saved.map(({ kind, id }) => ({ kind, id }))]);
          throw error;
        });
      isLeft = hasMore;
    }
  }

  #fail(why: string): void {
    const detail = `The history cannot be loaded from the database: ${why}.`;
    this.#fault = new StoreRefusal({ type: 'unavailable', detail });
    this.#wake();
  }

  #wake(): void {
    this.#progress.resolve();
    this.#progress = Promise.withResolvers<void>();
  }
}
