/**
 * Lists what a Python module defines and imports, without running it.
 */
import type { Parameter } from '@stormglass/core';
import { depthChangeOf, type Statement, statementsOf } from './python-lines.ts';

/** A name of the module. `parameters` has neither `*args` nor `**kwargs`. */
export type Defined =
  | { readonly kind: 'def'; readonly parameters: readonly Parameter[]; readonly isOpen: boolean }
  | { readonly kind: 'class'; readonly methods: Map<string, readonly Parameter[]> }
  /** Assigned or imported by the statement `text`. */
  | { readonly kind: 'value'; readonly text: string };

export interface TopLevel {
  readonly names: ReadonlyMap<string, Defined>;
  /** The imports before any other statement, each with the top-level modules that it names. */
  readonly leadingImports: readonly (readonly [string, readonly string[]])[];
}

const isName = (token = ''): boolean => /^[\p{ID_Start}_]\p{ID_Continue}*$/u.test(token);
/** Python compares names in this form. */
const nameOf = (token = ''): string => token.normalize('NFKC');

/** Splits at the outermost commas, up to a bracket that closes. Tokens inside brackets are left out. */
function partsOf(tokens: readonly string[]): readonly (readonly string[])[] {
  const parts: string[][] = [[]];
  let [depth, lambdas] = [0, 0];
  for (const token of tokens) {
    depth += depthChangeOf(token);
    if (depth < 0) break;
    if (depth > 0) continue;
    if (token === 'lambda') lambdas += 1;
    else if (token === ':' && lambdas > 0) lambdas -= 1;
    if (token === ',' && lambdas === 0) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return parts;
}

/** @param tokens those after the function's name, which may begin with type parameters */
function signatureOf(tokens: readonly string[]): Extract<Defined, { kind: 'def' }> {
  let depth = 0;
  const open = tokens.findIndex((token) => (depth += depthChangeOf(token)) === 1 && token === '(');
  const parts = open === -1 ? [] : partsOf(tokens.slice(open + 1));
  return {
    kind: 'def',
    parameters: parts.flatMap((part) =>
      isName(part[0]) ? { name: nameOf(part[0]), required: !part.includes('=') } : [],
    ),
    isOpen: parts.some(([first, second]) => first === '*' && isName(second)),
  };
}

function importOf(tokens: readonly string[]): { bound: string[]; modules: string[] } {
  const at = tokens.indexOf('import');
  const listed = tokens.slice(at + 1).filter((token) => depthChangeOf(token) === 0);
  const parts = partsOf(listed).filter(([first]) => isName(first));
  return {
    bound: parts.map((part) => nameOf(part.includes('as') ? part.at(-1) : part[0])),
    modules: tokens[0] === 'from' ? [nameOf(tokens[1])] : parts.map(([first]) => nameOf(first)),
  };
}

/** The name of `name = …` or `name: type = …`. */
function assignedBy({ tokens }: Statement): string | undefined {
  const [first = '', second, third] = tokens;
  const isAnnotated = second === ':' && !/^(?:else|try|except|finally)$/u.test(first);
  const isAssigned = isAnnotated ? tokens.includes('=') : second === '=' && third !== '=';
  return isAssigned && isName(first) ? nameOf(first) : undefined;
}

export function topLevelOf(source: string): TopLevel {
  const names = new Map<string, Defined>();
  const leadingImports: [string, string[]][] = [];
  let isLeading = true;
  /** The `def` or `class` whose body is being read, or the block that runs only in a script. */
  let inside: { indent: number; bodyIndent?: number; defined?: Defined } | undefined;
  for (const statement of statementsOf(source)) {
    const { indent, text } = statement;
    const tokens = statement.tokens.slice(statement.tokens[0] === 'async' ? 1 : 0);
    const [keyword = '', second] = tokens;
    if (inside !== undefined && indent > inside.indent) {
      inside.bodyIndent ??= indent;
      if (keyword === 'def' && inside.defined?.kind === 'class' && indent === inside.bodyIndent)
        inside.defined.methods.set(nameOf(second), signatureOf(tokens.slice(2)).parameters);
      continue;
    }
    inside = /^if\s+__name__\s*==/u.test(text) ? { indent } : undefined;
    const isImport = keyword === 'import' || keyword === 'from';
    const assigned = assignedBy(statement);
    if ((keyword === 'def' || keyword === 'class') && isName(second)) {
      const defined: Defined =
        keyword === 'def' ? signatureOf(tokens.slice(2)) : { kind: 'class', methods: new Map() };
      names.set(nameOf(second), defined);
      inside = { indent, defined };
    } else if (isImport) {
      const { bound, modules } = importOf(tokens);
      for (const name of bound) names.set(name, { kind: 'value', text });
      if (isLeading) leadingImports.push([text, modules]);
    } else if (assigned !== undefined) {
      // `main = decorate(main)` keeps the signature.
      const isDecorated = names.get(assigned)?.kind === 'def' && tokens.includes(assigned, 1);
      if (!isDecorated) names.set(assigned, { kind: 'value', text });
    }
    isLeading &&= isImport || (tokens.length === 1 && /['"]$/u.test(keyword));
  }
  return { names, leadingImports };
}
