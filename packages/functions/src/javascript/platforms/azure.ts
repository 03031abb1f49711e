/**
 * The form `azure`: the functions that `@azure/functions` registers in model 4, or an export of model 3.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import {
  headersWithCookies,
  inputOf,
  metadataOf,
  serveInputs,
  serveRequests,
  sharedContextOf,
} from './azure-3.ts';
import { matcherOf } from './azure-route.ts';
import { type Fields, isFields } from './gateway-event.ts';
import { respond, WITHOUT_BODY } from './messages.ts';
import { type Caller, callerOf, levels, Registry } from './own-function.ts';
import { type Handler, type HandlerContext, serve } from './serve.ts';

const registry = new Registry<{ readonly options: Fields; readonly isHttp: boolean }>();

const registering =
  (isHttp: boolean, fixed: Fields = {}) =>
  (name: string, given: unknown): void => {
    const options = { ...(isFields(given) ? given : { handler: given }), ...fixed, name };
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
    const { body, jsonBody } = init;
    const status = Number(init['status'] ?? 200);
    const headers = headersWithCookies(init);
    const isJson = jsonBody !== undefined && jsonBody !== null && !WITHOUT_BODY.has(status);
    if (isJson && !headers.has('content-type')) headers.set('content-type', 'application/json');
    const content = isJson ? JSON.stringify(jsonBody) : body;
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `Response` takes any value, as text
    super(WITHOUT_BODY.has(status) ? null : (content as string), { status, headers });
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

const contextOf = (context: HandlerContext, trigger: Fields, triggerMetadata: Fields): object => ({
  ...levels,
  ...sharedContextOf(context),
  functionName: trigger['name'],
  triggerMetadata,
  extraInputs: new Map(),
  extraOutputs: new Map(),
  options: { trigger, extraInputs: [], extraOutputs: [] },
});

function withAzureMembers(request: Request, params: Fields): Request {
  const copy = request.clone.bind(request);
  const query = new URL(request.url).searchParams;
  const clone = () => withAzureMembers(copy(), params);
  return Object.assign(request, { query, params, user: null, clone });
}

function serveHttp(run: Caller, trigger: Fields): Handler {
  const { methods: named, route } = trigger;
  const given: readonly unknown[] = Array.isArray(named) ? named : ['GET', 'POST'];
  const methods = given.map((method) => String(method).toUpperCase());
  const match = typeof route === 'string' ? matcherOf(route) : undefined;
  return serve(async (request, call) => {
    const ofRoute = call.isAtUrl && match ? match(new URL(request.url), call) : {};
    if (ofRoute === undefined) return respond(404, {}, undefined);
    if (call.isAtUrl && methods.length > 0 && !methods.includes(request.method))
      return respond(405, { allow: methods.join(', ') }, undefined);
    const own = withAzureMembers(request, { ...ofRoute, ...call.params });
    const result = await run(call.cloud, own, contextOf(call, trigger, {}));
    if (result instanceof Response) return result;
    if (isFields(result)) return new HttpResponse(result);
    return respond((result ?? undefined) === undefined ? 204 : 200, {}, result);
  });
}

const serveMessages =
  (run: Caller, trigger: Fields): Handler =>
  async (event, context) => {
    const payload = inputOf(event);
    const input =
      trigger['cardinality'] === 'many' && !Array.isArray(payload) ? [payload] : payload;
    return run(context.cloud, input, contextOf(context, trigger, metadataOf(input, context)));
  };

/** @public The entry of an artifact imports this by its path. */
export function adapt(exported: unknown, settings: AdapterSettings): Handler {
  const { registered, takesValue, takesCallback = false, inputName } = settings;
  if (registered === undefined) {
    const run = callerOf(exported, settings);
    return (takesValue ? serveInputs : serveRequests)(run, takesCallback, inputName);
  }
  const { options, isHttp } = registry.take(registered.name);
  const { handler, ...trigger } = options;
  return (isHttp ? serveHttp : serveMessages)(callerOf(handler, settings), trigger);
}
