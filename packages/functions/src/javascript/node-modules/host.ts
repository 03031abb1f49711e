/**
 * The way from an artifact to the services of its host, and the bytes that cross there.
 */
type AskHost = (service: 'crypto' | 'zlib', ...values: readonly unknown[]) => never;

export type Data = string | ArrayBufferView | ArrayBuffer;
export type Callback<Value> = (error: unknown, value?: Value) => void;

/** The bridge defines it with any web global but `console`, and `node:buffer` names `atob`. */
const ASK_HOST = Symbol.for('stormglass.askHost');
const hostOf = (): AskHost | undefined => Reflect.get(globalThis, ASK_HOST);

/** False in the Lab. */
export const hasHost = (): boolean => hostOf() !== undefined;

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the operation decides the type
export function ask<Value>(service: 'crypto' | 'zlib', ...values: readonly unknown[]): Value {
  const host = hostOf();
  if (host === undefined) throw new Error(`This part of node:${service} runs only on a server.`);
  return host(service, ...values);
}

export function viewOf(data: Data, encoding?: BufferEncoding): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (data instanceof Uint8Array) return data;
  if (ArrayBuffer.isView(data))
    return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  const error = new TypeError(`The data must be a string or bytes; got ${typeof data}.`);
  throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
}

/** A copy in a buffer of its own, since a view crosses with its whole buffer. */
export const bytesOf = (data: Data, encoding?: BufferEncoding): Uint8Array =>
  new Uint8Array(viewOf(data, encoding));

export function encoded(bytes: Uint8Array, encoding?: BufferEncoding | 'buffer'): Buffer | string {
  const buffer = Buffer.from(bytes);
  return !encoding || encoding === 'buffer' ? buffer : buffer.toString(encoding);
}

/** The form of a function that takes a callback after its arguments. */
export const withCallback =
  <Values extends unknown[], Value>(compute: (...values: Values) => Value) =>
  (...all: [...Values, Callback<Value>]): void => {
    const callback = all.at(-1);
    if (typeof callback !== 'function')
      throw new TypeError('The last argument must be a callback.');
    void new Promise((resolve) =>
      resolve(Reflect.apply(compute, undefined, all.slice(0, -1))),
    ).then(
      (value) => Reflect.apply(callback, undefined, [null, value]),
      (error: unknown) => Reflect.apply(callback, undefined, [error]),
    );
  };
