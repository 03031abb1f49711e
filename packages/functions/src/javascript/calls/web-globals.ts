/**
 * Maps web globals to the bridge modules that define them. A module is loaded only if the function's
 * source mentions one of its globals.
 */
export const CONSOLE = './web-console.ts';

const modules: ReadonlyMap<string, readonly string[]> = new Map([
  [CONSOLE, ['console']],
  ['./web-url.ts', ['URL', 'URLSearchParams']],
  ['./web-text.ts', ['TextEncoder', 'TextDecoder', 'atob', 'btoa']],
  ['./web-clone.ts', ['structuredClone']],
  ['./web-crypto.ts', ['crypto', 'Crypto', 'CryptoKey', 'SubtleCrypto']],
  ['./web-performance.ts', ['performance', 'Performance']],
  ['./web-exception.ts', ['DOMException']],
  [
    './web-timers.ts',
    [
      'setTimeout',
      'setInterval',
      'setImmediate',
      'clearTimeout',
      'clearInterval',
      'clearImmediate',
      'queueMicrotask',
    ],
  ],
  ['./web-events.ts', ['AbortController', 'AbortSignal', 'CustomEvent', 'Event', 'EventTarget']],
  ['./web-fetch.ts', ['fetch', 'Headers', 'Request', 'Response', 'FormData', 'Blob', 'File']],
  [
    './web-streams.ts',
    [
      'ByteLengthQueuingStrategy',
      'CountQueuingStrategy',
      'ReadableByteStreamController',
      'ReadableStream',
      'ReadableStreamBYOBReader',
      'ReadableStreamBYOBRequest',
      'ReadableStreamDefaultController',
      'ReadableStreamDefaultReader',
      'TransformStream',
      'TransformStreamDefaultController',
      'WritableStream',
      'WritableStreamDefaultController',
      'WritableStreamDefaultWriter',
    ],
  ],
  [
    './web-transforms.ts',
    ['TextEncoderStream', 'TextDecoderStream', 'CompressionStream', 'DecompressionStream'],
  ],
  ['./web-url-pattern.ts', ['URLPattern']],
  [
    './web-messages.ts',
    [
      'MessageChannel',
      'MessagePort',
      'MessageEvent',
      'ErrorEvent',
      'PromiseRejectionEvent',
      'reportError',
    ],
  ],
  ['./web-scope.ts', ['self', 'navigator']],
]);

export const webGlobals: readonly string[] = [...modules.values()].flat();

/** This module corrects methods, and defines no global. */
const CORRECTION = ['./web-bytes.ts', ['toBase64', 'toHex']] as const;

/** The members of `cloud` that need a module, by its specifier. */
const MEMBERS: Readonly<Record<string, string>> = { './web-events.ts': 'signal' };

const patterns = [...modules, CORRECTION].map(([specifier, globals]) => {
  const names = [globals, MEMBERS[specifier] ?? []].flat();
  return [specifier, new RegExp(`\\b(?:${names.join('|')})\\b`, 'u')] as const;
});

/** Specifiers of modules to run before the function's own. */
export function webModulesFor(source: string): readonly string[] {
  return patterns.flatMap(([specifier, names]) => (names.test(source) ? [specifier] : []));
}
