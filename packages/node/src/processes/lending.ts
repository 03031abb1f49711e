/**
 * Lends processes to other machines, as their workers (docs/internals/scheduling.md#lent-workers). It passes
 * frames between a process and its tunnel, and ends each when the other ends.
 */
import type { Duplex } from 'node:stream';
import type { MachineId } from '@stormglass/core';
import { type LinkFrame, SCHEDULER, type Timekeeper } from '@stormglass/runtime';
import { Link, type LinkListener } from '../links/link.ts';
import { failureOfRefused } from '../links/refused-message.ts';
import { hasRoom } from '../links/server-hub.ts';
import type { Log } from '../log.ts';
import type { ReadyProcess } from './process-pool.ts';
import { priorityOf } from './supervised-worker.ts';
import { UNAWAITED } from './heartbeat.ts';

/** A borrower pings every second, so a tunnel that is silent for this long is broken. */
const SILENCE_MS = 60_000;
const FROM_WORKER: ReadonlySet<LinkFrame['type']> = new Set(['message', 'events', 'pong'] as const);

export interface LendingOptions {
  readonly takeProcess: () => Promise<ReadyProcess>;
  readonly timekeeper: Timekeeper;
  /** A lent worker takes its timestamps from this machine, and only its borrower knows when it commits. */
  readonly shareTime: () => void;
  /** With this many lent, only a machine that has none gets another. */
  readonly lentMax: number;
  readonly log: Log;
}

interface Loan {
  readonly borrower: MachineId;
  readonly ended: PromiseWithResolvers<void>;
  ready: ReadyProcess | undefined;
  /** A process takes no frame before the borrower's `welcome`. */
  isWelcomed: boolean;
}

export class Lending {
  readonly #options: LendingOptions;
  readonly #loans = new Map<Link, Loan>();
  #isStopping = false;

  constructor(options: LendingOptions) {
    this.#options = options;
    options.timekeeper.onCorrected(() => {
      for (const { ready, isWelcomed } of this.#loans.values())
        if (ready && isWelcomed) this.#toWorker({ type: 'ping', number: UNAWAITED }, ready);
    });
  }

  /** Takes a tunnel on which another machine asks for a worker. Closing it is the refusal. */
  accept(stream: Duplex, borrower: MachineId): void {
    const { takeProcess, lentMax } = this.#options;
    const hasOne = this.#loans.values().some((loan) => loan.borrower === borrower);
    if (this.#isStopping || (hasOne && this.#loans.size >= lentMax)) {
      stream.destroy();
      return;
    }
    const loan: Loan = {
      borrower,
      ended: Promise.withResolvers(),
      ready: undefined,
      isWelcomed: false,
    };
    const tunnel = this.#open(stream, loan);
    takeProcess().then(
      (ready) => (tunnel.isOpen ? this.#lend(ready, tunnel, loan) : ready.process.kill()),
      () => tunnel.close('No process has started'),
    );
  }

  /** Lends no more, and resolves when the borrowers have given back what they have. */
  async drain(): Promise<void> {
    this.#isStopping = true;
    await Promise.all(Array.from(this.#loans.values(), ({ ended }) => ended.promise));
  }

  /** Kills the lent processes. */
  close(): void {
    this.#isStopping = true;
    for (const tunnel of this.#loans.keys()) tunnel.close('The server is stopping');
  }

  #open(stream: Duplex, loan: Loan): Link {
    const { log } = this.#options;
    const silence = setTimeout(() => tunnel.close('The borrower is silent'), SILENCE_MS);
    const listener: LinkListener = {
      received: (frame) => {
        silence.refresh();
        loan.isWelcomed ||= frame.type === 'welcome';
        if (loan.ready !== undefined) this.#toWorker(frame, loan.ready);
      },
      closed: (reason) => {
        log.info({ borrower: loan.borrower, reason }, 'the loan of a worker ended');
        clearTimeout(silence);
        this.#loans.delete(tunnel);
        loan.ready?.process.kill();
        loan.ended.resolve();
      },
      refused: (frame, cause) => {
        log.error({ frame: frame.type, cause: String(cause) }, 'not sent');
        const failed = failureOfRefused(frame, cause);
        if (failed !== undefined) tunnel.sendMessage(SCHEDULER, failed);
      },
    };
    const tunnel: Link = new Link(stream, listener, { side: 'worker' });
    tunnel.onTransfer = () => silence.refresh();
    this.#loans.set(tunnel, loan);
    return tunnel;
  }

  #toWorker(frame: LinkFrame, { link, process }: ReadyProcess): void {
    if (frame.type === 'message' && !hasRoom(link, frame.message)) return;
    if (frame.type === 'welcome') process.name({ worker: frame.worker, lentTo: frame.machine });
    // The borrower's setting counts from its own monotonic clock, which the process cannot read.
    const hasTime = frame.type === 'welcome' || frame.type === 'ping';
    link.send(hasTime ? { ...frame, clockSetting: this.#options.timekeeper.setting } : frame);
  }

  #lend(ready: ReadyProcess, tunnel: Link, loan: Loan): void {
    const { process, link, isJailed } = ready;
    loan.ready = ready;
    tunnel.send({ type: 'lent', pid: process.pid, isJailed });
    link.receiveWith((frame) => {
      if (frame.type === 'message') this.#options.shareTime();
      if (FROM_WORKER.has(frame.type)) tunnel.send(frame);
      else link.close(`A worker must not send ${frame.type} here`);
    });
    process.onThread = (report) => {
      process.prioritise(priorityOf(report));
      tunnel.send(report);
    };
    void Promise.all([process.exited, ready.closed]).then(([{ code, signal, exitReport }]) => {
      tunnel.send({ type: 'exit', code, signal, exitReport });
      tunnel.end('The process has ended');
    });
  }
}
