/**
 * Builds a block's code: its file and then those that it imports, without their types. A bundler would drop
 * the comments and put the function last, and users read this text.
 */
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { format } from 'oxfmt';
import { FROM_PORTS } from '../../../base/document/forms.ts';

const CODE = new URL('../../../base/blocks/code/', import.meta.url);
const KINDS = new URL('../kinds/', CODE);
const CORE = new URL(import.meta.resolve('@stormglass/core'));

const IMPORT = /^import \{([^}]*)\} from '([^']+)';\n/gmu;
const FILE_COMMENT = /^\/\*\*.*?\*\/\n/su;
/** Stripping would leave the comment behind. */
const TYPE_COMMENT = /^\/\*\*(?:(?!\*\/).)*\*\/\n(?=(?:export )?(?:type|interface) )/gmsu;

function fileInCore(name: string): URL {
  const exported = readFileSync(CORE, 'utf8').matchAll(/^export \{([^}]*)\} from '([^']+)'/gmu);
  const found = exported.find(([, names = '']) => names.split(/[\s,]+/u).includes(name));
  return new URL(found?.[2] ?? name, CORE);
}

function importsOf(text: string, file: URL): URL[] {
  return [...text.matchAll(IMPORT)].flatMap(([, names = '', from = '']) =>
    from === '@stormglass/core'
      ? names
          .split(/[\s,]+/u)
          .filter(Boolean)
          .map(fileInCore)
      : new URL(from, file),
  );
}

/** All blocks with a form begin alike, and their file only has the function that this calls. */
function entryOf(code: string): string[] {
  const [, first, rest] = /^form-(.)(.*)$/u.exec(code) ?? [];
  if (first === undefined) return [];
  const play = `play${first.toUpperCase()}${rest}`;
  const ports = FROM_PORTS.map((port) => `${port} = undefined`).join(', ');
  const sources = `[${FROM_PORTS.join(', ')}]`;
  return code === 'form-parts'
    ? [`export default (form = {}, request) => ${play}(form, request)\n`]
    : [
        `export default (form = {}, item = undefined, ${ports}, cloud) => ${play}(form, scopeOf(form, item, ${sources}, cloud))\n`,
      ];
}

/** `form-get` is the `run.ts` of the block *Get*. A name without `form-` is the start. */
function fileOf(code: string): URL {
  const block = code.replace(/^form-/u, '');
  if (block === code || block === 'parts') return new URL(`${block}.ts`, CODE);
  const isOfBox = block === 'row' || block === 'count';
  return new URL(isOfBox ? `each/run-${block}.ts` : `${block}/run.ts`, KINDS);
}

export async function buildBlock(code: string): Promise<string> {
  const files = new Set([fileOf(code).href]);
  const texts = entryOf(code);
  if (texts.join().includes('scopeOf')) files.add(new URL('scope.ts', CODE).href);
  for (const file of files) {
    const typed = readFileSync(new URL(file), 'utf8');
    const text = stripTypeScriptTypes(typed.replace(FILE_COMMENT, '').replaceAll(TYPE_COMMENT, ''));
    for (const { href } of importsOf(text, new URL(file))) files.add(href);
    texts.push(
      text
        .replaceAll(IMPORT, '')
        .replaceAll(/^export (?!default)/gmu, '')
        .replaceAll(/^ *\/\/ oxlint-.*\n/gmu, '')
        .replaceAll(/^\/\*\* (.*) \*\/$/gmu, '// $1'),
    );
  }
  const built = await format('block.js', texts.join('\n'), { singleQuote: true, semi: false });
  if (built.errors.length > 0) throw new Error(`${code}: ${JSON.stringify(built.errors)}`);
  return built.code;
}
