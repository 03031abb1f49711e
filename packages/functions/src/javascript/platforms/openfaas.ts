/**
 * The form `openfaas`: `(event, context)` of its Node templates, and the older `(context, callback)`.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { type Fields } from './gateway-event.ts';
import { respond, servePlain } from './messages.ts';
import { awaitedCallback, type Callback, callerOf } from './own-function.ts';
import type { Handler } from './serve.ts';

class FunctionContext {
  statusCode = 200;
  headerValues: Fields = {};
  /** The function has called `succeed` or `fail`. */
  hasEnded = false;
  readonly cloud: unknown;
  readonly #callback: Callback;

  constructor(cloud: unknown, callback: Callback) {
    this.cloud = cloud;
    this.#callback = callback;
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

  readonly end: Callback = (error, result) => {
    this.hasEnded = true;
    // With a status of its own, a failure is the function's answer and no fault.
    if (error === undefined || error === null || this.statusCode === 200)
      this.#callback(error, result);
    else this.#callback(undefined, error instanceof Error ? error.toString() : error);
  };

  succeed(result: unknown): void {
    this.end(undefined, result);
  }

  fail(error: unknown): void {
    this.end(error ?? 'The function failed.');
  }
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const run = callerOf(own, settings);
  return servePlain(async ({ method, headers, query, body = {}, bytes }, { cloud, subPath }) => {
    const { callback, calledBack } = awaitedCallback();
    const context = new FunctionContext(cloud, callback);
    const returned = settings.takesValue
      ? run(cloud, bytes.toString(), context.end)
      : run(cloud, { body, headers, method, query, path: subPath }, context, context.end);
    const result: unknown = await returned;
    const waits = context.hasEnded || (result === undefined && !(returned instanceof Promise));
    const answer = waits ? await calledBack : result;
    return respond(
      context.statusCode,
      context.headerValues,
      answer === context ? undefined : answer,
    );
  });
}
