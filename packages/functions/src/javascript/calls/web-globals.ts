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
  ['./web-crypto.ts', ['crypto']],
  ['./web-performance.ts', ['performance']],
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
]);

export const webGlobals: readonly string[] = [...modules.values()].flat();

const patterns = [...modules].map(
  ([specifier, names]) => [specifier, new RegExp(`\\b(?:${names.join('|')})\\b`, 'u')] as const,
);

/** Specifiers of modules to run before the function's own. */
export function webModulesFor(source: string): readonly string[] {
  return patterns.flatMap(([specifier, names]) => (names.test(source) ? [specifier] : []));
}
