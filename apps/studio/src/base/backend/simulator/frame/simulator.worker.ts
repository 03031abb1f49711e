/**
 * The worker inside the closed frame. It answers one request at a time, and announces user code before
 * running it, so that the studio can name an endless loop.
 */
import { failRunningCall, watchUserCode } from '@stormglass/functions/page';
import {
  HEARTBEAT_MS,
  REPLY_LENGTH_MAX,
  type STOP,
  type WorkerReply,
  type WorkerRequest,
} from '../messages.ts';
import { answerRequest } from './answer-request.ts';
import { removeGlobals } from './remove-globals.ts';

// Captured before the globals are removed, and before user code can replace them.
const { setInterval, clearInterval } = globalThis;
const { stringify } = JSON;

const TOO_LARGE = stringify({
  type: 'failed',
  detail: `The values of this play exceed the Lab’s ${REPLY_LENGTH_MAX / 1e6} MB. Use less data.`,
} satisfies WorkerReply);

function serve(port: MessagePort): void {
  let stopped = new AbortController();
  let lastText = '';
  const send = (reply: WorkerReply): void => {
    const text = stringify(reply);
    if (reply.type === 'entering' && text === lastText) return;
    lastText = text;
    port.postMessage(text.length > REPLY_LENGTH_MAX ? TOO_LARGE : text);
  };
  const answer = async (request: WorkerRequest): Promise<void> => {
    stopped = new AbortController();
    send({ type: 'alive' });
    const heartbeat = setInterval(() => send({ type: 'alive' }), HEARTBEAT_MS);
    try {
      const result = await answerRequest(request, stopped.signal, (value) =>
        send({ type: 'progress', value }),
      );
      send({ type: 'done', value: result });
    } catch (error) {
      send({ type: 'failed', detail: error instanceof Error ? error.message : String(error) });
    } finally {
      clearInterval(heartbeat);
    }
  };
  watchUserCode((code) => send({ type: 'entering', code }));
  port.addEventListener('message', ({ data }: MessageEvent<WorkerRequest | typeof STOP>) => {
    if (data.type === 'stop') stopped.abort();
    else void answer(data);
  });
  port.start();
}

addEventListener('message', ({ ports: [port] }) => port && serve(port), { once: true });
addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  failRunningCall(event.reason);
});
removeGlobals();
