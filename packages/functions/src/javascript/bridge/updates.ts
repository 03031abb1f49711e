/**
 * Keeps a call's updates of one key in order. An update is a read and a put with user code in between, so
 * two that overlap would read the same value, and the end of the call would cut off one that is not awaited.
 */
import { PromiseConstructor, TypeErrorConstructor } from './primordials.ts';

interface OpenUpdates {
  /** By key, the function that hands the key on when its last update ends. */
  readonly last: Record<string, { next: (() => void) | undefined } | undefined>;
  count: number;
  onEnded: (() => void) | undefined;
}

/** By slot. An isolate serves one call at a time, but in the Lab and in tests calls share the bridge. */
const open = { __proto__: null } as unknown as Record<number, OpenUpdates | undefined>;

function updatesOf(slot: number): OpenUpdates {
  const last = { __proto__: null } as unknown as OpenUpdates['last'];
  return (open[slot] ??= { last, count: 0, onEnded: undefined });
}

/** The key whose `change` is on the stack. After its first `await`, it looks like any other code. */
let changing: string | undefined;

const ASYNC_CONTEXT = Symbol.for('stormglass.asyncContext');

/** Binds a callback to the stores of `AsyncLocalStorage`, if the function's artifact has that class. */
export function inAsyncContext<Callback>(callback: Callback): Callback {
  const holder = PromiseConstructor as { [ASYNC_CONTEXT]?: { bind(own: Callback): Callback } };
  return holder[ASYNC_CONTEXT]?.bind(callback) ?? callback;
}

export function callChange(
  key: string,
  change: (value: unknown) => unknown,
  value: unknown,
): unknown {
  changing = key;
  try {
    return change(value);
  } finally {
    changing = undefined;
  }
}

/** Runs `update` once the call's earlier updates of the key have ended. */
export async function inTurn<Value>(
  slot: number,
  key: string,
  update: () => Promise<Value>,
): Promise<Value> {
  if (key === changing) {
    throw new TypeErrorConstructor(
      'cloud.update: a key cannot be updated inside its own change, which would wait for itself. ' +
        'Return the new value instead.',
    );
  }
  const updates = updatesOf(slot);
  const before = updates.last[key];
  const own: NonNullable<typeof before> = { next: undefined };
  updates.last[key] = own;
  updates.count += 1;
  try {
    if (before !== undefined)
      await new PromiseConstructor<void>((resolve) => (before.next = resolve));
    return await update();
  } finally {
    if (own.next === undefined) delete updates.last[key];
    else own.next();
    updates.count -= 1;
    if (updates.count === 0) {
      delete open[slot];
      updates.onEnded?.();
    }
  }
}

/** Whether the call has updates in progress. If so, `then` runs after the last. */
export function awaitsUpdates(slot: number, then: () => void): boolean {
  const updates = open[slot];
  if (updates === undefined) return false;
  updates.onEnded = then;
  return true;
}
