/**
 * A route's answer as a value, and the one place that sends it as JSON or MessagePack.
 */
import type { Problem } from '@stormglass/contract';
import { mapInSlices } from '@stormglass/control';
import { type Failure, type Result, totalLength } from '@stormglass/core';
import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { turns } from '@stormglass/node';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { BodyCodec } from './body-codec.ts';
import { asMsgpack } from './entity-tags.ts';
import { prefersMsgpack } from './header-list.ts';
import { problemOf } from './problem-document.ts';
import { prefixOf } from './public-address.ts';

/** Text, or its pieces in order. Large values stay pieces of their own, because joining copies them. */
type AnswerText = string | readonly string[];

export type HttpAnswer =
  | {
      readonly kind: 'json';
      readonly status: number;
      /** JSON text: values of users are spliced in as they are, never parsed on the way. */
      readonly text: AnswerText;
      readonly headers?: Readonly<Record<string, string>> | undefined;
      /** The text is a problem document, which is JSON whatever the client accepts. */
      readonly isProblem?: boolean;
      /** The text can change under the same `ETag`, so a client's copy may be outdated: no 304. */
      readonly isAlwaysSent?: boolean;
    }
  | {
      /** A JSON file that may not fit into memory. A failure half way breaks the connection. */
      readonly kind: 'download';
      readonly fileName: string;
      readonly chunks: AsyncIterable<string>;
    }
  | {
      /** A binary file. The stream is destroyed if the client goes away or stops reading. */
      readonly kind: 'bytes';
      readonly fileName: string;
      readonly headers: Readonly<Record<string, string>>;
      readonly stream: Readable;
    }
  | { readonly kind: 'text'; readonly status: number; readonly text: string; readonly type: string }
  | { readonly kind: 'problem'; readonly problem: Problem }
  | {
      readonly kind: 'not-modified';
      readonly headers: Readonly<Record<string, string>> | undefined;
    }
  | { readonly kind: 'empty'; readonly headers?: Readonly<Record<string, string>> };

export const NO_CONTENT: HttpAnswer = { kind: 'empty' };

export const jsonText = (
  status: number,
  text: AnswerText,
  headers?: Readonly<Record<string, string>>,
): HttpAnswer => ({ kind: 'json', status, text, headers });

export const json = (status: number, value: unknown): HttpAnswer =>
  jsonText(status, JSON.stringify(value));

/** A JSON object that ends with a list of any length, whose items are serialized over several turns. */
export async function jsonWithList(
  status: number,
  head: object,
  name: string,
  items: readonly unknown[],
): Promise<HttpAnswer> {
  const opening = JSON.stringify({ ...head, [name]: [] }).slice(0, -']}'.length);
  const pieces = await mapInSlices(
    turns,
    items,
    (item, index) => `${index === 0 ? '' : ','}${JSON.stringify(item)}`,
  );
  return jsonText(status, [opening, ...pieces, ']}']);
}

/** JSON for one person, which no cache may keep. */
export const privateJson = (
  status: number,
  value: unknown,
  headers?: Readonly<Record<string, string>>,
): HttpAnswer =>
  jsonText(status, JSON.stringify(value), { 'cache-control': 'no-store', ...headers });

export const refuse = (problem: Problem): HttpAnswer => ({ kind: 'problem', problem });
export const refuseFailure = (failure: Failure): HttpAnswer => refuse(problemOf(failure));

/** The answer of `then` for a success, the problem for a failure. */
export const answerResult = <T>(result: Result<T>, then: (value: T) => HttpAnswer): HttpAnswer =>
  result.ok ? then(result.value) : refuseFailure(result.failure);

const RETRY_AFTER_SECONDS = '1';
const MSGPACK_TYPE = 'application/msgpack';
const PROBLEM_TYPE = 'application/problem+json; charset=utf-8';

export function sendProblem(reply: FastifyReply, problem: Problem): void {
  const help = problem.help && prefixOf(reply.request.headers) + problem.help;
  if (problem.status === 503) reply.header('retry-after', RETRY_AFTER_SECONDS);
  if ('retryAfterSeconds' in problem) reply.header('retry-after', problem['retryAfterSeconds']);
  if (problem.status === 401) reply.header('www-authenticate', 'Bearer');
  reply
    .code(problem.status)
    .header('content-type', PROBLEM_TYPE)
    .header('x-content-type-options', 'nosniff')
    .send(JSON.stringify({ ...problem, help }));
}

/** For a request that no app answers. Does nothing if an answer has begun. */
export function writeProblem(response: ServerResponse, problem: Problem): void {
  if (response.headersSent) return;
  const help = problem.help && prefixOf(response.req.headers) + problem.help;
  response.writeHead(problem.status, {
    'content-type': PROBLEM_TYPE,
    'x-content-type-options': 'nosniff',
    ...(problem.status === 503 && { 'retry-after': RETRY_AFTER_SECONDS }),
    ...('retryAfterSeconds' in problem && { 'retry-after': String(problem['retryAfterSeconds']) }),
  });
  response.end(JSON.stringify({ ...problem, help }));
}

