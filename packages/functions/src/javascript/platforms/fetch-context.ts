/**
 * The form `fetch` of functions that get a context in place of `env`: those of Netlify and Vercel, the route
 * handlers of Next.js, which are named after their methods, and the functions of Cloudflare Pages.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { dueTimeOf, isFields } from './gateway-event.ts';
import { addNextMembers, alsoAwaitable } from './next.ts';
import { type Caller, callerOf } from './own-function.ts';
import { netlifyCookiesOf } from './request-cookies.ts';
import { cookiesOfResponse } from './running-call.ts';
import { type Call, type Handler, POSTED } from './serve.ts';
import { asObject as env } from './variables.ts';
import { serveWeb, type WorkerContext } from './web-handler.ts';

const ANY = '*';

/** By method. `own` is one function, or the exports of the source. */
function callersOf(own: unknown, settings: AdapterSettings): ReadonlyMap<string, Caller> {
  const { routes } = settings;
  if (routes === undefined) return new Map([[ANY, callerOf(own, settings)]]);
  return new Map(
    routes.map(({ method, name, cloudPosition }) => [
      method,
      callerOf(Reflect.get(new Object(own), name), { ...settings, cloudPosition }),
    ]),
  );
}

/** As Next.js answers a method that has no function. */
function answerWithout(method: string, callers: ReadonlyMap<string, Caller>): Response {
  if (method !== 'OPTIONS') return new Response(null, { status: 405 });
  const all = new Set([...callers.keys(), 'OPTIONS', ...(callers.has('GET') ? ['HEAD'] : [])]);
  return new Response(null, { status: 204, headers: { allow: [...all].toSorted().join(', ') } });
}

/** The parameters of the endpoint's path and of Netlify's `config.path`, which may lie below it. */
function paramsOf(
  url: URL,
  { params, subPath, restParam }: Call,
  { paths = [], routes }: AdapterSettings,
): object {
  const matches = paths.flatMap((path) =>
    [url.pathname, subPath].map((pathname) =>
      new URLPattern({ pathname: path }).exec({ pathname }),
    ),
  );
  // A route has the rest of a path as a list.
  const rest = routes && restParam !== undefined && { [restParam]: params[restParam]?.split('/') };
  const own = { ...matches.find(Boolean)?.pathname.groups, ...params, ...rest };
  return alsoAwaitable(own, { ...own });
}

function contextOf(request: Request, shared: WorkerContext, call: Call, settings: AdapterSettings) {
  const url = new URL(request.url);
  return {
    ...shared,
    request,
    url,
    params: paramsOf(url, call, settings),
    // A function may take its second argument for `env`. Logged or returned, it must not show the variables.
    __proto__: { env, __proto__: env },
    data: {},
    ip: call.sourceIp,
    geo: {},
    requestId: call.awsRequestId,
    site: { name: call.functionName, url: url.origin },
    deploy: { context: 'production', published: true },
    cookies: netlifyCookiesOf(request.headers, cookiesOfResponse()),
    log: (...values: readonly unknown[]) => console.log(...values),
    json: (value: unknown, init?: ResponseInit) => Response.json(value, init),
  };
}

/** @public The entry of an artifact imports this by its path. */
export function adapt(own: unknown, settings: AdapterSettings): Handler {
  const { isNetlify = false, takesOnlyContext = false } = settings;
  const callers = callersOf(own, settings);
  async function fetch(request: Request, shared: WorkerContext, call: Call): Promise<unknown> {
    const { method } = request;
    const run =
      callers.get(method) ??
      callers.get(ANY) ??
      (method === 'HEAD' ? callers.get('GET') : undefined) ??
      // Without a URL nobody has chosen the method. An endpoint for one method means the only function.
      (!call.isAtUrl || (call.isAnyMethod !== true && callers.size === 1)
        ? callers.values().next().value
        : undefined);
    if (run === undefined) return answerWithout(method, callers);
    const context = contextOf(request, shared, call, settings);
    addNextMembers(Object.assign(request, { ip: call.sourceIp, geo: {} }));
    const returned = await run(shared.cloud, ...(takesOnlyContext ? [] : [request]), context);
    return isNetlify ? (returned ?? new Response(null, { status: 204 })) : returned;
  }
  const handler = serveWeb({ fetch }, settings);
  return (event, context) =>
    isNetlify && isFields(event) && dueTimeOf(event) !== undefined
      ? handler({ ...event, [POSTED]: { next_run: event['nextTime'] ?? null } }, context)
      : handler(event, context);
}
