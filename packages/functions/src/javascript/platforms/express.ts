/**
 * Gives a function Express's own `req` and `res`, as Google's framework and OpenFaaS's templates do. The
 * messages of the `http` stand-in carry them, so there is no socket.
 */
import type { Express, Request as ExpressRequest, Response as ExpressResponse } from 'express';
import { IncomingMessage, ServerResponse } from '../node-modules/http/messages.ts';
import { standIn as stream } from '../node-modules/stream.ts';
import { toHeaders, WITHOUT_BODY } from './messages.ts';
import { type Call, type Handler, serve } from './serve.ts';
import { WrittenBody } from './written-body.ts';

export type { ExpressRequest, ExpressResponse };

/** The call ends when this has settled and the response is complete. */
export type ExpressAnswer = (req: ExpressRequest, res: ExpressResponse, call: Call) => unknown;

/** The server has limited the body already. */
export const NO_LIMIT = { limit: Infinity };

async function incomingOf(request: Request, call: Call): Promise<IncomingMessage> {
  const bytes = Buffer.from(await request.arrayBuffer());
  const url = new URL(request.url);
  const socket = Object.assign(new stream.Duplex(), {
    remoteAddress: call.sourceIp,
    encrypted: url.protocol === 'https:',
  });
  const message = new IncomingMessage(socket);
  const { 'transfer-encoding': _, ...headers } = Object.fromEntries(request.headers);
  if (bytes.length > 0 || 'content-length' in headers)
    headers['content-length'] = String(bytes.length);
  Object.assign(message, {
    method: request.method,
    url: call.subPath + url.search,
    headers,
    rawHeaders: Object.entries(headers).flat(),
    complete: true,
  });
  if (bytes.length > 0) message.push(bytes);
  message.push(null);
  // Functions log their request.
  return Object.defineProperty(message, 'cloud', { value: call.cloud });
}

const headOf = (res: ServerResponse) => ({
  status: res.sentStatus ?? res.statusCode,
  headers: toHeaders(res.getHeaders()),
});

/** Resolves at the response's end. Rejects if it is destroyed before, as by a stream that fails. */
async function writeTo(body: WrittenBody, res: ServerResponse): Promise<undefined> {
  res.assignSocket(
    new stream.Writable({
      write(chunk: Uint8Array, _encoding, done) {
        body.write(chunk);
        done();
      },
    }),
  );
  res.on('error', (error) => console.error(error));
  await new Promise((resolve) => res.once('finish', resolve).once('close', resolve));
  if (!res.writableEnded) throw res.errored ?? new Error('The response was destroyed.');
}

function responseOf(res: ServerResponse, { chunks }: WrittenBody): Response {
  const head = headOf(res);
  const isEmpty = chunks.length === 0 || WITHOUT_BODY.has(head.status);
  return new Response(isEmpty ? null : new Uint8Array(Buffer.concat(chunks)), head);
}

/**
 * @param app has the platform's settings and parsers
 * @param route puts the function at its place in the app
 */
export function serveExpress(
  app: Express,
  route: (reached: (req: ExpressRequest, res: ExpressResponse) => void) => void,
  answer: ExpressAnswer,
): Handler {
  const waiting = new WeakMap<object, (pair: [ExpressRequest, ExpressResponse]) => void>();
  app.disable('x-powered-by');
  // Much published code was written for Express 4, which takes a status in quotes, and has `{}` for no body.
  const strict: ExpressResponse = Object.getPrototypeOf(app.response);
  app.response.status = function (code: number | string) {
    return strict.status.call(this, Number(code));
  };
  route((req, res) => {
    req.body ??= {};
    waiting.get(req)?.([req, res]);
  });
  return serve(async (request, call) => {
    const req = await incomingOf(request, call);
    const res = new ServerResponse(req);
    const body = new WrittenBody();
    const ended = writeTo(body, res);
    const reached = new Promise<[ExpressRequest, ExpressResponse]>((resolve) => {
      waiting.set(req, resolve);
      Reflect.apply(app, undefined, [req, res]);
    });
    // A parser answers a broken body itself.
    const first = await Promise.race([reached, ended]);
    if (first === undefined) return responseOf(res, body);
    const answered = (async () => {
      try {
        await answer(...first, call);
      } catch (error) {
        if (!res.writableEnded) throw error;
        // At home the caller has had its response by now.
        console.error(error);
      }
    })();
    const done = answered.then(() => ended);
    const hangUp = (): Promise<void> => {
      res.destroy();
      req.destroy();
      return answered;
    };
    if (call.isAtUrl)
      await body.send({
        done,
        headOf: () => (res.writableEnded ? undefined : headOf(res)),
        hangUp,
      });
    else await done;
    return responseOf(res, body);
  });
}
