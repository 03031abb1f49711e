/**
 * The form `google`: `(req, res)`, an Express app, a background function, and what
 * `@google-cloud/functions-framework` registers.
 */
import express, { type Express, type RequestHandler } from 'express';
import type { AdapterSettings } from '../host/analyze-function.ts';
import { type ExpressRequest, type ExpressResponse, NO_LIMIT, serveExpress } from './express.ts';
import { dueTimeOf, isFields, isGatewayEvent } from './gateway-event.ts';
import { EVENT_SIGNATURES, type EventSignature } from './google-events.ts';
import { awaitedCallback, type Caller, callerOf, Registry } from './own-function.ts';
import type { Handler, HandlerContext } from './serve.ts';

/** How a typed function reads its request and writes its result. */
interface InvocationFormat {
  deserializeRequest(request: { body(): unknown; header(name: string): unknown }): unknown;
  serializeResponse(writer: ExpressResponse, result: unknown): unknown;
}

class JsonInvocationFormat implements InvocationFormat {
  deserializeRequest(request: { body(): unknown }): unknown {
    const body = request.body();
    if (typeof body !== 'string') throw new Error('The body must be JSON.');
    return JSON.parse(body);
  }

  serializeResponse(writer: ExpressResponse, result: unknown): void {
    writer.setHeader('content-type', 'application/json').end(JSON.stringify(result));
  }
}

interface Registered {
  readonly own: unknown;
  readonly signature?: AdapterSettings['signature'];
  readonly format?: InvocationFormat;
}

const registry = new Registry<Registered>();

/** @public An artifact has this in place of `@google-cloud/functions-framework`. */
export const standIn = {
  http: (name: string, own: unknown) => registry.add(name, { own }),
  cloudEvent: (name: string, own: unknown) => registry.add(name, { own, signature: 'cloudevent' }),
  typed: (name: string, own: Function | { handler: unknown; format: InvocationFormat }) =>
    registry.add(
      name,
      typeof own === 'function'
        ? { own, format: new JsonInvocationFormat() }
        : { own: own.handler, format: own.format },
    ),
  JsonInvocationFormat,
};

const SAVING_RAW = {
  ...NO_LIMIT,
  verify: (req: object, _res: unknown, rawBody: Buffer) => void Object.assign(req, { rawBody }),
};

/** An app with the framework's parsers. A typed function parses JSON itself. */
function appWith(json: RequestHandler, ...middleware: readonly RequestHandler[]): Express {
  return express()
    .set('etag', false)
    .use(
      json,
      express.text(SAVING_RAW),
      express.urlencoded({ ...SAVING_RAW, extended: true }),
      express.raw({ ...SAVING_RAW, type: '*/*' }),
      ...middleware,
    );
}

const JSON_TYPES = { ...SAVING_RAW, type: ['application/json', 'application/cloudevents+json'] };
const ALL_PATHS = '/{*splat}';

function serveHttp(run: Caller): Handler {
  const app = appWith(express.json(JSON_TYPES));
  return serveExpress(
    app,
    (reached) => app.all(ALL_PATHS, reached),
    (req, res, { cloud, params, subPath }) => {
      // Express 4 has the path at 0.
      Object.defineProperty(Object.assign(req.params, params), 0, { value: subPath.slice(1) });
      return run(cloud, req, res);
    },
  );
}

function serveTyped(run: Caller, format: InvocationFormat): Handler {
  const app = appWith(express.text(JSON_TYPES));
  const read = (req: ExpressRequest) =>
    format.deserializeRequest({ body: () => req.body, header: (name) => req.header(name) });
  return serveExpress(
    app,
    (reached) => app.all(ALL_PATHS, reached),
    async (req, res, { cloud, isAtUrl }) => {
      let value: unknown;
      try {
        // Away from a URL, `{}` and a schedule send no body.
        value = isAtUrl || req.method === 'POST' ? await read(req) : {};
      } catch (error) {
        return res.status(400).send(error instanceof Error ? error.message : String(error));
      }
      return format.serializeResponse(res, await run(cloud, value));
    },
  );
}

function serveEvents(run: Caller, signature: EventSignature, takesCallback: boolean): Handler {
  const call = async ({ cloud }: HandlerContext, values: readonly unknown[]): Promise<unknown> => {
    const { callback, calledBack } = awaitedCallback();
    const returned = await run(cloud, ...values, callback);
    return takesCallback ? calledBack : returned;
  };
  const app = appWith(express.json(JSON_TYPES), ...signature.middleware);
  const atUrl = serveExpress(
    app,
    (reached) => app.post(ALL_PATHS, reached),
    async (req, res, at) => {
      const result = await call(at, signature.ofRequest(req) ?? signature.ofData(req.body, at));
      if (result === undefined || result === null) res.sendStatus(204);
      else res.send(result);
    },
  );
  return (event, context) => {
    if (isGatewayEvent(event)) return atUrl(event, context);
    const isEvent = isFields(event) && typeof event['specversion'] === 'string';
    const data = dueTimeOf(event) === undefined ? event : {};
    const isWhole = isEvent && signature === EVENT_SIGNATURES.cloudevent;
    return call(context, isWhole ? [event] : signature.ofData(data, context));
  };
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(exported: unknown, settings: AdapterSettings): Handler {
  const { registered, takesCallback = false } = settings;
  const { own, signature, format }: Registered =
    registered === undefined
      ? { own: exported, signature: settings.signature }
      : registry.take(registered.name);
  const run = callerOf(own, settings);
  if (signature !== undefined) return serveEvents(run, EVENT_SIGNATURES[signature], takesCallback);
  return format === undefined ? serveHttp(run) : serveTyped(run, format);
}
