/**
 * Whether workers live, and their figures, once a second or when somebody wants to know.
 *
 * The sign of life comes from the watchdog of a worker, a thread that nothing can keep busy: neither
 * user code, nor a large message, nor the collection of garbage. The thread that does the work may
 * take long over it. It is given up only when it has said nothing for a minute in which no call ran.
 */
import type { WorkerId } from '@stormglass/core';
import type { LinkFrameOf } from '@stormglass/runtime';
import { UTILISATION_PERIOD_MS } from '@stormglass/runtime';
import { nodeTimers } from '../node-timers.ts';
import type { Connection, SupervisedWorker } from './supervised-worker.ts';

const INTERVAL_MS = UTILISATION_PERIOD_MS;
const SILENCE_MS_DEFAULT = 15_000;
/** No message takes this long; the thread waits for something that does not come. */
const THREAD_SILENCE_MS = 60_000;
/**
 * How long figures are waited for before older ones do. A worker that has nothing to do answers within a
 * millisecond; one that computes need not keep whoever looks at the cluster waiting.
 */
const REFRESH_TIMEOUT_MS = 25;
/** The number of pings whose answer nobody waits for. */
const UNAWAITED = 0;

export interface HeartbeatOptions {
  readonly workers: ReadonlyMap<WorkerId, SupervisedWorker>;
  /** In milliseconds; default {@link SILENCE_MS_DEFAULT}. */
  readonly silenceMs: number | undefined;
  /** The worker has been silent for too long. */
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

  /** Figures come soon after. */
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

  /**
   * Resolves when every worker has told its figures, or soon; those that are busy keep their old
   * ones.
   */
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
      // Twice in a row: after the server itself was away, what workers said meanwhile is read in
      // between.
      if (isSilent && connection.isSuspect) onSilent(worker);
      connection.isSuspect = isSilent;
      connection.socket.send({ type: 'ping', number: UNAWAITED });
    }
  }
}
