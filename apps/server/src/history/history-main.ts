/**
 * The thread that compresses, writes and searches the history, so that no answer waits for that.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import { makeHistoryService, type HistorySettings } from './history-service.ts';

const settings: HistorySettings = workerData;

createBirpc(makeHistoryService(settings), {
  post: (message) => parentPort?.postMessage(message),
  on: (receive) => parentPort?.on('message', receive),
});
