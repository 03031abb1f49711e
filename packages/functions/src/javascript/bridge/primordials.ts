/**
 * Built-ins captured before user code runs. The bridge shares its realm with the user's function, which
 * may replace `Array.prototype.map`, `JSON.parse` or `Promise.prototype.then`. So the bridge, except
 * for the web globals, uses only these copies and avoids syntax that looks up methods implicitly:
 * `for…of`, spread, array destructuring, `instanceof`, and `await` or templates on objects.
 */
/* oxlint-disable typescript/unbound-method -- every method here is called through `apply` with its receiver */
export const { apply } = Reflect;
export const { defineProperty, freeze, getPrototypeOf, keys } = Object;
const { setPrototypeOf } = Object;
export const { isArray } = Array;
export const { parse, stringify } = JSON;
export const { isFinite } = Number;
export const { imul } = Math;
export const toText = String;
export const toNumber = Number;
export const { now } = Date;
export const ErrorConstructor = Error;
export const TypeErrorConstructor = TypeError;
export const PromiseConstructor = Promise;
export const RangeErrorConstructor = RangeError;
const ArrayConstructor = Array;
export const Bytes = Uint8Array;

export const objectPrototype = Object.prototype;
const arrayPrototype = Array.prototype;
export const promisePrototype = Promise.prototype;
export const datePrototype = Date.prototype;
export const errorPrototype = Error.prototype;

type Method<Receiver, Rest extends readonly unknown[], Result> = (
  this: Receiver,
  ...rest: Rest
) => Result;

function uncurry<Receiver, Rest extends readonly unknown[], Result>(
  method: Method<Receiver, Rest, Result>,
): (receiver: Receiver, ...rest: Rest) => Result {
  return (receiver, ...rest) => apply(method, receiver, rest);
}

/**
 * The getter behind a property of a built-in prototype; throws when the receiver is of another
 * kind.
 */
function getterOf(prototype: object, property: PropertyKey): (receiver: unknown) => unknown {
  const getter = Object.getOwnPropertyDescriptor(prototype, property)?.get;
  if (getter === undefined) throw new ErrorConstructor('A built-in getter is missing.');
  return (receiver) => apply(getter, receiver, []);
}

const isPrototype = uncurry(Object.prototype.isPrototypeOf);
export const isPrototypeOf = (prototype: object, value: unknown): boolean =>
  isPrototype(prototype, value as object);
export const describeKind = uncurry(Object.prototype.toString);
export const charCodeAt = uncurry(String.prototype.charCodeAt);
export const isWellFormed = uncurry(String.prototype.isWellFormed);
export const includes = uncurry(String.prototype.includes);
export const slice = uncurry(String.prototype.slice);
export const startsWith = uncurry(String.prototype.startsWith);
export const endsWith = uncurry(String.prototype.endsWith);
export const indexOf = uncurry(String.prototype.indexOf);
export const padEnd = uncurry(String.prototype.padEnd);
export const forEachOfMap = uncurry(Map.prototype.forEach);
export const forEachOfSet = uncurry(Set.prototype.forEach);
const isoText = uncurry(Date.prototype.toISOString);
const timeOf = uncurry(Date.prototype.getTime);
export const isInvalidDate = (date: Date): boolean => !isFinite(timeOf(date));
export const toIsoText = (date: Date): string =>
  isInvalidDate(date) ? 'Invalid Date' : isoText(date);
const DateConstructor = Date;
export const isoTextAt = (ms: number): string => isoText(new DateConstructor(ms));
export const subscribe = uncurry(Promise.prototype.then<void, void>);

/** The type name of a typed array, otherwise `undefined`. User code cannot spoof it. */
export const typedArrayName = getterOf(getPrototypeOf(Uint8Array.prototype), Symbol.toStringTag);
const typedArrayLength = getterOf(getPrototypeOf(Uint8Array.prototype), 'length');
export const offsetOf = getterOf(getPrototypeOf(Uint8Array.prototype), 'byteOffset');
export const arrayBufferLengthOf = getterOf(ArrayBuffer.prototype, 'byteLength');

/** The value as bytes when it is a `Uint8Array` or an `ArrayBuffer`. */
export function asBytes(value: object): Uint8Array | undefined {
  if (typedArrayName(value) === 'Uint8Array') return value as Uint8Array;
  try {
    arrayBufferLengthOf(value);
  } catch {
    return undefined;
  }
  return new Bytes(value as ArrayBuffer);
}

export function lengthOf(array: Uint8Array | Int32Array | Float64Array): number {
  return typedArrayLength(array) as number;
}

const weakGet = uncurry(WeakMap.prototype.get);
const weakSet = uncurry(WeakMap.prototype.set);

/** Attaches data to objects in a way that user code can neither read nor forge. */
export function privateTable<Value>(): {
  readonly get: (key: unknown) => Value | undefined;
  readonly set: (key: object, value: Value) => void;
} {
  const table = new WeakMap<object, unknown>();
  return {
    get: (key) => weakGet(table, key as object) as Value | undefined,
    set: (key, value) => {
      weakSet(table, key, value);
    },
  };
}

/** An array without a prototype, so that setters on `Array.prototype` cannot intercept writes. */
export function list<Element>(): Element[] {
  return setPrototypeOf([] as Element[], null) as Element[];
}

/** A {@link list} with room for this many elements. */
export function listOfLength<Element>(length: number): Element[] {
  return setPrototypeOf(new ArrayConstructor<Element>(length), null) as Element[];
}

/** Turns a {@link list} into an ordinary array for user code. */
export function asArray<Element>(elements: Element[]): Element[] {
  return setPrototypeOf(elements, arrayPrototype) as Element[];
}
