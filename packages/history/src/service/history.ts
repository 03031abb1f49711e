/**
 * The server's side of the history: collects runs and events in a block, and hands the block to the
 * history's thread a moment later. A query sees everything that was added before it.
 */
import { mkdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { MessagePort } from 'node:worker_threads';
import type { HistoryStatus, LogEntry, Readings } from '@stormglass/contract';
import {
  type ClosedGroup,
  type ClosedRuns,
  type HistoryPort,
  periodOfInvocation,
  type RunRecord,
} from '@stormglass/control';
import { type Capsule, type InvocationId, type Key, maskCredentials } from '@stormglass/core';
import { type Store, StoreRefusal } from '@stormglass/runtime';
import { createBirpc, type BirpcReturn } from 'birpc';
import { BlockSender } from './block-sender.ts';
import { type Block, OpenBlock } from '../store/block.ts';
import { closeRuns } from '../store/closed-parts.ts';
import { NO_KEY } from '../store/past-values.ts';
import { HistoryHealth } from './history-health.ts';
import { HistoryMirror } from './history-mirror.ts';
import type { HistoryService, HistorySettings } from './history-service.ts';
import { HistoryThread } from './history-thread.ts';
import { PastValueBatch } from './past-value-batch.ts';
import { recordMatcher } from '../search/run-filter.ts';
import { decodeInPieces } from '../traces/text-pieces.ts';

/** How long a block stays open, and so how much `kill -9` can lose. Longer under load, to batch more. */
const QUIET_DELAY_MS = 7;
const BUSY_DELAY_MS = 100;
/** A block with more runs than this means load, and the next one waits `BUSY_DELAY_MS`. */
const QUIET_RUNS_MAX = 4;
/** A block with this many characters is closed early. */
const BLOCK_LENGTH_MAX = 512 * 1024;
/** Characters waiting for the disk. Further blocks are dropped, because answers must not wait. */
const BACKLOG_LENGTH_MAX = 256 * 1024 * 1024;

/** The periods of about an hour, which is longer than any synchronous run. */
const PERIODS_MAX = 100_000;

export interface HistoryDependencies {
  /** The origin of the events' `at`, in milliseconds since 1970. */
  readonly epochMs: number;
  /** Without an engine: by how much the machine's clock has run ahead of the events' `at`. */
  readonly driftMs?: (() => number) | undefined;
  readonly onRecorded: (ids: readonly InvocationId[]) => void;
  /** Receives a fault and its remedy, or `undefined` when the fault has ended. */
  readonly onCondition: (detail: string | undefined) => void;
  /** A thread shared with other histories. By default the history has its own. */
  readonly thread?: HistoryThread | undefined;
  /** With an engine: the store that keeps the history, and the engine's clock. */
  readonly engine?: { readonly store: Store; readonly nowMs: () => number } | undefined;
}

const REOPEN_MS = 5_000;
const REOPEN_AFTER_CRASH_MS = 1_000;

interface OpenFile {
  readonly port: MessagePort;
  readonly service: BirpcReturn<HistoryService>;
  readonly blocks: BlockSender;
  readonly mirror: HistoryMirror | undefined;
  readonly path: string;
}

const removeFile = (path: string): Promise<unknown> =>
  Promise.all([path, `${path}-wal`].map((file) => rm(file, { force: true })));

export class RunHistory implements HistoryPort {
  readonly #deps: HistoryDependencies;
  readonly #thread: HistoryThread;
  /** `undefined` where nothing is recorded. */
  #file: OpenFile | undefined;
  #bytesMax = 0;
  #block = new OpenBlock(1);
  /** For each period of synchronous runs, the block that was open when it was first heard of. */
  readonly #firstBlocks = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;
  #urgent: NodeJS.Immediate | undefined;
  /** Each block costs an engine a statement, so it gets few. */
  readonly #quietDelayMs: number;
  #delayMs: number;
  /** Tells this start's blocks from others; see {@link #clocks}. */
  #startMs: number | undefined;
  #lastOrdinal = 0;
  #backlogLength = 0;
  #lost = 0;
  #isFailing = false;
  #health: HistoryHealth | undefined;
  #reopen: NodeJS.Timeout | undefined;
  #reopened: Promise<void> | undefined;
  #isClosed = false;
  readonly #pastValues = new PastValueBatch((values) => {
    // The blocks with the same merges report a failing disk, and its recovery.
    this.#file?.service.addPastValues(values).catch(() => undefined);
  });

  constructor(deps: HistoryDependencies) {
    this.#deps = deps;
    this.#thread = deps.thread ?? new HistoryThread();
    this.#quietDelayMs = deps.engine === undefined ? QUIET_DELAY_MS : BUSY_DELAY_MS;
    this.#delayMs = this.#quietDelayMs;
  }

  /** Starts the thread ahead of {@link open}. */
  prepare(): void {
    this.#thread.prepare();
  }

  /** Where the file cannot be opened, the failure is reported and the server runs without a history. */
  async open(settings: HistorySettings): Promise<void> {
    // Whatever is there is from another cluster or an earlier term, and so are the folders of spaces in it.
    if (this.#deps.engine !== undefined && this.#health === undefined)
      await rm(dirname(settings.path), { recursive: true, force: true }).catch(() => undefined);
    const health = (this.#health ??= new HistoryHealth(settings.path, this.#deps.onCondition));
    try {
      await this.#connect(settings, health);
      health.onOpened();
    } catch (error) {
      health.onError(error);
      if (health.failureOf(error)?.type !== 'storage-full') return;
      this.#reopenLater(settings, REOPEN_MS);
    }
  }

  #reopenLater(settings: HistorySettings, delayMs: number): void {
    clearTimeout(this.#reopen);
    if (this.#isClosed) return;
    this.#reopen = setTimeout(() => {
      this.#reopened = this.open(settings);
    }, delayMs);
  }

  /** The largest ordinal so far, earlier starts of the server included. */
  get lastOrdinal(): number {
    return this.#lastOrdinal;
  }

  async #connect(settings: HistorySettings, health: HistoryHealth): Promise<void> {
    await mkdir(dirname(settings.path), { recursive: true });
    const { engine } = this.#deps;
    if (engine !== undefined) await removeFile(settings.path);
    const isMirrored = engine !== undefined;
    const port = this.#thread.connect({ ...settings, isMirrored }, (error) => {
      this.#file = undefined;
      health.onError(error);
      service.$close(new Error(error instanceof Error ? error.message : String(error)));
      void mirror?.close();
      // In a shared thread, the cause is most likely another history.
      if (this.#deps.thread !== undefined) this.#reopenLater(settings, REOPEN_AFTER_CRASH_MS);
    });
    const service: BirpcReturn<HistoryService> = createBirpc<HistoryService>(
      {},
      {
        post: (message) => port.postMessage(message),
        on: (receive) => port.on('message', receive),
        timeout: -1,
        onRequest: (request, send) => {
          const call = () => blocks.inOrder(request.m, () => send(request));
          return (mirror?.call(request.m, request.a, call) ?? call()).catch((error: unknown) => {
            const failure = health.failureOf(error);
            throw failure === undefined ? error : new StoreRefusal(failure);
          });
        },
      },
    );
    const blocks = new BlockSender(service);
    const onFault = (error: unknown): void =>
      error === undefined ? health.onWritten() : health.onError(error);
    const mirror = engine && new HistoryMirror({ store: engine.store, service, onFault });
    const findNewest = async () => {
      // The first call fails with the reason if the file cannot be opened.
      const found = await service.newest();
      return mirror === undefined ? found : mirror.open().then(() => service.newest());
    };
    const newest = await findNewest().catch(async (error: unknown) => {
      await this.#thread.disconnect(port);
      throw error;
    });
    this.#lost += this.#block.runs;
    this.#firstBlocks.clear();
    this.#block = new OpenBlock(newest.block + 1);
    this.#lastOrdinal = Math.max(this.#lastOrdinal, newest.ordinal);
    this.#bytesMax = settings.bytesMax;
    this.#startMs ??= Math.max(this.#deps.epochMs, newest.epochMs + 1);
    this.#file = { port, service, blocks, mirror, path: settings.path };
    service.prepare().catch((error: unknown) => {
      if (!this.#isClosed) health.onError(error);
    });
  }

  readonly addStart = (id: InvocationId, ordinal: number): number => {
    this.addOrdinal(ordinal);
    if (this.#file === undefined) return this.#block.id;
    const period = periodOfInvocation(id);
    const firstBlock = period === undefined ? this.#block.id : this.#firstBlockOf(period);
    if (firstBlock === this.#block.id) this.#block.addStart(id);
    return firstBlock;
  };

  readonly #firstBlockOf = (period: string): number => {
    const known = this.#firstBlocks.get(period);
    if (known !== undefined) return known;
    if (this.#firstBlocks.size >= PERIODS_MAX)
      for (const oldest of this.#firstBlocks.keys().take(PERIODS_MAX / 10))
        this.#firstBlocks.delete(oldest);
    this.#firstBlocks.set(period, this.#block.id);
    return this.#block.id;
  };

  /** Notes the block in which an earlier controller has seen a synchronous run of a cluster begin. */
  readonly addEarlierStart = (id: InvocationId, firstBlock: number): void => {
    const period = periodOfInvocation(id);
    if (period !== undefined)
      this.#firstBlocks.set(period, Math.min(firstBlock, this.#firstBlockOf(period)));
  };

  /** Call before a run with this ordinal is added, if its start was noted without one. */
  addOrdinal(ordinal: number): void {
    this.#lastOrdinal = Math.max(this.#lastOrdinal, ordinal);
  }

  /** Counts runs whose records another machine has dropped. */
  addLost(runs: number): void {
    this.#lost += runs;
  }

  addEvent(seq: number, entry: LogEntry): void {
    if (this.#file === undefined) return;
    this.#block.addEvent(seq, entry);
    this.#writeSoon();
  }

  /** @param seq that of the group's last event */
  addClosedEvents(seq: number, group: ClosedGroup): void {
    if (this.#file === undefined) return;
    for (const { closed } of group.batches)
      for (const period of closed.periods) this.#firstBlockOf(period);
    this.#block.addClosedEvents(seq, group);
    this.#writeSoon();
  }

  readonly closeRuns = closeRuns;

  addClosedRuns(closed: ClosedRuns): void {
    this.addOrdinal(closed.lastOrdinal);
    this.#block.addClosedRuns(closed, this.#firstBlockOf);
    this.#writeSoon();
  }

  readonly addReplaced = (key: Key, before: Capsule): void => {
    if (this.#file !== undefined && !this.#isFailing) this.#pastValues.add(key, before);
  };

  /** The JSON text of a replaced state of the key, if it was kept. */
  async pastValue(key: Key, etag: string): Promise<string | undefined> {
    this.#pastValues.flush();
    return this.#file?.service.pastValue(key, etag);
  }

  /** Keeps what a request of the run got, among the past values. */
  addResponse(id: InvocationId, request: number, text: string): void {
    if (this.#file !== undefined && !this.#isFailing)
      this.#pastValues.addResponse({ key: NO_KEY, etag: `${id} ${request}`, text });
  }

  /** Keeps a request of the run beside its response. The run's id comes first, for forgetting. */
  addRequest(id: InvocationId, name: string, text: string): void {
    if (this.#file !== undefined && !this.#isFailing)
      this.#pastValues.addResponse({ key: NO_KEY, etag: `${id} sent ${name}`, text });
  }

  /** The JSON text of a `RecordedRequest`, if it was kept. */
  request(id: InvocationId, name: string): Promise<string | undefined> {
    return this.#shownValue(`${id} sent ${name}`);
  }

  /** The JSON text of a `RecordedResponse`, if it was kept. */
  response(id: InvocationId, request: string): Promise<string | undefined> {
    return this.#shownValue(`${id} ${Number(request)}`);
  }

  /** A stored record may have credentials as they came. */
  async #shownValue(name: string): Promise<string | undefined> {
    const text = await this.pastValue(NO_KEY, name);
    return text && maskCredentials(text);
  }

  /** Copies all that was added before this call, and nothing later; `undefined` if nothing is recorded. */
  copyTo(path: string): Promise<void> | undefined {
    this.#pastValues.flush();
    this.#write();
    return this.#file?.service.copyTo(path);
  }

  /** The clock by which blocks are closed, in milliseconds since 1970. */
  readonly nowMs = (): number => Math.floor(this.#deps.engine?.nowMs() ?? Date.now());

  get isRecording(): boolean {
    return this.#file !== undefined;
  }

  /** The last block could not be written. */
  get isFailing(): boolean {
    return this.#isFailing;
  }

  addRun(run: RunRecord): void {
    this.#block.addRun(run);
    this.#writeSoon();
  }

  /** Flushes the open block and returns the thread's queries; `undefined` if nothing is recorded. */
  reader():
    | Pick<
        BirpcReturn<HistoryService>,
        | 'cachedStates'
        | 'cancelReach'
        | 'count'
        | 'mergesAround'
        | 'reach'
        | 'writers'
        | 'failures'
        | 'find'
        | 'keyVersions'
        | 'versionCounts'
        | 'known'
        | 'latest'
        | 'list'
        | 'marks'
        | 'newestWrites'
        | 'pin'
        | 'programs'
        | 'runCounts'
        | 'status'
        | 'summaries'
        | 'trace'
        | 'tracedKeys'
        | 'traffic'
        | 'trafficOverview'
      >
    | undefined {
    this.#write();
    return this.#file?.service;
  }

  /** Like {@link reader}, for forgetting. The thread also has all replaced values and responses then. */
  eraser(): Pick<BirpcReturn<HistoryService>, 'erase' | 'expire' | 'survey'> | undefined {
    this.#pastValues.flush();
    this.#write();
    return this.#file?.service;
  }

  readonly matcherOf = recordMatcher;

  async find(id: InvocationId): Promise<RunRecord | undefined> {
    const run = await this.reader()?.find(id);
    return run && { ...run, output: await decodeInPieces(run.output) };
  }

  readonly trace: HistoryPort['trace'] = async (run, withKeys) => {
    const trace = await this.reader()?.trace(run, withKeys);
    return trace && { ...trace, events: await decodeInPieces(trace.events) };
  };

  async status(): Promise<HistoryStatus> {
    const recorded = await this.reader()?.status();
    return recorded === undefined
      ? { runs: 0, bytes: 0, forgotten: 0, bytesMax: 0, lost: this.#lost }
      : { ...recorded, bytesMax: this.#bytesMax, lost: this.#lost };
  }

  async readings(): Promise<Readings> {
    if (this.#file === undefined) return {};
    const backlog = { used: this.#backlogLength, limit: BACKLOG_LENGTH_MAX };
    // A history that cannot be read has a condition of its own.
    const found = await this.#file.service.usage().catch(() => undefined);
    if (found === undefined) return {};
    const { oldestMs, ...usage } = found;
    const keepsMs = oldestMs === 0 ? 0 : Math.max(0, this.nowMs() - oldestMs);
    return { budgets: { history: { ...usage, keepsMs }, 'history-backlog': backlog } };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#reopen);
    await this.#reopened;
    this.#health?.close();
    this.#pastValues.flush();
    this.#write();
    const file = this.#file;
    this.#file = undefined;
    if (file === undefined) return;
    await file.mirror?.close();
    await file.service.close();
    await this.#thread.disconnect(file.port);
    // A machine that has left must not keep runs that the cluster deletes later.
    if (file.mirror !== undefined) await removeFile(file.path).catch(() => undefined);
  }

  #writeSoon(): void {
    if (this.#block.length < BLOCK_LENGTH_MAX) {
      this.#timer ??= setTimeout(this.#write, this.#delayMs);
      return;
    }
    // Deferred, so that the answer to a large run is sent first.
    this.#urgent ??= setImmediate(this.#write);
  }

  readonly #write = (): void => {
    clearTimeout(this.#timer);
    clearImmediate(this.#urgent);
    this.#timer = undefined;
    this.#urgent = undefined;
    const block = this.#block;
    if (block.length === 0 || this.#file === undefined) return;
    this.#block = new OpenBlock(block.id + 1);
    const { ended, runs, length } = block;
    this.#delayMs = runs > QUIET_RUNS_MAX ? BUSY_DELAY_MS : this.#quietDelayMs;
    if (this.#backlogLength > BACKLOG_LENGTH_MAX) {
      this.#onLost(runs, new Error('The disk cannot keep up with the runs'));
      return;
    }
    this.#backlogLength += length;
    void this.#file.blocks
      .append(block.close({ ...this.#clocks(), lastOrdinal: this.#lastOrdinal }))
      .then(
        () => this.#onRecorded(ended),
        (error: unknown) => this.#onLost(runs, error),
      )
      .finally(() => {
        this.#backlogLength -= length;
        block.release();
      });
  };

  /**
   * A block's epoch also names the log in which its `seq` count. The controllers of one generation have one
   * epoch and a log each, so each takes a later epoch than the one before, and the drift makes up for that.
   */
  #clocks(): Pick<Block, 'epochMs' | 'driftMs' | 'closedMs'> {
    const { epochMs, engine } = this.#deps;
    if (engine !== undefined) {
      const startMs = this.#startMs ?? epochMs;
      return { epochMs: startMs, driftMs: epochMs - startMs, closedMs: this.nowMs() };
    }
    return { epochMs, driftMs: this.#deps.driftMs?.() ?? 0, closedMs: this.nowMs() };
  }

  #onRecorded(ids: readonly InvocationId[]): void {
    if (this.#isFailing) this.#health?.onWritten();
    this.#isFailing = false;
    this.#deps.onRecorded(ids);
  }

  #onLost(runs: number, error: unknown): void {
    this.#lost += runs;
    if (!this.#isFailing) this.#health?.onError(error);
    this.#isFailing = true;
  }
}
