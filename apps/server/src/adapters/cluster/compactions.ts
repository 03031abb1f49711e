/**
 * When the cluster is compacted: on request, and by itself once tombstones outnumber the live keys. It runs
 * on the controller; the compaction itself is the runtime's (docs/internals/machines.md#compaction).
 */
import type { Compaction } from '@stormglass/contract';
import { repeat, sleep } from '@stormglass/control';
import { fail, type Failure, MAIN_SPACE, type Result } from '@stormglass/core';
import { COMPACTION_GRACE_MS } from '@stormglass/runtime';
import type { Logger } from 'pino';
import type { Cluster } from './cluster.ts';
import { askAllMachines, LONGEST_ATTEMPT, PREPARE_COMPACTION } from './machine-calls.ts';

const TOMBSTONES_MIN = 1_000_000;
const CHECK_MS = 10_000;
/** A compaction that is due waits this long for a moment without long calls. */
const POSTPONE_MS_MAX = 24 * 60 * 60 * 1_000;
/** The wait after an automatic compaction has failed, since each try may hold all calls. */
const RETRY_MS = 60 * 60 * 1_000;

interface CompactionsOptions {
  readonly cluster: Cluster;
  readonly logger: Logger;
  readonly nowMs: () => number;
  /** The keys with a value in the spaces other than `main`. */
  readonly keysOfSpaces: () => Promise<number>;
  /** Default one million. */
  readonly tombstonesMin?: number;
}

export class Compactions {
  readonly #options: CompactionsOptions;
  #inProgress: Promise<Result<Compaction>> | undefined;
  #dueSinceMs: number | undefined;
  #notBeforeMs = 0;
  #term: AbortSignal | undefined;

  constructor(options: CompactionsOptions) {
    this.#options = options;
  }

  /** Requests that overlap share one compaction. */
  compact(): Promise<Result<Compaction>> {
    this.#inProgress ??= this.#compact().finally(() => {
      this.#inProgress = undefined;
    });
    return this.#inProgress;
  }

  /** Calls {@link check} at intervals, until the term ends. */
  watch(term: AbortSignal): void {
    this.#term = term;
    const { timers, onBug } = this.#options.cluster.ports;
    const scope = { timers, signal: term };
    const check = (): Promise<void> => this.check().catch(onBug);
    void sleep(scope, CHECK_MS).then(() => repeat(scope, check, CHECK_MS));
  }

  /** Compacts if that is due, and the moment is good or has been awaited for a day. */
  async check(): Promise<void> {
    const { cluster, nowMs } = this.#options;
    if (nowMs() < this.#notBeforeMs || this.#refusal() !== undefined) return;
    if (!(await this.#isDue())) {
      this.#dueSinceMs = undefined;
      return;
    }
    this.#dueSinceMs ??= nowMs();
    const longest = [...(await askAllMachines(cluster, LONGEST_ATTEMPT, null)).values()];
    // A joining machine runs nothing, and may lack its links for long.
    const serving = cluster.machines.view().machines.filter(({ state }) => state !== 'joining');
    const isCalm =
      longest.length >= serving.length && longest.every((ms) => ms < COMPACTION_GRACE_MS);
    if (this.#isOver || (!isCalm && nowMs() - this.#dueSinceMs < POSTPONE_MS_MAX)) return;
    if (!(await this.compact()).ok) this.#notBeforeMs = nowMs() + RETRY_MS;
  }

  get #isOver(): boolean {
    return this.#term?.aborted === true;
  }

  async #isDue(): Promise<boolean> {
    const { cluster, keysOfSpaces, tombstonesMin = TOMBSTONES_MIN } = this.#options;
    const nodes = await cluster.client.usageByNode(MAIN_SPACE);
    const tombstones = nodes.reduce((sum, { totals }) => sum + totals.tombstones, 0);
    if (tombstones <= tombstonesMin) return false;
    return tombstones > nodes.reduce((sum, { keys }) => sum + keys, await keysOfSpaces());
  }

  /** Each storage node has to save the new generation, so a full disk would keep the pause from ending. */
  #refusal(): Failure | undefined {
    return this.#options.cluster.ownStore.reserve?.(0);
  }

  async #compact(): Promise<Result<Compaction>> {
    const { cluster, logger } = this.#options;
    const refusal = this.#refusal();
    if (refusal !== undefined) return fail(refusal);
    await askAllMachines(cluster, PREPARE_COMPACTION, null);
    if (this.#isOver) return fail({ type: 'unavailable', detail: 'The server is stopping.' });
    const result = await cluster.compactor.compact();
    if (result.ok) logger.info(result.value, 'the cluster was compacted');
    else logger.warn(result.failure.detail);
    return result;
  }
}
