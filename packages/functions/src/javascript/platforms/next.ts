/**
 * Stands in for `next/server` and `next/headers`. The package itself has machine code, and needs its own server.
 */
import { NextCookies } from './request-cookies.ts';
import { cookiesOfResponse, running } from './running-call.ts';

function nextUrlOf(href: string): URL {
  const url = new URL(href);
  return Object.assign(url, { basePath: '', locale: '', clone: () => nextUrlOf(url.href) });
}

/** Gives a request the members of a `NextRequest`. */
export function addNextMembers(request: Request): void {
  Object.assign(request, {
    nextUrl: nextUrlOf(request.url),
    cookies: new NextCookies(request.headers),
  });
}

/** Next.js 15 gives a promise where earlier versions, and other platforms, give the object. */
export function alsoAwaitable<Value extends object>(value: Value, awaited: object): Value {
  const promise = Promise.resolve(awaited);
  // oxlint-disable-next-line unicorn/no-thenable -- both ways of reading it must work
  return Object.defineProperty(value, 'then', { value: promise.then.bind(promise) });
}

class NextRequest extends Request {
  constructor(...values: ConstructorParameters<typeof Request>) {
    super(...values);
    addNextMembers(this);
  }
}

class NextResponse extends Response {
  readonly cookies = new NextCookies(undefined, this.headers);

  static override json(value: unknown, init?: ResponseInit): NextResponse {
    const response = Response.json(value, init);
    return new NextResponse(response.body, response);
  }

  static override redirect(url: string | URL, init: number | ResponseInit = {}): NextResponse {
    const { status = 307, headers: given } = typeof init === 'number' ? { status: init } : init;
    const headers = new Headers(given);
    if (![301, 302, 303, 307, 308].includes(status))
      throw new RangeError(`${status} is not the status of a redirect.`);
    headers.set('location', new URL(url).href);
    return new NextResponse(null, { status, headers });
  }
}

function ofCall(name: string) {
  if (running.request !== undefined) return { ...running, request: running.request };
  throw new Error(`${name} works only in a function that gets a Request.`);
}

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  NextRequest,
  NextResponse,
  after: (task: unknown): void =>
    ofCall('after').waitUntil?.(
      typeof task === 'function' ? Promise.resolve().then(() => task()) : task,
    ),
  connection: async (): Promise<void> => undefined,
  headers(): Headers {
    const { headers } = ofCall('headers').request;
    return alsoAwaitable(new Headers(headers), headers);
  },
  cookies(): NextCookies {
    const { request } = ofCall('cookies');
    const make = () => new NextCookies(request.headers, cookiesOfResponse());
    return alsoAwaitable(make(), make());
  },
};
