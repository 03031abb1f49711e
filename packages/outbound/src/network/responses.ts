/**
 * Makes a host's response into the one that the function gets: whole or in parts, and without the values of
 * secrets.
 */
import { must } from '@stormglass/core';
import type { HeaderList, OutboundResponse } from '@stormglass/runtime';
import { FetchError } from '../base/fetch-error.ts';
import type { RequestSecrets } from '../secrets/request-secrets.ts';
import { TEXT_TYPE, typeOf } from '../secrets/substitution.ts';
import type { Incoming } from './connections.ts';
import { isCompressed, remainingCodings, staysCompressed } from './response-bodies.ts';

const STREAMED_TYPE = /^\s*(?:text\/event-stream|application\/x-ndjson)\s*(?:;|$)/iu;
const WITHOUT_BODY = new Set([204, 205, 304]);
const PARTIAL_CONTENT = 206;
/** A verbatim response that ends within both is passed on whole, and so is recorded before it is read. */
const PROMPT_MS = 50;
const PROMPT_BYTES_MAX = 1024 * 1024;

export interface Receiving {
  readonly secrets: RequestSecrets;
  readonly streams: boolean;
  readonly streamsAnyType: boolean;
  readonly isVerbatim: boolean;
  /** The limit of a whole body. */
  readonly bytesMax: number;
}

type Received = Omit<OutboundResponse, 'url' | 'isRedirected'> & {
  readonly parts?: AsyncIterator<Buffer>;
};

const NO_BYTES = Buffer.alloc(0);

export const hideInText = (text: string, secrets: RequestSecrets): string =>
  secrets.hideInBody(Buffer.from(text)).toString();

const isText = ({ headers }: Incoming): boolean => TEXT_TYPE.test(typeOf(headers));

/** The function may pass the response on, so the length in its headers is that of the body as it is now. */
function withBody(
  { status, statusText }: Incoming,
  sent: HeaderList,
  body: Buffer,
  secrets: RequestSecrets,
): Received {
  const headers = sent.map(([name, value]): HeaderList[number] =>
    body.length > 0 && name === 'content-length'
      ? [name, String(body.length)]
      : [secrets.hide(name, { ignoresCase: true }).toLowerCase(), secrets.hide(value)],
  );
  return { status, statusText: hideInText(statusText, secrets), headers, body };
}

function ofDecompressed(incoming: Incoming, read: Buffer, secrets: RequestSecrets): Received {
  const headers = incoming.headers.flatMap(([name, value]): HeaderList => {
    if (read.length === 0 || name !== 'content-encoding') return [[name, value]];
    if (secrets.hidesAny && staysCompressed(value))
      throw new FetchError(
        'fetch-failed',
        "The server cannot decode the response's Content-Encoding to search it for secrets.",
      );
    const remaining = remainingCodings(value).join(', ');
    return remaining === '' ? [] : [[name, secrets.hide(remaining, { ignoresCase: true })]];
  });
  return withBody(incoming, headers, secrets.hideInBody(read, isText(incoming)), secrets);
}

/** A compressed body stays as it was sent, unless a secret has to be replaced in it. */
async function ofSent(incoming: Incoming, sent: Buffer, receiving: Receiving): Promise<Received> {
  const { secrets, bytesMax } = receiving;
  const isPacked = isCompressed(incoming.encoding);
  if (secrets.hidesAny && isPacked && sent.length > 0) {
    const read = await incoming.decompress(sent, bytesMax).catch((error: unknown) => {
      // A range from the middle of a compressed body cannot be undone by itself.
      if (incoming.status === PARTIAL_CONTENT) return NO_BYTES;
      throw error;
    });
    const hidden = ofDecompressed(incoming, read, secrets);
    if (hidden.body !== read) return hidden;
  }
  const body = secrets.hideInBody(sent, isText(incoming) && !isPacked);
  return withBody(incoming, incoming.headers, body, secrets);
}

function streamOf(
  incoming: Incoming,
  headers: HeaderList,
  parts: AsyncIterable<Buffer>,
  secrets: RequestSecrets,
): Received {
  const hasLength = headers.some(([name]) => name === 'content-length');
  const hidden = secrets.hideInParts(parts, { isText: isText(incoming), hasLength });
  return { ...withBody(incoming, headers, NO_BYTES, secrets), parts: hidden };
}

/** `undefined` if only the whole body can be decompressed. */
function decompressedStreamOf(incoming: Incoming, secrets: RequestSecrets): Received | undefined {
  const parts = incoming.parts('decompressed');
  const mayChange = secrets.hidesAny || incoming.encoding !== '';
  const headers = incoming.headers.filter(
    ([name]) => !mayChange || !/^content-(?:encoding|length)$/u.test(name),
  );
  return parts && streamOf(incoming, headers, parts, secrets);
}

/** The whole body if it comes promptly, and otherwise all its parts. */
async function wholeIfPrompt(
  parts: AsyncIterable<Buffer>,
): Promise<Buffer | AsyncIterable<Buffer>> {
  const iterator = parts[Symbol.asyncIterator]();
  const late = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => late.resolve(undefined), PROMPT_MS);
  const first: Buffer[] = [];
  let next = iterator.next();
  try {
    for (let bytes = 0; bytes <= PROMPT_BYTES_MAX; next = iterator.next()) {
      const step = await Promise.race([next, late.promise]);
      if (step === undefined) break;
      if (step.done === true) return Buffer.concat(first);
      first.push(step.value);
      bytes += step.value.length;
    }
  } finally {
    clearTimeout(timer);
  }
  // The body may be interrupted before the next read, which then throws.
  next.catch(() => undefined);
  return (async function* () {
    if (first.length > 0) yield Buffer.concat(first.splice(0));
    for (let step = await next; step.done !== true; step = await iterator.next()) yield step.value;
  })();
}

async function receiveVerbatim(
  incoming: Incoming,
  receiving: Receiving,
  when: 'at-once' | 'if-slow' | 'never',
): Promise<Received> {
  const { secrets, bytesMax } = receiving;
  const length = Number(incoming.headers.find(([name]) => name === 'content-length')?.[1]);
  // Replacing a secret changes the length, and a compressed body has to be searched before it is passed on.
  const needsWhole = secrets.hidesAny && (isCompressed(incoming.encoding) || length <= bytesMax);
  if (needsWhole || when === 'never') {
    const stream = when === 'at-once' ? decompressedStreamOf(incoming, secrets) : undefined;
    return stream ?? ofSent(incoming, await incoming.read(bytesMax, 'as-sent'), receiving);
  }
  const parts = must(incoming.parts('as-sent'), 'a body has parts as it is sent');
  const body = when === 'at-once' ? parts : await wholeIfPrompt(parts);
  return Buffer.isBuffer(body)
    ? ofSent(incoming, body, receiving)
    : streamOf(incoming, incoming.headers, body, secrets);
}

export async function receive(incoming: Incoming, receiving: Receiving): Promise<Received> {
  const { secrets, streams, streamsAnyType, isVerbatim, bytesMax } = receiving;
  const mayStream = streams && !WITHOUT_BODY.has(incoming.status);
  const isStream = mayStream && (streamsAnyType || STREAMED_TYPE.test(typeOf(incoming.headers)));
  if (isVerbatim)
    return receiveVerbatim(
      incoming,
      receiving,
      isStream ? 'at-once' : mayStream ? 'if-slow' : 'never',
    );
  return (
    (isStream ? decompressedStreamOf(incoming, secrets) : undefined) ??
    ofDecompressed(incoming, await incoming.read(bytesMax, 'decompressed'), secrets)
  );
}
