/**
 * The bridge as one script. An isolate compiles it once, and its realms share the bytecode; modules would be
 * compiled for each realm.
 */
import { must } from '@stormglass/core';
import type ivm from 'isolated-vm';
import { loadBridge } from './bridge-source.ts';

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
(function () {
const modules = {${entries.join('\n')}};
const loaded = { __proto__: null };
const load = (specifier) => (loaded[specifier] ??= modules[specifier](load));
return load;
})();`;
}

interface Compiled {
  readonly source: string;
  readonly cachedData: ivm.ExternalCopy<ArrayBuffer> | undefined;
}

/** By the list of modules. Many such lists are possible, and few occur. */
const compiled = new Map<string, Compiled>();
const COMPILED_MAX = 256;

/** Compiles these modules and their imports. Later isolates read the bytecode of the first. */
export function compileBridge(isolate: ivm.Isolate, specifiers: readonly string[]): ivm.Script {
  const key = specifiers.join();
  const filename = 'stormglass:bridge';
  const known = compiled.get(key);
  if (known?.cachedData !== undefined)
    return isolate.compileScriptSync(known.source, { filename, cachedData: known.cachedData });
  const source = sourceOf(specifiers);
  const script: ivm.Script & ivm.CachedDataResult = isolate.compileScriptSync(source, {
    filename,
    produceCachedData: true,
  });
  if (compiled.size >= COMPILED_MAX) compiled.clear();
  compiled.set(key, { source, cachedData: script.cachedData });
  return script;
}
