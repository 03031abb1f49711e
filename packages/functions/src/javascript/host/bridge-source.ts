/**
 * The code that runs inside every isolate before the user's: the modules of `bridge/`, with types
 * erased.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';

const folder = new URL('../bridge/', import.meta.url);

/** Module sources by import specifier, such as `./encode.ts`. */
export type BridgeSource = ReadonlyMap<string, string>;

export const BRIDGE_ENTRY = './entries.ts';

let loaded: BridgeSource | undefined;

/**
 * Read once, for all hosts of the process. Node warns then that the stripper is experimental; start the
 * process with `--disable-warning=ExperimentalWarning`.
 */
export function loadBridge(): BridgeSource {
  loaded ??= new Map(
    readdirSync(folder)
      .filter((name) => name.endsWith('.ts'))
      .map((name) => [
        `./${name}`,
        stripTypeScriptTypes(readFileSync(new URL(name, folder), 'utf8'), { mode: 'strip' }),
      ]),
  );
  return loaded;
}
