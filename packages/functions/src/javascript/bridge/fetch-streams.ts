/**
 * Bodies that travel in parts: that of a response to `fetch`, and that of the call's own response.
 */
import { toBase64 } from './base64.ts';
import { encode } from './encode.ts';
import { bytesOfContent, type Content } from './fetch-blob.ts';
import {
  Body,
  type BodyState,
  checkChunk,
  checkUnused,
  receivedStream,
  stateOf,
  take,
} from './fetch-body.ts';
import { followSignal, Request } from './fetch-request.ts';
import {
  describeHead,
  type Received,
  receivedContent,
  Response,
  unreadBodies,
} from './fetch-response.ts';
import { sendChunk } from './generators.ts';
import { cancelAtHangUp, signalOfCall } from './hang-up.ts';
import { currentSlot, sendRequest, settle, writeLine } from './host.ts';
import { type Gatherer, HELD_LENGTH_MAX, partSender } from './stream-parts.ts';

interface OpenFetch {
  readonly slot: number;
  readonly id: number;
  readonly signal: AbortSignal;
  /** Tells the server to close the connection. */
  readonly giveUp: () => void;
}

export function streamedBody({ slot, id, signal, giveUp }: OpenFetch): BodyState {
  const read = (what: 'part' | 'whole') =>
    sendRequest(slot, 'read', [id, what], (tag, texts) => {
      const [first, second] = [texts[0] ?? '', texts[1] ?? ''];
      signal.throwIfAborted();
      if (tag !== 'response') throw Object.assign(new TypeError(second), { code: first });
      const head = JSON.parse(first) as Received;
      return { content: receivedContent(head, second), isLast: head.isStreamed !== true };
    });
  let isCancelled = false;
  const stream = new ReadableStream({
    type: 'bytes',
    start: (controller) => signal.addEventListener('abort', () => controller.error(signal.reason)),
    async pull(controller) {
      const { content, isLast } = await read('part');
      if (isCancelled) return;
      if (isLast) {
        controller.close();
        controller.byobRequest?.respond(0);
      } else controller.enqueue(bytesOfContent(content));
    },
    cancel() {
      isCancelled = true;
      giveUp();
    },
  });
  const whole = async (): Promise<Content> => (await read('whole')).content;
  return receivedStream(stream, whole);
}

/** Copies each part, since the source may then reuse its buffer. */
function byteGatherer(): Gatherer<Uint8Array> {
  let bytes: Uint8Array | undefined;
  let length = 0;
  return {
    kind: 'bytes',
    add(part) {
      if (length + part.length >= HELD_LENGTH_MAX) return false;
      (bytes ??= new Uint8Array(HELD_LENGTH_MAX)).set(part, length);
      length += part.length;
      return true;
    },
    take() {
      const taken = length === 0 ? undefined : bytes?.subarray(0, length);
      length = 0;
      return taken && toBase64(taken);
    },
    textOf: toBase64,
  };
}

/** Sends a body that is a stream to the caller, and leaves it empty. Does nothing unless the call streams. */
async function streamResponse(response: Response, slot: number): Promise<void> {
  const state = stateOf(response);
  if (state?.stream === undefined || state.content !== undefined) return;
  checkUnused(state);
  if (!(await sendChunk(slot, 'open', JSON.stringify(describeHead(response))))) return;
  const reader = state.stream.getReader();
  let cancelled: Promise<void> | undefined;
  const cancel = (): Promise<void> => {
    settle(slot, 'closed');
    // A source that fails while it stops must not undo the writes of a run whose caller has left.
    return (cancelled ??= reader
      .cancel(new Error('The caller has hung up.'))
      .catch((error: unknown) =>
        writeLine(slot, 'warn', ['Cancelling the stream failed:', error]),
      ));
  };
  // A stream may be silent for long, and its next chunk would tell of a hang-up too late.
  cancelAtHangUp(slot, cancel);
  const sender = partSender(slot, byteGatherer());
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      const chunk: unknown = next.value;
      checkChunk(chunk);
      const sent = sender.send(chunk);
      if (sent !== true && !(await sent)) await cancel();
    }
  } finally {
    await sender.drain();
  }
  settle(slot, 'closed');
  await cancelled;
  state.content = '';
  delete state.stream;
}

/** Sends or reads a result's body that streams, or the one that an error lacked, so that `toJSON` has it. */
export function finishBody(value: unknown, slot: number): Promise<unknown> | undefined {
  // A weak map has nothing for a primitive.
  const state = value instanceof Body ? stateOf(value) : unreadBodies.get(value as object);
  if (state === undefined || state.content !== undefined) return undefined;
  const sent = value instanceof Response ? streamResponse(value, slot) : Promise.resolve();
  return sent.then(() => state.content ?? take(state));
}

/** The adapters of other platforms are a part of the function's own code, and find these at `Response`. */
Object.defineProperty(Response, Symbol.for('stormglass.caller'), {
  value: {
    stream: (response: unknown) =>
      response instanceof Response ? streamResponse(response, currentSlot()) : undefined,
    follow: (request: unknown) => {
      const slot = currentSlot();
      if (request instanceof Request) followSignal(request, () => signalOfCall(slot));
    },
    respond: (result: object) => sendChunk(currentSlot(), 'response', encode('The result', result)),
  },
});
