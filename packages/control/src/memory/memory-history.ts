/**
 * The history of runs in the simulator and in a server in memory. Like the real one, it shows a run
 * immediately, and saves it in the controller's store a moment later. It keeps no events, and its lists
 * filter only by status.
 */
import { type InvocationId, oneAtATime } from '@stormglass/core';
import { type Codec, ignoreRefusal, type Store, type Timers } from '@stormglass/runtime';
import type { RunFilter } from '../ports/run-filter.ts';
import type { HistoryPort, RunQueries } from '../ports/run-history.ts';
import type { ClosedRuns } from '../protocol/closed-batches.ts';
import { parseRuns, RECORD_SEPARATOR, type RunRecord, runText } from '../protocol/run-record.ts';

/** Each ended run has one record, whose key is this prefix followed by the run's id. */
export const HISTORY_PREFIX = 'history/';

const BLOCK_DELAY_MS = 100;
const NO_BOUNDS = {
  ...{ minId: '', maxId: '~', minOrdinal: 0 },
  ...{ minStartedMs: 0, maxStartedMs: 0, maxDurationUs: 0 },
};

export interface MemoryHistoryOptions {
  readonly store: Store;
  readonly timers: Timers;
  readonly codec: Codec<string>;
  /** Called when these runs have been saved to the store. */
  readonly onRecorded: (ids: readonly InvocationId[]) => void;
}

const notKept = (): never => {
  throw new Error('The history in memory cannot answer this query');
};

export class MemoryHistory implements HistoryPort {
  isRecording = false;
  isFailing = false;
  lastOrdinal = 0;
  /** How many records were added individually. */
  runsHandled = 0;
  /** The maximum number of saved runs to show. Older runs are forgotten, as in a full history. */
  runsMax = Infinity;
  /** How many of the oldest runs had been forgotten at {@link recallAll}. */
  #recalled = 0;
  readonly #options: MemoryHistoryOptions;
  readonly #runs = new Map<InvocationId, RunRecord>();
  /** For each saved run, how many runs were saved before it. */
  readonly #saved = new Map<InvocationId, number>();
  readonly #block: RunRecord[] = [];
  readonly #inTurn = oneAtATime();

  constructor(options: MemoryHistoryOptions) {
    this.#options = options;
  }

  get isFull(): boolean {
    return this.#saved.size > this.runsMax;
  }

  hasForgotten(id: InvocationId): boolean {
    return (this.#saved.get(id) ?? Infinity) < this.#saved.size - this.runsMax;
  }

  /** Shows all runs again, for checks that read them at the end. */
  recallAll(): void {
    if (this.runsMax !== Infinity) this.#recalled = this.#saved.size - this.runsMax;
    this.runsMax = Infinity;
  }

  /** Like `hasForgotten`, but also true if the run has since been recalled. */
  hadForgotten(id: InvocationId): boolean {
    return this.hasForgotten(id) || (this.#saved.get(id) ?? Infinity) < this.#recalled;
  }

  async open(): Promise<void> {
    const { store, codec } = this.#options;
    const stored = await store.scan({ prefix: HISTORY_PREFIX, limit: Number.MAX_SAFE_INTEGER });
    for (const run of stored.flatMap(({ bytes }) => parseRuns(codec.decode(bytes)))) {
      this.#runs.set(run.id, run);
      this.#noteSaved(run);
      this.addOrdinal(run.ordinal);
    }
    this.isRecording = true;
  }

  async close(): Promise<void> {
    await this.#write();
    this.isRecording = false;
  }

  readonly addStart = (_id: InvocationId, ordinal: number): number => {
    this.addOrdinal(ordinal);
    return 1;
  };

  readonly addEarlierStart = (): void => undefined;

  readonly addOrdinal = (ordinal: number): void => {
    this.lastOrdinal = Math.max(this.lastOrdinal, ordinal);
  };

  readonly addRun = (run: RunRecord): void => {
    this.runsHandled += 1;
    this.#keep(run);
  };

  readonly #keep = (run: RunRecord): void => {
    this.#runs.set(run.id, run);
    if (this.#block.push(run) === 1)
      this.#options.timers.after(BLOCK_DELAY_MS, () => void this.#write());
  };

  /** The text stays uncompressed, and has no index. */
  readonly closeRuns = (runs: readonly RunRecord[]): ClosedRuns => {
    const text = runs.map(runText).join(RECORD_SEPARATOR);
    return {
      ...{ bytes: new TextEncoder().encode(text), count: runs.length, length: text.length },
      ...{ terms: [], periods: [], programs: [], bounds: NO_BOUNDS },
      lastOrdinal: Math.max(...runs.map(({ ordinal }) => ordinal)),
    };
  };

  readonly addClosedRuns = ({ bytes, lastOrdinal }: ClosedRuns): void => {
    this.addOrdinal(lastOrdinal);
    for (const run of parseRuns(new TextDecoder().decode(bytes))) this.#keep(run);
  };

  readonly addLost = (): void => undefined;
  readonly addRequest = (): void => undefined;
  readonly addResponse = (): void => undefined;
  readonly trace = async (): Promise<undefined> => undefined;
  readonly find = async (id: InvocationId): Promise<RunRecord | undefined> =>
    this.hasForgotten(id) ? undefined : this.#runs.get(id);

  readonly matcherOf =
    ({ status, name }: RunFilter) =>
    (run: RunRecord): boolean =>
      (status?.includes(run.status) ?? true) && (name === undefined || run.name === name);

  readonly reader = (): RunQueries | undefined => (this.isRecording ? this.#queries : undefined);

  readonly #queries: RunQueries = {
    known: async (ids) => ids.filter((id) => this.#runs.has(id) && !this.hasForgotten(id)),
    list: async (filter) => ({
      runs: [...this.#runs.values()]
        .filter(this.matcherOf(filter))
        .filter(({ id }) => !this.hasForgotten(id)),
      reached: 0,
    }),
    count: notKept,
    failures: notKept,
    latest: notKept,
    programs: notKept,
    marks: notKept,
    summaries: notKept,
    pin: notKept,
  };

  #noteSaved({ id }: RunRecord): void {
    if (!this.#saved.has(id)) this.#saved.set(id, this.#saved.size);
  }

  #write(): Promise<void> {
    const { store, codec, onRecorded } = this.#options;
    const runs = this.#block.splice(0);
    const entries = runs.map((run) => ({
      key: HISTORY_PREFIX + run.id,
      bytes: codec.encode(runText(run)),
    }));
    return this.#inTurn(async () => {
      if (runs.length === 0) return;
      const isSaved = await store.save(entries).then(() => true, ignoreRefusal);
      this.isFailing = isSaved !== true;
      if (isSaved !== true) return;
      for (const run of runs) this.#noteSaved(run);
      onRecorded(runs.map(({ id }) => id));
    });
  }
}
