/**
 * What a worker process is started with: two paths on the command line, its token on standard input.
 * Which worker it is it learns later, from the server.
 */
import { assert } from '@stormglass/core';
import { readFileSync } from 'node:fs';
import type { WorkerStart } from './worker.ts';

/**
 * The file descriptor on which the watchdog of a worker says what its thread does, and why the process
 * is about to end: lines of JSON.
 */
export const WATCHDOG_FD = 3;

/** In the process that a supervisor started; reads standard input to its end. */
export function readWorkerStart(): WorkerStart {
  const [, , serverPath, listenPath] = process.argv;
  assert(
    serverPath !== undefined && listenPath !== undefined,
    'A worker is started by the server, with the paths of two sockets',
  );
  return { serverPath, listenPath, token: readFileSync(0, 'utf8') };
}
