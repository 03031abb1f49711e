/**
 * `node:async_hooks` in an artifact. An isolate has no hooks for promises, so the build turns each `await` into
 * a call of `then`, and this module makes `then` and the timers carry the stores to their callbacks.
 */
type Callback = (this: unknown, ...values: never[]) => unknown;
type Stores = ReadonlyMap<object, unknown>;

interface Shared {
  current: Stores;
  readonly bind: (callback: unknown) => unknown;
  /** Leaves all stores once the code that runs now has ended. */
  readonly clearSoon: () => void;
}

/** The bridge binds the callback of `cloud.update` through this. In the Lab, all artifacts share one realm. */
const SHARED = Symbol.for('stormglass.asyncContext');
const NONE: Stores = new Map();
const TIMERS = { setTimeout, setInterval, setImmediate };

function runIn(
  stores: Stores,
  callback: Callback,
  self: unknown,
  values: readonly unknown[],
): unknown {
  const before = shared.current;
  shared.current = stores;
  try {
    return Reflect.apply(callback, self, values);
  } finally {
    shared.current = before;
  }
}

const isCallback = (value: unknown): value is Callback => typeof value === 'function';

function bind(callback: unknown): unknown {
  if (!isCallback(callback)) return callback;
  const stores = shared.current;
  return function bound(this: unknown, ...values: readonly unknown[]): unknown {
    return runIn(stores, callback, this, values);
  };
}

function carryStores(): Shared {
  const then: Callback = Reflect.get(Promise.prototype, 'then');
  Reflect.set(Promise.prototype, 'then', function carrying(this: unknown, ...all: unknown[]) {
    return Reflect.apply(then, this, all.map(bind));
  });
  const clear = (): void => {
    shared.current = NONE;
  };
  const clearSoon = (): void => void Reflect.apply(then, Promise.resolve(), [clear]);
  const made = { current: NONE, bind, clearSoon };
  Object.defineProperty(Promise, SHARED, { value: made });
  return made;
}

const shared: Shared = Reflect.get(Promise, SHARED) ?? carryStores();

for (const [name, timer] of Object.entries(TIMERS)) {
  Reflect.set(globalThis, name, (callback: unknown, ...rest: readonly unknown[]) =>
    Reflect.apply(timer, undefined, [bind(callback), ...rest]),
  );
}

class AsyncLocalStorage {
  static readonly bind = bind;

  static snapshot(): unknown {
    return bind((callback: Callback, ...values: never[]) => callback(...values));
  }

  readonly name: string;
  readonly #defaultValue: unknown;
  /** `disable` replaces it, and so ends the stores of all contexts. */
  #key = {};

  constructor({ name = '', defaultValue }: { name?: string; defaultValue?: unknown } = {}) {
    this.name = name;
    this.#defaultValue = defaultValue;
  }

  getStore(): unknown {
    return shared.current.has(this.#key) ? shared.current.get(this.#key) : this.#defaultValue;
  }

  run(store: unknown, callback: Callback, ...values: readonly unknown[]): unknown {
    return runIn(new Map(shared.current).set(this.#key, store), callback, undefined, values);
  }

  exit(callback: Callback, ...values: readonly unknown[]): unknown {
    return this.run(undefined, callback, ...values);
  }

  enterWith(store: unknown): void {
    shared.current = new Map(shared.current).set(this.#key, store);
    // Outside any callback nothing would take the store back, and the next call would find it.
    shared.clearSoon();
  }

  disable(): void {
    this.#key = {};
  }
}

class AsyncResource {
  static readonly bind = bind;
  readonly #stores = shared.current;

  runInAsyncScope(callback: Callback, self?: unknown, ...values: readonly unknown[]): unknown {
    return runIn(this.#stores, callback, self, values);
  }

  bind(callback: Callback): unknown {
    return runIn(this.#stores, bind, undefined, [callback]);
  }

  emitDestroy(): this {
    return this;
  }
}

/** @public The build of an artifact requires this by its path. */
export const standIn = { AsyncLocalStorage, AsyncResource };
