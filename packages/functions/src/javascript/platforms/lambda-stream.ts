/**
 * Lambda's global `awslambda`. What a handler writes is gathered, and is its result when the stream ends.
 */
import { standIn as stream } from '../node-modules/stream.ts';
import { type Fields, isFields, isGatewayEvent } from './gateway-event.ts';
import type { OwnFunction } from './own-function.ts';
import { parsedOr } from './serve.ts';

class ResponseStream extends stream.Writable {
  readonly chunks: Uint8Array[] = [];
  contentType = 'application/octet-stream';
  /** The status, headers and cookies. */
  prelude: Fields = {};

  override _write(chunk: Uint8Array, _encoding: string, done: () => void): void {
    this.chunks.push(chunk);
    done();
  }

  setContentType(type: string): void {
    this.contentType = type;
  }
}

function resultOf(event: unknown, { chunks, contentType, prelude }: ResponseStream): unknown {
  const bytes = Buffer.concat(chunks);
  const text = bytes.toString();
  const isText = Buffer.from(text).equals(bytes);
  // Format 1.0 has `httpMethod`.
  if (!isGatewayEvent(event) && !Reflect.has(new Object(event), 'httpMethod'))
    return isText ? parsedOr(text) : new Uint8Array(bytes);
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
    await Promise.all([ended, own(event, response, context)]);
    return resultOf(event, response);
  },
  HttpResponseStream: {
    from: (response: ResponseStream, prelude: Fields) => Object.assign(response, { prelude }),
  },
};
