/**
 * The thread that compresses, writes and searches histories, so that no answer waits for that.
 */
import { type MessagePort, parentPort } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import { makeHistoryService, type HistorySettings } from './history-service.ts';
import { buffersOf } from '../traces/portable-text.ts';

/** A file that cannot be opened fails its first call, and leaves the thread's other files alone. */
function serviceFor(settings: HistorySettings): object {
  try {
    return makeHistoryService(settings);
  } catch (error) {
    return {
      newest: () => {
        throw error;
      },
    };
  }
}

parentPort?.on(
  'message',
  ({ settings, port }: { settings: HistorySettings; port: MessagePort }) => {
    createBirpc(serviceFor(settings), {
      // birpc has the result of a call in `r`.
      post: (message: { readonly r?: unknown }) => port.postMessage(message, buffersOf(message.r)),
      on: (receive) => port.on('message', receive),
    });
  },
);
