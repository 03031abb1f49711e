/**
 * The call that the instance serves, for the libraries that reach it without an argument.
 */
interface RunningCall {
  request?: Request | undefined;
  cookies?: Headers | undefined;
  waitUntil?: (promise: unknown) => void;
}

export const running: RunningCall = {};

/** The headers whose `Set-Cookie` the response will get. */
export const cookiesOfResponse = (): Headers => (running.cookies ??= new Headers());

// The `waitUntil` of the package `@vercel/functions` looks here, and otherwise does nothing.
Reflect.set(globalThis, Symbol.for('@vercel/request-context'), { get: () => running });
