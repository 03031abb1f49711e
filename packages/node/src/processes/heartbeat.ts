/**
 * Detects dead workers, and collects workers' statistics once a second or on demand.
 *
 * Liveness comes from a worker's watchdog thread, which user code, large messages and garbage
 * collection cannot block. The main thread is declared dead only after a minute without a frame and
 * without a computing call.
 */
import type { WorkerId } from '@stormglass/core';
import {
  type LinkFrameOf,
  type ServerClock,
  type Timekeeper,
  UTILISATION_PERIOD_MS,
} from '@stormglass/runtime';
import { nodeTimers } from '../system-ports.ts';
import type { Connection, SupervisedWorker } from './supervised-worker.ts';

const INTERVAL_MS = UTILISATION_PERIOD_MS;
const HEARTBEAT_TIMEOUT_MS = 15_000;
/** No message takes this long to handle, so a main thread that is silent for longer is stuck. */
const MAIN_THREAD_TIMEOUT_MS = 60_000;
/**
 * How long `refresh` waits for statistics. An idle worker replies within a millisecond, and a busy one
 * must not delay the request for the cluster's status.
 */
const REFRESH_TIMEOUT_MS = 25;
/** The ping number used when no caller waits for the pong. */
export const UNAWAITED = 0;

export interface HeartbeatOptions {
  readonly workers: ReadonlyMap<WorkerId, SupervisedWorker>;
  /** How long a watchdog may be silent. Default {@link HEARTBEAT_TIMEOUT_MS}. */
  readonly heartbeatTimeoutMs: number | undefined;
  /** Pings pass its corrections on, ahead of the server's later messages. */
  readonly timekeeper?: Timekeeper | undefined;
  /** Pings pass its jumps on, ahead of the server's later messages. */
  readonly serverClock?: ServerClock | undefined;
  /** Pings pass its result on. */
  readonly clusterProtocol?: (() => number) | undefined;
  /** Called for a worker that has exceeded a timeout at two checks in a row. */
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
    const setClocks = (): void => {
      for (const { connection } of options.workers.values())
        if (connection) this.pingNow(connection);
    };
    if (options.serverClock === undefined) options.timekeeper?.onCorrected(setClocks);
    else options.serverClock.onJump(setClocks);
  }

  /** Sets a worker's clock and requests its statistics, without waiting for the next beat. */
  pingNow({ socket }: Connection): void {
    socket.send({
      type: 'ping',
      number: UNAWAITED,
      clockSetting: this.#options.timekeeper?.setting,
    });
  }

  notePong(worker: SupervisedWorker, { number, stats }: LinkFrameOf<'pong'>): void {
    worker.stats = stats;
    this.#answers.get(number)?.();
  }

  /** Resolves when all workers have replied, or at the timeout; busy workers keep their old statistics. */
  async refresh(): Promise<void> {
    const pings = [...this.#options.workers.values()].flatMap(({ connection }) =>
      connection === undefined ? [] : [this.#ping(connection)],
    );
    const timeout = Promise.withResolvers<undefined>();
    const cancel = nodeTimers.after(REFRESH_TIMEOUT_MS, () => timeout.resolve(undefined));
    await Promise.race([Promise.all(pings.map(({ answered }) => answered)), timeout.promise]);
    cancel();
    for (const { number } of pings) this.#answers.delete(number);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #ping({ socket }: Connection): {
    readonly number: number;
    readonly answered: Promise<undefined>;
  } {
    this.#lastPing += 1;
    const number = this.#lastPing;
    socket.send({ type: 'ping', number });
    const answer = Promise.withResolvers<undefined>();
    this.#answers.set(number, () => answer.resolve(undefined));
    return { number, answered: answer.promise };
  }

  #beat(): void {
    const { workers, heartbeatTimeoutMs = HEARTBEAT_TIMEOUT_MS, onSilent } = this.#options;
    const nowMs = performance.now();
    // Only a reading notices a jump, and a call that is in progress may cause none.
    this.#options.serverClock?.wallMs();
    const clockSetting = this.#options.timekeeper?.setting;
    const clusterProtocol = this.#options.clusterProtocol?.();
    for (const worker of workers.values()) {
      const { connection, process } = worker;
      if (connection === undefined || process === undefined) continue;
      if (connection.computing !== undefined) connection.attachment.lastFrameAtMs = nowMs;
      const isSilent =
        nowMs - process.lastReportAtMs > heartbeatTimeoutMs ||
        nowMs - connection.attachment.lastFrameAtMs > MAIN_THREAD_TIMEOUT_MS;
      // Require two checks in a row: if the server itself was stalled, it reads the workers' pending
      // reports in between.
      if (isSilent && connection.isSuspect) onSilent(worker);
      connection.isSuspect = isSilent;
      connection.socket.send({ type: 'ping', number: UNAWAITED, clockSetting, clusterProtocol });
    }
  }
}
