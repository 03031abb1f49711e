/**
 * Shared by the web globals: their channel to the host's services, and helpers that define them. The
 * services hold no state of any call, so the web globals need no primordials: a function that patches
 * built-ins harms only itself.
 */
import { toBase64 } from './base64.ts';

/** The services that answer with an {@link Answer}. */
export type ComputingService = 'crypto' | 'zlib';

/** A value, or the error that Node threw. */
export type Answer =
  | { readonly value: unknown }
  | { readonly name: string; readonly message: string; readonly code: string | undefined };

/** The services that every host must provide. */
export type WebServiceName =
  | 'parseUrl'
  | 'changeUrl'
  | 'parseQuery'
  | 'formatQuery'
  | 'encodeText'
  | 'decodeText'
  | 'findEncoding'
  | 'encodeBase64'
  | 'decodeBase64'
  | 'buffer'
  | 'library'
  | ComputingService
  | 'randomBytes'
  | 'randomUuid'
  | 'now'
  | 'copy';
export type CallWebService = (name: WebServiceName, ...values: readonly unknown[]) => unknown;

let hostServices: CallWebService | undefined;

export function connectWeb(call: CallWebService): void {
  hostServices = call;
  // Node's modules in an artifact call these. Artifacts are stored, so the operations must stay as they are.
  Object.defineProperty(globalThis, Symbol.for('stormglass.askHost'), { value: askHost });
  Object.defineProperty(globalThis, Symbol.for('stormglass.buffer'), {
    value: (...values: readonly unknown[]) => callService('buffer', ...values),
  });
}

const PLACEHOLDER_START = 'secret-';
/** The same in base64 with the standard alphabet. */
const DECODED_START = 'secret+';
const CHECKED_HERE_BYTES_MAX = 8_192;

/**
 * Whether short bytes lack the start of a secret's placeholder, also in base64. Each part of a hash is
 * checked, and the way to the host costs far more than hashing it. The host decides about all other bytes.
 */
function lacksPlaceholder(bytes: unknown): boolean {
  if (!(bytes instanceof Uint8Array) || bytes.length > CHECKED_HERE_BYTES_MAX) return false;
  const text: string = Reflect.apply(String.fromCharCode, undefined, bytes);
  return !text.includes(PLACEHOLDER_START) && !toBase64(bytes).includes(DECODED_START);
}

/** Throws what Node has thrown. An error with the name of a `DOMException` is a plain one here. */
export function askHost(service: ComputingService, ...values: readonly unknown[]): unknown {
  if (values[0] === 'node.check' && lacksPlaceholder(values[1])) return undefined;
  const answer = callService(service, ...values) as Answer | undefined;
  if (answer === undefined) throw new RangeError('Maximum call stack size exceeded');
  if ('value' in answer) return answer.value;
  const { name, message, code } = answer;
  const kind = [TypeError, RangeError].find((one) => one.name === name);
  throw Object.assign(new (kind ?? Error)(message), !kind && { name }, code && { code });
}

/** Returns `undefined` if the host rejects the arguments. */
export const callService: CallWebService = (name, ...values) => {
  // A symbol that crosses by itself ends the process.
  for (let index = 0; index < values.length; index += 1)
    if (typeof values[index] === 'symbol')
      throw new TypeError('A symbol is not a valid value for this.');
  return hostServices?.(name, ...values);
};

/** The method by which a class gives `structuredClone` its copy. */
export const CLONE = Symbol('clone');

/** Defines globals as browsers do: writable and not enumerable. */
export function provide(values: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(values)) {
    Object.defineProperty(globalThis, name, {
      value,
      writable: true,
      configurable: true,
      enumerable: false,
    });
  }
}

/** Sets the name that `Object.prototype.toString` shows for instances of the class. */
export function label(constructor: { readonly prototype: object }, name: string): void {
  Object.defineProperty(constructor.prototype, Symbol.toStringTag, {
    value: name,
    configurable: true,
  });
}
