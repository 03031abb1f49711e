/**
 * Lambda's global `awslambda`. What a handler writes streams to its caller, or else is its result.
 */
import { standIn as stream } from '../node-modules/stream.ts';
import { type Fields, isFields, isGatewayEvent } from './gateway-event.ts';
import { toHeaders } from './messages.ts';
import type { OwnFunction } from './own-function.ts';
import { parsedOr } from './serve.ts';
import { WrittenBody } from './written-body.ts';

class ResponseStream extends stream.Writable {
  readonly body = new WrittenBody();
  contentType = 'application/octet-stream';
  /** The status, headers and cookies. */
  prelude: Fields = {};

  override _write(chunk: Uint8Array, _encoding: string, done: () => void): void {
    this.body.write(chunk);
    done();
  }

  setContentType(type: string): void {
    this.contentType = type;
  }
}

/** An event in format 1.0 has `httpMethod`. */
const isRequest = (event: unknown): boolean =>
  isGatewayEvent(event) || Reflect.has(new Object(event), 'httpMethod');

function headOf({ contentType, prelude, writableEnded }: ResponseStream) {
  if (writableEnded) return undefined;
  const headers = toHeaders(prelude['headers']);
  if (!headers.has('content-type')) headers.set('content-type', contentType);
  for (const cookie of toHeaders({ 'set-cookie': prelude['cookies'] }).getSetCookie())
    headers.append('set-cookie', cookie);
  return { status: Number(prelude['statusCode'] ?? 200), headers };
}

function resultOf(event: unknown, { body, contentType, prelude }: ResponseStream): unknown {
  const bytes = Buffer.concat(body.chunks);
  const text = bytes.toString();
  const isText = Buffer.from(text).equals(bytes);
  if (!isRequest(event)) return isText ? parsedOr(text) : new Uint8Array(bytes);
  const headers = isFields(prelude['headers']) ? prelude['headers'] : {};
  const hasType = Object.keys(headers).some((name) => name.toLowerCase() === 'content-type');
  return {
    statusCode: 200,
    ...prelude,
    headers: hasType ? headers : { ...headers, 'content-type': contentType },
    body: isText ? text : bytes.toString('base64'),
    isBase64Encoded: !isText,
  };
}

/** @public A build puts this in place of the global. */
export const awslambda = {
  streamifyResponse: (own: OwnFunction) => async (event: unknown, context: unknown) => {
    const response = new ResponseStream();
    const ended = new Promise((resolve, reject) =>
      response.on('finish', resolve).on('error', reject),
    );
    const returned = Promise.resolve(own(event, response, context));
    const done = Promise.all([ended, returned]);
    const hangUp = (): Promise<unknown> => {
      response.destroy();
      return returned;
    };
    await (isRequest(event)
      ? response.body.send({ done, headOf: () => headOf(response), hangUp })
      : done);
    return resultOf(event, response);
  },
  HttpResponseStream: {
    from: (response: ResponseStream, prelude: Fields) => Object.assign(response, { prelude }),
  },
};
