/**
 * Globals that a library implements. The host has the library's text, and sends it when it is needed.
 */
import { callService, provide } from './web-support.ts';

export type LibraryName = 'streams' | 'url-pattern';

type Exports = Record<string, unknown>;

// oxlint-disable-next-line no-eval -- the text is the host's, and a realm has no other way to load it late
const evaluate = globalThis.eval;

function load(library: LibraryName): Exports {
  const module = { exports: {} };
  const run = evaluate(callService('library', library) as string) as (
    exports: Exports,
    owner: typeof module,
  ) => void;
  run(module.exports, module);
  return module.exports;
}

/** Defines globals whose first use runs the library. */
export function provideLibrary(library: LibraryName, names: readonly string[]): void {
  let exports: Exports | undefined;
  for (const name of names) {
    Object.defineProperty(globalThis, name, {
      configurable: true,
      get: () => (exports ??= load(library))[name],
      set(value: unknown) {
        provide({ [name]: value });
      },
    });
  }
}
