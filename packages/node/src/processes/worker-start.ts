/**
 * The start parameters of a worker process: two socket paths as arguments and a token on standard
 * input. The worker's identity comes later, in the server's `welcome`.
 */
import { readFileSync } from 'node:fs';
import { assert } from '@stormglass/core';

export interface WorkerStart {
  readonly serverPath: string;
  /** The socket on which the process must listen for other workers. */
  readonly listenPath: string;
  /** Authenticates the process's `ready` frame. */
  readonly token: string;
}

/**
 * The file descriptor on which a worker's watchdog writes thread reports and its exit report, as JSON
 * lines.
 */
export const WATCHDOG_FD = 3;

/** Call this in the worker process. Reads standard input to its end. */
export function readWorkerStart(): WorkerStart {
  const [, , serverPath, listenPath] = process.argv;
  assert(
    serverPath !== undefined && listenPath !== undefined,
    'A worker is started by the server, with the paths of two sockets',
  );
  return { serverPath, listenPath, token: readFileSync(0, 'utf8') };
}
