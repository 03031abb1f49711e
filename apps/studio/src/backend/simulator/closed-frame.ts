/**
 * Starts workers inside the closed frame, which has an opaque origin and neither network nor storage.
 * The studio listens only to ports that it made itself, never to messages of the window.
 */
import { withBase } from '../../address/base-path.ts';

export interface ClosedWorker {
  readonly port: MessagePort;
  /** Resolves if the frame does not load or cannot start the worker. */
  readonly failed: Promise<void>;
  readonly terminate: () => void;
}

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

export function startClosedWorker(): ClosedWorker {
  const data = new MessageChannel();
  const control = new MessageChannel();
  const failed = Promise.withResolvers<void>();
  const connect = (frame: HTMLIFrameElement): void => {
    const timer = setTimeout(() => {
      if (frame.isConnected) loading = undefined;
      frame.remove();
      failed.resolve();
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
