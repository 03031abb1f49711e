/**
 * The form `openfaas`: `(event, context)` of its templates for Node, which run on Express.
 */
import express from 'express';
import type { AdapterSettings } from '../host/analyze-function.ts';
import { NO_LIMIT, serveExpress } from './express.ts';
import type { Fields } from './gateway-event.ts';
import { awaitedCallback, type Callback, callerOf } from './own-function.ts';
import type { Handler } from './serve.ts';

class FunctionContext {
  statusCode = 200;
  headerValues: Fields = {};
  readonly cloud: unknown;
  /** Ends the call, in Node's style. */
  readonly cb: Callback;

  constructor(cloud: unknown, callback: Callback) {
    this.cloud = cloud;
    this.cb = callback;
  }

  status(code?: number): this | number {
    if (code === undefined) return this.statusCode;
    this.statusCode = code;
    return this;
  }

  headers(values?: Fields): this | Fields {
    if (values === undefined) return this.headerValues;
    this.headerValues = values;
    return this;
  }

  succeed(result: unknown): void {
    this.cb(undefined, result);
  }

  fail(error: unknown): void {
    this.cb(error ?? 'The function failed.');
  }
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const run = callerOf(own, settings);
  const app = express().use((req, _res, next) => {
    req.headers['content-type'] ??= 'text/plain';
    next();
  });
  if (process.env['RAW_BODY'] !== 'true')
    app.use(
      express.json(NO_LIMIT),
      express.urlencoded({ ...NO_LIMIT, extended: true }),
      express.text({ ...NO_LIMIT, type: ['text/*', 'xml', '+xml'] }),
      express.json({ ...NO_LIMIT, type: '+json' }),
    );
  app.use(express.raw({ ...NO_LIMIT, type: '*/*' }));
  return serveExpress(
    app,
    (reached) => app.use(reached),
    async ({ body, headers, method, query, path }, res, { cloud }) => {
      const { callback, calledBack } = awaitedCallback();
      let hasEnded = false;
      const context: FunctionContext = new FunctionContext(cloud, (error, result) => {
        if (hasEnded) return;
        hasEnded = true;
        const hasFailed = error !== undefined && error !== null;
        // With a status of its own, a failure is the function's answer and no fault.
        if (hasFailed && context.statusCode === 200) return callback(error);
        // oxlint-disable-next-line typescript/no-base-to-string -- the templates send just this text
        if (hasFailed) res.status(context.statusCode).send(String(error));
        // The templates send an object as HTML, in which a browser would run echoed input. Here it is JSON.
        else res.set(context.headerValues).status(context.statusCode).send(result);
        return callback();
      });
      const returned = run(cloud, { body, headers, method, query, path }, context, context.cb);
      const result: unknown = await returned;
      // The first templates waited for `succeed`.
      const waits = settings.takesCallback === true && returned === undefined;
      if (!waits) context.succeed(result === context ? undefined : result);
      await calledBack;
    },
  );
}
