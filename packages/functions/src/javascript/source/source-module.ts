/**
 * One of the author's texts, the source or one of its `files`: parsed, and with its types erased.
 */
import type { Project } from '@stormglass/contract';
import { fail, type Result, succeed } from '@stormglass/core';
import type { AnyNode, Program } from 'acorn';
import { jsxFailureOf } from './jsx-failure.ts';
import { keyOf, nodesOf, parseModule } from './parse-module.ts';

/** Erases TypeScript types, preserving lines and columns. Each platform supplies its own. */
export type StripTypes = (source: string) => Result<string>;

export interface SourceText {
  readonly source: string;
  /** JavaScript when absent; never guessed. */
  readonly language?: 'javascript' | 'typescript' | 'python' | undefined;
  /** Only a string of a project may await at its top level. */
  readonly project?: Project | undefined;
}

export interface SourceModule {
  /** Its key in `files`; absent for the source itself. */
  readonly file?: string | undefined;
  readonly source: string;
  /** Has every token at its place in `source`. */
  readonly javascript: string;
  readonly program: Program;
  readonly isTypeScript: boolean;
}

export const blank = (text: string): string =>
  text.replaceAll(/[^\n]/gu, (one) => ' '.repeat(one.length));

function usedNames(program: Program): ReadonlySet<string> {
  const keys = new Set<AnyNode>();
  const names = new Set<string>();
  for (const node of nodesOf(program, ({ type }) => type !== 'ImportDeclaration')) {
    if (node.type === 'Identifier' && !keys.has(node)) names.add(node.name);
    else if (node.type === 'MemberExpression' && keyOf(node) !== undefined) keys.add(node.property);
  }
  return names;
}

/** As TypeScript does, takes an imported name that no code uses for a type, and erases it. */
function withoutTypeImports(javascript: string, program: Program): string {
  const imports = program.body.filter((item) => item.type === 'ImportDeclaration');
  if (imports.length === 0) return javascript;
  const used = usedNames(program);
  let text = javascript;
  const erase = (start: number, end: number): void => {
    text = text.slice(0, start) + blank(text.slice(start, end)) + text.slice(end);
  };
  for (const { specifiers, start, end, source } of imports) {
    const unused = specifiers.filter(({ local }) => !used.has(local.name));
    const isBare = specifiers.length === 0 && !text.slice(start, source.start).includes('{');
    if (isBare) continue;
    if (unused.length === specifiers.length) erase(start, end);
    for (const specifier of unused.filter(({ type }) => type === 'ImportSpecifier'))
      erase(
        specifier.start,
        specifier.end + (/^\s*,/u.exec(text.slice(specifier.end, end))?.[0].length ?? 0),
      );
  }
  return text;
}

function parsed({ source, project, language }: SourceText, text: string): Result<SourceModule> {
  // A script runs inside a function, where a first line with `#!` is no comment.
  const javascript = text.replace(/^#!/u, '//');
  const program = parseModule(javascript, project !== undefined);
  const isTypeScript = language === 'typescript';
  return program.ok
    ? succeed({ source, javascript, program: program.value, isTypeScript })
    : program;
}

function parseTypeScript(input: SourceText, stripTypes: StripTypes): Result<SourceModule> {
  const stripped = stripTypes(input.source);
  const module = stripped.ok ? parsed(input, stripped.value) : stripped;
  if (!module.ok) return module;
  const javascript = withoutTypeImports(module.value.javascript, module.value.program);
  return javascript === module.value.javascript ? module : parsed(input, javascript);
}

/** Fails with `syntax-error`. */
export function parseSource(
  input: SourceText,
  stripTypes: StripTypes,
  remedy = 'set the language to typescript',
): Result<SourceModule> {
  const isTyped = input.language === 'typescript';
  const module = isTyped ? parseTypeScript(input, stripTypes) : parsed(input, input.source);
  if (module.ok) return module;
  const ofJsx = jsxFailureOf(input.source);
  if (ofJsx !== undefined) return fail(ofJsx);
  if (isTyped || !parseTypeScript(input, stripTypes).ok) return module;
  const detail = `${module.failure.detail} This is valid TypeScript: ${remedy}.`;
  return fail({ ...module.failure, detail });
}
