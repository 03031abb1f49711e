/**
 * The author's function as an adapter calls it.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';

export type OwnFunction = (...values: readonly unknown[]) => unknown;

export const isFunction = (value: unknown): value is OwnFunction => typeof value === 'function';

/** Calls the function with the platform's arguments, and `cloud` between them where the signature has it. */
export type Caller = (cloud: unknown, ...values: readonly unknown[]) => unknown;

/** Throws while the module loads if the export is not a function, so that a deploy is refused. */
export function callerOf(own: unknown, { form, cloudPosition }: AdapterSettings): Caller {
  if (!isFunction(own))
    throw new TypeError(`The form ${form} needs a function, and the export is ${typeof own}.`);
  return (cloud, ...values) => {
    if (cloudPosition === undefined) return own(...values);
    const before = Array.from({ length: cloudPosition }, (_, index) => values[index]);
    return own(...before, cloud, ...values.slice(cloudPosition));
  };
}

export type Callback = (error?: unknown, result?: unknown) => void;

/** A callback in Node's style, and the promise that its first call settles. */
export function awaitedCallback(): { callback: Callback; calledBack: Promise<unknown> } {
  const { promise, resolve, reject } = Promise.withResolvers<unknown>();
  // The function may end in another way, and then nothing awaits this.
  promise.catch(() => undefined);
  return {
    callback: (error, result) => {
      if (error === undefined || error === null) resolve(result);
      else reject(typeof error === 'string' ? new Error(error) : error);
    },
    calledBack: promise,
  };
}

/** The functions that a source gives to a platform's library, by name. */
export class Registry<Entry> {
  readonly #entries = new Map<string, Entry>();

  add(name: string, entry: Entry): void {
    this.#entries.set(name, entry);
  }

  /** Throws unless the name, or the lack of one, means exactly one function. */
  take(name: string | undefined): Entry {
    const [only, other] = this.#entries.values();
    const entry =
      name === undefined ? (other === undefined ? only : undefined) : this.#entries.get(name);
    if (entry !== undefined) return entry;
    const names = [...this.#entries.keys()].join(', ') || 'no function';
    throw new Error(`While it loads, the source registers ${names}. Name one of them in "export".`);
  }
}

/** The methods of all platforms' loggers. */
export const levels = {
  fatal: console.error,
  error: console.error,
  warn: console.warn,
  info: console.info,
  verbose: console.debug,
  debug: console.debug,
  trace: console.debug,
};

export const log = Object.assign((...values: readonly unknown[]) => console.log(...values), levels);
