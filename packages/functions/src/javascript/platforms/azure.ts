/**
 * The form `azure`: the functions that `@azure/functions` registers in model 4, or an export of model 3.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import {
  headersWithCookies,
  inputOf,
  serveInputs,
  serveRequests,
  sharedContextOf,
} from './azure-3.ts';
import { type Fields, isFields } from './gateway-event.ts';
import { respond } from './messages.ts';
import { type Caller, callerOf, levels, Registry } from './own-function.ts';
import { type Call, type Handler, type HandlerContext, serve } from './serve.ts';

const registry = new Registry<{ readonly options: Fields; readonly isHttp: boolean }>();

const registering =
  (isHttp: boolean, defaults: Fields = {}) =>
  (name: string, given: unknown): void => {
    const options = { ...defaults, ...(isFields(given) ? given : { handler: given }) };
    registry.add(name, { options, isHttp });
  };

const refusing = (what: string) =>
  new Proxy(
    {},
    {
      get: (_, name) => () => {
        throw new Error(`There is no ${what}.${String(name)} here. Use cloud, or fetch.`);
      },
    },
  );

class HttpResponse extends Response {
  constructor(init: Fields = {}) {
    const { status = 200, body, jsonBody } = init;
    const headers = headersWithCookies(init);
    if (jsonBody !== undefined && !headers.has('content-type'))
      headers.set('content-type', 'application/json');
    const content = jsonBody === undefined ? body : JSON.stringify(jsonBody);
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `Response` takes any value, as text
    super(status === 204 ? null : (content as string), { status: Number(status), headers });
  }
}

const METHODS = { get: 'GET', post: 'POST', put: 'PUT', patch: 'PATCH', deleteRequest: 'DELETE' };
const FOR_INPUTS = [
  'timer',
  'storageQueue',
  'serviceBusQueue',
  'serviceBusTopic',
  'eventHub',
  'eventGrid',
];

/** @public An artifact has this in place of `@azure/functions`. */
export const standIn = {
  app: {
    http: registering(true),
    ...Object.fromEntries(
      Object.entries(METHODS).map(([name, one]) => [name, registering(true, { methods: [one] })]),
    ),
    ...Object.fromEntries(FOR_INPUTS.map((name) => [name, registering(false)])),
    setup: () => undefined,
    hook: refusing('app.hook'),
  },
  input: refusing('binding input'),
  output: refusing('binding output'),
  HttpResponse,
};

const contextOf = (context: HandlerContext): object => ({
  ...levels,
  ...sharedContextOf(context),
  triggerMetadata: {},
});

/** The parameters of a `route` such as `users/{id:int?}`, if the path below the endpoint has them. */
function routeParamsOf(route: unknown, { subPath }: Call): Fields {
  const parts = subPath.split('/').filter((part) => part !== '');
  const pattern = typeof route === 'string' ? route.split('/') : [];
  // The endpoint's own path may have the route's first segments.
  const skipped = parts[0] === pattern[0] ? 0 : pattern.findIndex((one) => one.startsWith('{'));
  const found = pattern.slice(Math.max(skipped, 0)).flatMap((segment, at) => {
    const [, rest, name] = /^\{(\*)?(\w+)/u.exec(segment) ?? [];
    const value = rest === undefined ? parts[at] : parts.slice(at).join('/');
    return name === undefined || value === undefined ? [] : [[name, decodeURIComponent(value)]];
  });
  return Object.fromEntries(found);
}

const serveHttp = (run: Caller, { methods, route }: Fields): Handler =>
  serve(async (request, call) => {
    if (call.isAtUrl && Array.isArray(methods) && !methods.includes(request.method))
      return respond(405, { allow: methods.join(', ') }, undefined);
    const params = { ...routeParamsOf(route, call), ...call.params };
    Object.assign(request, { query: new URL(request.url).searchParams, params, user: null });
    const result = await run(call.cloud, request, contextOf(call));
    if (result instanceof Response) return result;
    if (isFields(result)) return new HttpResponse(result);
    return respond(result === undefined ? 204 : 200, {}, result);
  });

/** @public The entry of an artifact imports this by its path. */
export function adapt(exported: unknown, settings: AdapterSettings): Handler {
  const { registered, takesValue, takesCallback = false } = settings;
  if (registered === undefined)
    return (takesValue ? serveInputs : serveRequests)(callerOf(exported, settings), takesCallback);
  const { options, isHttp } = registry.take(registered.name);
  const run = callerOf(options['handler'], settings);
  if (isHttp) return serveHttp(run, options);
  return async (event, context) => run(context.cloud, inputOf(event), contextOf(context));
}
