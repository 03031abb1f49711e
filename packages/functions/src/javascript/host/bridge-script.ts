/**
 * The bridge as one script. An isolate compiles it once, and its realms share the bytecode; modules would be
 * compiled for each realm.
 */
import { must } from '@stormglass/core';
import type ivm from 'isolated-vm';
import { loadBridge } from './bridge-source.ts';
import { MARKER } from '../source/marked-code.ts';

/** The script's value. It runs a module and its imports, each at most once, and returns its exports. */
export type LoadModule = (specifier: string) => unknown;

function sourceOf(specifiers: readonly string[]): string {
  const bridge = loadBridge();
  const needed = new Set(specifiers);
  const entries: string[] = [];
  for (const specifier of needed) {
    const { imports, code } = must(bridge.get(specifier), `there is a bridge module ${specifier}`);
    for (const imported of imports) needed.add(imported);
    entries.push(`'${specifier}': ${code},`);
  }
  // Strict mode hides the bridge's functions from `caller` and from stack traces.
  return `'use strict';
let ${MARKER};
(function () {
const modules = {${entries.join('\n')}};
const loaded = { __proto__: null };
const load = (specifier) => (loaded[specifier] ??= modules[specifier](load));
return load;
})();`;
}

interface Compiled {
  readonly source: string;
  readonly cachedData: ivm.ExternalCopy<ArrayBuffer>;
}

/** By the list of modules. Many such lists are possible, and few occur. */
const compiled = new Map<string, Compiled>();
const COMPILED_MAX = 256;

/**
 * Compiles these modules and their imports. Later isolates read the bytecode of the first. V8 rejects that
 * once any of its flags has changed, as they do after a worker's start, and it is then rebuilt.
 */
export function compileBridge(
  isolate: ivm.Isolate,
  specifiers: readonly string[],
): ivm.Script & ivm.CachedDataResult {
  const key = specifiers.join();
  const known = compiled.get(key);
  const source = known?.source ?? sourceOf(specifiers);
  const script: ivm.Script & ivm.CachedDataResult = isolate.compileScriptSync(source, {
    filename: 'stormglass:bridge',
    produceCachedData: true,
    ...(known !== undefined && { cachedData: known.cachedData }),
  });
  if (script.cachedData === undefined) return script;
  if (compiled.size >= COMPILED_MAX) compiled.clear();
  compiled.set(key, { source, cachedData: script.cachedData });
  return script;
}