/** Answers with more characters are encoded in slices. */
const AT_ONCE_LENGTH_MAX = 1024 * 1024;
const SLICE_LENGTH = 256 * 1024;

const isHighSurrogate = (code: number): boolean => code >= 0xd800 && code < 0xdc00;

const joined = (text: AnswerText): string => (typeof text === 'string' ? text : text.join(''));

const lengthOf = (text: AnswerText): number =>
  typeof text === 'string' ? text.length : totalLength(text);

function slicesOf(text: string): readonly string[] {
  const starts: number[] = [];
  for (let start = 0; start < text.length; start += SLICE_LENGTH) {
    // Never split a surrogate pair.
    starts.push(isHighSurrogate(text.charCodeAt(start - 1)) ? start - 1 : start);
  }
  return starts.map((start, index) => text.slice(start, starts[index + 1]));
}

/**
 * Cuts and measures a long text over several event-loop turns. The slices are encoded only as the client
 * reads them, so slow readers of one value share its memory.
 */
async function inSlices(text: AnswerText): Promise<{ slices: readonly string[]; bytes: number }> {
  // Yield first: this turn has already received the text, and slicing flattens a concatenated string.
  await turns.nextTurn();
  const slices = (await mapInSlices(turns, [text].flat(), slicesOf)).flat();
  const sizes = await mapInSlices(turns, slices, (slice) => Buffer.byteLength(slice));
  return { slices, bytes: sizes.reduce((sum, size) => sum + size, 0) };
}

/** Adds request headers on which the answer depends to `Vary`. */
export function addVary(reply: FastifyReply, names: string): void {
  const before = reply.getHeader('vary');
  reply.header('vary', before === undefined ? names : `${String(before)}, ${names}`);
}

/** How long a client may leave a binary file unread, whose stream holds resources meanwhile. */
const STALLED_MS_MAX = 120_000;

const downloadHeaders = (fileName: string, type: string): Readonly<Record<string, string>> => ({
  'content-type': type,
  'content-disposition': `attachment; filename="${fileName}"`,
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
});

/** Throws, or rejects, when the answer cannot be written; nothing of it has been sent then. */
export function sendAnswer(
  request: FastifyRequest,
  reply: FastifyReply,
  answer: HttpAnswer,
  codec: BodyCodec,
): void | Promise<void> {
  // A request that outlasted an outage of the engine has had its 503.
  if (reply.sent) {
    if (answer.kind === 'bytes') answer.stream.destroy();
    return undefined;
  }
  switch (answer.kind) {
    case 'problem':
      sendProblem(reply, answer.problem);
      return undefined;
    case 'not-modified':
      addVary(reply, 'Accept');
      reply
        .code(304)
        .headers(answer.headers ?? {})
        .send();
      return undefined;
    case 'empty':
      reply
        .code(204)
        .headers(answer.headers ?? {})
        .send();
      return undefined;
    case 'download':
      reply
        .headers(downloadHeaders(answer.fileName, 'application/json; charset=utf-8'))
        .send(Readable.from(answer.chunks, { objectMode: false }));
      return undefined;
    case 'bytes':
      reply.raw.setTimeout(STALLED_MS_MAX);
      reply
        .headers(downloadHeaders(answer.fileName, 'application/octet-stream'))
        .headers(answer.headers)
        .send(answer.stream);
      return undefined;
    case 'text':
      reply.code(answer.status).header('content-type', answer.type).send(answer.text);
      return undefined;
    case 'json': {
      const send = (type: string, body: string | Uint8Array | Readable): void => {
        const headers = type === MSGPACK_TYPE ? asMsgpack(answer.headers) : answer.headers;
        reply.code(answer.status).headers({ 'x-content-type-options': 'nosniff', ...headers });
        const location = answer.headers?.['location'];
        if (location !== undefined) reply.header('location', prefixOf(request.headers) + location);
        reply.header('content-type', type).send(body);
      };
      // `Prefer` decides whether an invocation is answered with 200 or 202.
      addVary(reply, request.method === 'POST' ? 'Accept, Prefer' : 'Accept');
      if (answer.isProblem === true || !prefersMsgpack(request.headers.accept)) {
        const type = answer.isProblem === true ? PROBLEM_TYPE : 'application/json; charset=utf-8';
        if (lengthOf(answer.text) > AT_ONCE_LENGTH_MAX) {
          return inSlices(answer.text).then(({ slices, bytes }) => {
            reply.header('content-length', bytes);
            send(type, Readable.from(slices));
          });
        }
        send(type, joined(answer.text));
        return undefined;
      }
      const packed = codec.pack(joined(answer.text));
      if (packed instanceof Promise) {
        return packed.then((bytes) => {
          send(MSGPACK_TYPE, bytes);
        });
      }
      send(MSGPACK_TYPE, packed);
    }
  }
  return undefined;
}
