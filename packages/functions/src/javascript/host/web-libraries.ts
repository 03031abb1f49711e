/**
 * The libraries that implement web globals inside an isolate, each as the text of a CommonJS function.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { LibraryName } from '../bridge/web-library.ts';

const SPECIFIERS: ReadonlyMap<unknown, string> = new Map<LibraryName, string>([
  ['streams', 'web-streams-polyfill'],
  ['url-pattern', 'urlpattern-polyfill/urlpattern'],
]);

const texts = new Map<string, string>();

/** Reads each library once. Its frames count as the bridge's, and so stay out of users' stack traces. */
export function libraryText(name: unknown): string | undefined {
  const specifier = SPECIFIERS.get(name);
  if (specifier === undefined) return undefined;
  if (!texts.has(specifier)) {
    const code = readFileSync(createRequire(import.meta.url).resolve(specifier), 'utf8');
    texts.set(
      specifier,
      `(function (exports, module) {'use strict';${code}\n})\n//# sourceURL=stormglass:bridge`,
    );
  }
  return texts.get(specifier);
}
