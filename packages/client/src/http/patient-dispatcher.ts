/**
 * Node's `fetch` gives up on an answer after five minutes, and an invocation may take ten. Its option
 * `dispatcher` lifts that limit for one request, and keeps the program's own proxy and connections.
 */
interface Dispatcher {
  dispatch(options: object, handler: unknown): boolean;
}

/** Where `fetch` looks for its dispatcher, by the major version of undici: from 8 on, and before. */
const KEYS = ['undici.globalDispatcher.2', 'undici.globalDispatcher.1'] as const;

const fieldOf = (value: unknown, key: string | symbol): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;

const isDispatcher = (value: unknown): value is Dispatcher =>
  typeof fieldOf(value, 'dispatch') === 'function';

/** Further options of `fetch`; none in a browser. Node has its dispatcher once a `Headers` has been made. */
export function withoutTimeLimit(): object {
  const version = ['process', 'versions', 'undici'].reduce<unknown>(fieldOf, globalThis);
  if (typeof version !== 'string') return {};
  const own = fieldOf(globalThis, Symbol.for(KEYS[Number.parseInt(version, 10) >= 8 ? 0 : 1]));
  if (!isDispatcher(own)) return {};
  const dispatcher: Dispatcher & { isMockActive: unknown } = {
    dispatch: (options, handler) => own.dispatch({ ...options, headersTimeout: 0 }, handler),
    // `fetch` gives a mock the body as it was passed.
    isMockActive: fieldOf(own, 'isMockActive'),
  };
  return { dispatcher };
}
