/**
 * `fetch`. The request goes to the executor like one of `cloud`, and the server sends it.
 */
import { toBase64 } from './base64.ts';
import { prepareResults } from './entries.ts';
import { Blob, type Content, File } from './fetch-blob.ts';
import { stateOf, take } from './fetch-body.ts';
import { FormData } from './fetch-form.ts';
import { Headers } from './fetch-headers.ts';
import { Request } from './fetch-request.ts';
import { type Received, receivedContent, receivedResponse, Response } from './fetch-response.ts';
import { finishBody, streamedBody } from './fetch-streams.ts';
import { noteAbortedRequest } from './hang-up.ts';
import { currentSlot, hasReadKey, readNothing, sendRequest } from './host.ts';
import { takeLine } from './lines.ts';

/** The options of `fetch` that the standard does not have. */
const FLAGS = ['stopAt302', 'judgeBody', 'once'];

let lastId = 0;

function textsOf(
  request: Request,
  content: Content | undefined,
  flags: readonly string[],
): readonly (string | undefined)[] {
  const isBytes = typeof content === 'object';
  const { method, url, redirect, headers } = request;
  return [
    method,
    url.split('#')[0],
    [redirect, ...flags].join(' '),
    ['', ...[...headers].flat()].join('\n'),
    isBytes ? toBase64(content) : content,
    isBytes ? 'base64' : 'text',
  ];
}

function requestOf(...input: ConstructorParameters<typeof Request>): Request {
  try {
    return new Request(...input);
  } catch (error) {
    throw error instanceof TypeError ? Object.assign(error, { code: 'fetch-failed' }) : error;
  }
}

function fetch(...input: ConstructorParameters<typeof Request>): Promise<Response> {
  const line = takeLine(fetch);
  // Made here, so that its stack shows where the request was made.
  const failure = new TypeError('fetch failed');
  return new Promise((resolve, reject) => {
    const request = requestOf(...input);
    const { signal, method } = request;
    const flags = FLAGS.filter((name) => input[1]?.[name] === true);
    if (signal.aborted) throw signal.reason;
    const slot = currentSlot();
    lastId += 1;
    const id = lastId;
    // The signal may outlive the call, in a module variable.
    const giveUp = (): void =>
      void sendRequest(slot, 'abort', [id], readNothing).catch(() => undefined);
    const abort = (): void => {
      reject(signal.reason);
      noteAbortedRequest();
      giveUp();
    };
    signal.addEventListener('abort', abort, { once: true });
    const send = (content: Content | undefined): Promise<void> | undefined =>
      signal.aborted
        ? undefined
        : sendRequest(
            slot,
            'fetch',
            [id, ...textsOf(request, content, flags), hasReadKey[slot] && 'key'],
            (tag, texts) => {
              const [first, second] = [texts[0] ?? '', texts[1] ?? ''];
              const head = tag === 'response' ? (JSON.parse(first) as Received) : undefined;
              if (head?.isStreamed !== true) signal.removeEventListener('abort', abort);
              if (head === undefined)
                throw Object.assign(failure, { code: first, message: second });
              const body = head.isStreamed
                ? streamedBody({ slot, id, signal, giveUp })
                : { content: receivedContent(head, second), isUsed: false };
              resolve(receivedResponse(method, head, body));
            },
            line,
          );
    const state = stateOf(request);
    const content = state && take(state);
    (content instanceof Promise ? content.then(send) : send(content))?.catch(reject);
  });
}

prepareResults(finishBody);

export const fetchGlobals = { fetch, Headers, Request, Response, FormData, Blob, File };
