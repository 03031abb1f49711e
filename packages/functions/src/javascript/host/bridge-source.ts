/**
 * The code that runs inside every isolate before the user's: the modules of `bridge/`, with types
 * erased, each as an expression that `bridge-script.ts` can join with others.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';

const folder = new URL('../bridge/', import.meta.url);

export interface BridgeModule {
  readonly imports: readonly string[];
  /** A function that takes the loader of modules, runs the module and returns its exports. */
  readonly code: string;
}

/** By import specifier, such as `./encode.ts`. */
export type BridgeSource = ReadonlyMap<string, BridgeModule>;

/** The forms of import and export that the bridge uses. Any other stays, and the script does not compile. */
const IMPORT = /^(?<keyword>import|export) (?:\{(?<names>[\w\s,]*)\} from )?'(?<from>[^']+)';$/gmu;
const EXPORT =
  /^export (?=(?:const|class|(?:async )?function\*?) (?:\{(?<names>[\w, ]+)\}|(?<name>\w+)))/gmu;
/** Indentation and comments on lines of their own. Each isolate keeps a copy of the text. */
const PADDING = /^\s*(?:\/\/.*|\/\*\*[^]*?\*\/)?/gmu;

function asFunction(module: string): BridgeModule {
  const imports: string[] = [];
  const exports = Array.from(module.matchAll(EXPORT), ([, names, name]) => names ?? name);
  const body = module
    .replaceAll(EXPORT, '')
    .replaceAll(IMPORT, (_line, keyword: string, names: string | undefined, from: string) => {
      imports.push(from);
      if (keyword === 'export') exports.push(names);
      return `const {${names?.replaceAll(' as ', ': ') ?? ''}} = loadModule('${from}');`;
    })
    .replaceAll(PADDING, '');
  // The parentheses make V8 compile the function immediately, instead of scanning it twice.
  return { imports, code: `(function (loadModule) {\n${body}\nreturn {${exports.join()}};\n})` };
}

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
        asFunction(
          stripTypeScriptTypes(readFileSync(new URL(name, folder), 'utf8'), { mode: 'strip' }),
        ),
      ]),
  );
  return loaded;
}
