/**
 * Shared by the web globals: their channel to the host's services, and helpers that define them. The
 * services hold no state of any call, so the web globals need no primordials: a function that patches
 * built-ins harms only itself.
 */
import { toBase64 } from './base64.ts';

/** The services that answer with an {@link Answer}. */
export type ComputingService = 'crypto' | 'zlib';

/** A value, or the error that Node threw. Bytes need no wrapper, and cross faster without one. */
export type Answer =
  | Uint8Array
  | { readonly value: unknown }
  | { readonly name: string; readonly message: string; readonly code: string | undefined };

/** The services that every host must provide. */
export type WebServiceName =
  | 'parseUrl'
  | 'changeUrl'
  | 'parseQuery'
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
  Object.defineProperty(globalThis, Symbol.for('stormglass.hash'), {
    value: (step: string, ...values: readonly unknown[]) =>
      askHost('crypto', `hash.${step}`, ...values),
  });
}

/**
 * `secret-` in base64, at each of the three offsets that it can have, and the same word where it is itself
 * base64, in the standard alphabet.
 */
const PLACEHOLDER_STARTS = /c2VjcmV0L|NlY3JldC|zZWNyZXQt|secret\+/u;
/** The shortest placeholder, decoded as base64. */
const PLACEHOLDER_BYTES_MIN = 30;
const CHECKED_HERE_BYTES_MAX = 8_192;

/**
 * Whether short bytes lack the start of a secret's placeholder, also in base64. Each part of a hash is
 * checked, and the way to the host costs far more than hashing it. The host decides about all other bytes.
 */
function lacksPlaceholder(bytes: unknown): boolean {
  if (!(bytes instanceof Uint8Array) || bytes.length > CHECKED_HERE_BYTES_MAX) return false;
  return bytes.length < PLACEHOLDER_BYTES_MIN || !PLACEHOLDER_STARTS.test(toBase64(bytes));
}

/** Throws what Node has thrown. An error with the name of a `DOMException` is a plain one here. */
export function askHost(service: ComputingService, ...values: readonly unknown[]): unknown {
  if (values[0] === 'node.check' && lacksPlaceholder(values[1])) return undefined;
  const answer = callService(service, ...values) as Answer | undefined;
  if (answer === undefined) throw new RangeError('Maximum call stack size exceeded');
  if (answer instanceof Uint8Array) return answer;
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
