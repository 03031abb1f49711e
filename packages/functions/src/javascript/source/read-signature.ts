/**
 * Reads a function's ports from its parameters. A default value makes a port optional.
 */
import { fail, type Parameter, parameterTypes, type Result, succeed } from '@stormglass/core';
import type { Function as FunctionNode, Pattern } from 'acorn';
import { placeOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';

export interface Signature {
  readonly parameters: readonly Parameter[];
  readonly cloudPosition: number | undefined;
}

/** The parameter that receives the state API and is not a port. */
const CLOUD = 'cloud';

function refuse(pattern: Pattern): Result<never> {
  const detail =
    pattern.type === 'RestElement'
      ? 'A rest parameter has no port. Take one parameter that is an array, for example `(items) => …`.'
      : 'A destructured parameter has no name, so it cannot be a port. Name it, and ' +
        'destructure it in the body: `(point) => { const { x, y } = point … }`.';
  return fail({ type: 'unsupported-signature', detail, ...placeOf(pattern) });
}

/** An annotation of simple names and numbers, up to the parameter's default or its end. */
const ANNOTATION = /^\s*\??\s*:([\w\s|<>[\].-]+)(?:[,)]|=(?!>))/u;
/** An alias of such a type. It ends at a semicolon, or at a line that does not continue its union. */
const ALIAS =
  /\btype\s+(\w+)\s*=\s*(?:\|\s*)?([\w<>[\]. -]+(?:\s*\|\s*[\w<>[\]. -]+)*)(?:;|\s*$(?!\s*[|&]))/gmu;
const ALIASES_DEEP_MAX = 8;

const withoutComments = (text: string): string => text.replaceAll(/\/\*[^]*?\*\/|\/\/.*/gu, '');

/** The aliases of a module. A name that it declares twice has none. */
function aliasesIn(source: string): ReadonlyMap<string, string | undefined> {
  const aliases = new Map<string, string | undefined>();
  for (const [, name = '', type] of withoutComments(source).matchAll(ALIAS))
    aliases.set(name, aliases.has(name) ? undefined : type);
  return aliases;
}

/** The one type of a union whose other members are only `null` or `undefined`. A literal has its kind. */
function onlyTypeOf(
  union: string,
  aliases: ReadonlyMap<string, string | undefined>,
  depth = 0,
): string | undefined {
  const types = union
    .replaceAll(/\breadonly\b|\s/gu, '')
    .replaceAll(/(?:Readonly)?Array<(\w+)>/gu, '$1[]')
    .split('|')
    .filter((member) => !['', 'null', 'undefined'].includes(member))
    .map((member) => {
      if (/^-?[\d_.]+$/u.test(member)) return 'number';
      if (member === 'true' || member === 'false') return 'boolean';
      const name = member.replace(/\[\]$/u, '');
      const alias = depth < ALIASES_DEEP_MAX ? aliases.get(name) : undefined;
      return alias === undefined
        ? member
        : member.replace(name, onlyTypeOf(alias, aliases, depth + 1) ?? 'unknown');
    });
  return new Set(types).size === 1 ? types[0] : undefined;
}

/** The type that TypeScript gives a parameter, by its annotation or else by a literal default. */
function typeOf(pattern: Pattern, afterName: string, source: string): Parameter['type'] {
  const rest = withoutComments(afterName);
  const isInferred = pattern.type === 'AssignmentPattern' && /^\s*=/u.test(rest);
  const written = isInferred
    ? /^\s*=\s*(-?[\d_.]+|true|false)\s*[,)]/u.exec(rest)
    : ANNOTATION.exec(rest);
  const only = written?.[1] && onlyTypeOf(written[1], aliasesIn(source));
  return parameterTypes.find((type) => type === only);
}

/** In the module's `source`, which still has its types, `name?: type` also marks a parameter as optional. */
export function readSignature(
  node: FunctionNode,
  { source, isTypeScript }: SourceModule,
): Result<Signature> {
  const parameters: Parameter[] = [];
  let cloudPosition: number | undefined;
  for (const [position, pattern] of node.params.entries()) {
    const target = pattern.type === 'AssignmentPattern' ? pattern.left : pattern;
    if (target.type !== 'Identifier') return refuse(target);
    if (target.name === CLOUD) cloudPosition = position;
    else {
      const hasDefault = target !== pattern || /^\s*\?/u.test(source.slice(target.end));
      const afterName = source.slice(
        target.end,
        node.params[position + 1]?.start ?? node.body.start,
      );
      const type = isTypeScript ? typeOf(pattern, afterName, source) : undefined;
      parameters.push({ name: target.name, required: !hasDefault, ...(type && { type }) });
    }
  }
  return succeed({ parameters, cloudPosition });
}
