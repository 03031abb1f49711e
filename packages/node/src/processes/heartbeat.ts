/**
 * Detects dead workers, and collects workers' statistics once a second or on demand.
 *
 * Liveness comes from a worker's watchdog thread, which user code, large messages and garbage
 * collection cannot block. The main thread is declared dead only after a minute without a frame and
 * without a computing call.
 */
import type { WorkerId } from '@stormglass/core';
import type { LinkFrameOf } from '@stormglass/runtime';
import { UTILISATION_PERIOD_MS } from '@stormglass/runtime';
import { nodeTimers } from '../node-timers.ts';
import type { Connection, SupervisedWorker } from './supervised-worker.ts';

const INTERVAL_MS = UTILISATION_PERIOD_MS;
const SILENCE_MS_DEFAULT = 15_000;
/** No message takes this long to handle, so a main thread that is silent for longer is stuck. */
const THREAD_SILENCE_MS = 60_000;
/**
 * How long `refresh` waits for statistics. An idle worker replies within a millisecond, and a busy one
 * must not delay the request for the cluster's status.
 */
const REFRESH_TIMEOUT_MS = 25;
/** The ping number used when no caller waits for the pong. */
const UNAWAITED = 0;

export interface HeartbeatOptions {
  readonly workers: ReadonlyMap<WorkerId, SupervisedWorker>;
  /** In milliseconds; default {@link SILENCE_MS_DEFAULT}. */
  readonly silenceMs: number | undefined;
  /** Called for a worker that has exceeded a time-out at two checks in a row. */
  readonly onSilent: (worker: SupervisedWorker) => void;
}

export class Heartbeat {
  readonly #options: HeartbeatOptions;
  readonly #timer: NodeJS.Timeout;
  readonly #answers = new Map<number, () => void>();
  #lastPing = UNAWAITED;

  constructor(options: HeartbeatOptions) {
    this.#options = options;
    this.#timer = setInterval(() => this.#beat(), INTERVAL_MS);
  }

  /** Requests the first statistics of a new worker. */
  begin({ socket }: Connection): void {
    socket.send({ type: 'ping', number: UNAWAITED });
  }

  /** Something came over this connection. */
  noteHeard(connection: Connection): void {
    connection.heardAtMs = performance.now();
  }

  notePong(worker: SupervisedWorker, { number, stats }: LinkFrameOf<'pong'>): void {
    worker.stats = stats;
    this.#answers.get(number)?.();
  }

  /** Resolves when all workers have replied, or at the time-out; busy workers keep their old statistics. */
  async refresh(): Promise<void> {
    const asked = [...this.#options.workers.values()].flatMap(({ connection }) =>
      connection === undefined ? [] : [this.#ask(connection)],
    );
    const timeout = Promise.withResolvers<undefined>();
    const cancel = nodeTimers.after(REFRESH_TIMEOUT_MS, () => timeout.resolve(undefined));
    await Promise.race([Promise.all(asked.map(({ answered }) => answered)), timeout.promise]);
    cancel();
    for (const { number } of asked) this.#answers.delete(number);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #ask({ socket }: Connection): { readonly number: number; readonly answered: Promise<undefined> } {
    this.#lastPing += 1;
    const number = this.#lastPing;
    socket.send({ type: 'ping', number });
    const answer = Promise.withResolvers<undefined>();
    this.#answers.set(number, () => answer.resolve(undefined));
    return { number, answered: answer.promise };
  }

  #beat(): void {
    const { workers, silenceMs = SILENCE_MS_DEFAULT, onSilent } = this.#options;
    const nowMs = performance.now();
    for (const worker of workers.values()) {
      const { connection, process } = worker;
      if (connection === undefined || process === undefined) continue;
      if (connection.computing !== undefined) connection.heardAtMs = nowMs;
      const isSilent =
        nowMs - process.heardAtMs > silenceMs || nowMs - connection.heardAtMs > THREAD_SILENCE_MS;
      // Require two checks in a row: if the server itself was stalled, it reads the workers' pending
      // reports in between.
      if (isSilent && connection.isSuspect) onSilent(worker);
      connection.isSuspect = isSilent;
      connection.socket.send({ type: 'ping', number: UNAWAITED });
    }
  }
}
