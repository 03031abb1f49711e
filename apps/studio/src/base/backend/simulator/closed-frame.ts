/**
 * Starts workers inside the closed frame, which has an opaque origin and neither network nor storage.
 * The studio listens only to ports that it made itself, never to messages of the window.
 */
import type { Failure } from '@stormglass/core';
import { withBase } from '../../address/base-path.ts';
import type { QueuedWorker } from '../worker-queue.ts';

const NOT_STARTED: Failure = {
  type: 'unavailable',
  detail:
    'The Lab could not load its simulator, lab-frame.html. Check the connection and try again.',
};

/** How long a loaded frame may take to confirm a worker. An error page in its place never does. */
const CONFIRM_MS_MAX = 10_000;

let loading: Promise<HTMLIFrameElement> | undefined;

function loadFrame(): Promise<HTMLIFrameElement> {
  const frame = document.createElement('iframe');
  frame.sandbox.add('allow-scripts');
  frame.hidden = true;
  frame.title = 'Closed frame of the Lab';
  frame.src = withBase('/lab-frame.html');
  return new Promise((resolve) => {
    frame.addEventListener('load', () => resolve(frame));
    document.body.append(frame);
  });
}

export function startClosedWorker(): QueuedWorker<MessagePort> {
  const data = new MessageChannel();
  const control = new MessageChannel();
  const failed = Promise.withResolvers<Failure>();
  const connect = (frame: HTMLIFrameElement): void => {
    const timer = setTimeout(() => {
      if (frame.isConnected) loading = undefined;
      frame.remove();
      failed.resolve(NOT_STARTED);
    }, CONFIRM_MS_MAX);
    control.port1.addEventListener('message', () => clearTimeout(timer));
    control.port1.start();
    // An opaque origin cannot be named as the target.
    frame.contentWindow?.postMessage('start', '*', [data.port2, control.port2]);
  };
  loading ??= loadFrame();
  void loading.then(connect);
  return {
    port: data.port1,
    failed: failed.promise,
    terminate: () => {
      data.port1.close();
      control.port1.postMessage('terminate');
    },
  };
}
