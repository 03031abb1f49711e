/**
 * Shared by the web globals: their channel to the host's services, and helpers that define them. The
 * services hold no state of any call, so the web globals need no primordials: a function that patches
 * built-ins harms only itself.
 */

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
  | 'digest'
  | 'randomBytes'
  | 'randomUuid'
  | 'now'
  | 'copy';
export type CallWebService = (name: WebServiceName, ...values: readonly unknown[]) => unknown;

let hostServices: CallWebService | undefined;

export function connectWeb(call: CallWebService): void {
  hostServices = call;
}

/** Returns `undefined` if the host rejects the arguments. */
export const callService: CallWebService = (name, ...values) => hostServices?.(name, ...values);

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
