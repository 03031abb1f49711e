/**
 * The borrower's end of a lent worker: a process on another machine, whose link is a tunnel. Closing the
 * tunnel ends the process (`lending.ts`).
 */
import type { Duplex } from 'node:stream';
import type { LinkFrame, LinkFrameOf } from '@stormglass/runtime';
import { Link, type LinkListener } from '../links/link.ts';
import type { Log } from '../log.ts';
import type { ReadyProcess } from './process-pool.ts';
import type { WorkerExit } from './worker-exit.ts';
import type { ProcessHandle } from './worker-process.ts';

/** The lender may have to start a process first. */
const LOAN_TIMEOUT_MS = 30_000;

function processBehind(link: Link, lent: LinkFrameOf<'lent'>, whenClosed: Promise<string>) {
  let exit: WorkerExit | undefined;
  const unknown = { code: null, signal: null, exitReport: undefined };
  const process: ProcessHandle = {
    pid: lent.pid,
    exited: whenClosed.then((tunnelError) => exit ?? { ...unknown, tunnelError }),
    onThread: () => undefined,
    lastReportAtMs: performance.now(),
    kill: () => link.close('It was killed'),
    // The lender sets its priority and logs its output.
    prioritise: () => undefined,
    name: () => undefined,
  };
  const takeFrame = (frame: LinkFrame): boolean => {
    if (frame.type === 'exit') exit = { ...frame, exitReport: frame.exitReport };
    if (frame.type !== 'thread') return frame.type === 'exit';
    process.lastReportAtMs = performance.now();
    process.onThread(frame);
    return true;
  };
  const ready: ReadyProcess = {
    process,
    link,
    listenPath: '',
    isJailed: lent.isJailed,
    closed: whenClosed.then(() => undefined),
    onClosed: () => undefined,
    takeFrame,
  };
  void whenClosed.then((reason) => ready.onClosed(reason));
  link.receiveWith(takeFrame);
  return ready;
}

/** Resolves when the lender has a process ready, and rejects if it lends none. */
export function borrowProcess(tunnel: Duplex, log: Log): Promise<ReadyProcess> {
  const { promise, resolve, reject } = Promise.withResolvers<ReadyProcess>();
  const closed = Promise.withResolvers<string>();
  const timer = setTimeout(() => link.close('No process was available in time'), LOAN_TIMEOUT_MS);
  const listener: LinkListener = {
    received: (frame) => {
      clearTimeout(timer);
      if (frame.type === 'lent') resolve(processBehind(link, frame, closed.promise));
      else link.close(`Expected lent, not ${frame.type}`);
    },
    closed: (reason) => {
      clearTimeout(timer);
      closed.resolve(reason);
      reject(new Error(reason));
    },
    refused: (frame, cause) => log.error({ frame: frame.type, cause: String(cause) }, 'not sent'),
  };
  const link: Link = new Link(tunnel, listener, { side: 'server' });
  return promise;
}
