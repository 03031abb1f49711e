/**
 * A module's imports, and its uses of the globals that only a build provides.
 */
import type { AnyNode } from 'acorn';
import { type Names, namesOf } from './names.ts';
import { isFunctionNode, isNamed, keyOf, nodesOf, textOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';
import { importedBy } from './unbuilt-imports.ts';

export interface Import {
  readonly specifier: string;
  /** The specifier's literal. */
  readonly node: AnyNode;
  readonly isRequire: boolean;
  /** The names that it takes from the module, in braces. */
  readonly names: readonly { readonly name: string; readonly node: AnyNode }[];
  /** `always` as the module loads; `maybe` in a function or a branch; `tried` where a failure is caught. */
  readonly reached: 'always' | 'maybe' | 'tried';
}

export interface Uses {
  readonly imports: readonly Import[];
  readonly namesBuffer: boolean;
  /** The offsets at which it names the global `process`. */
  readonly processAt: readonly number[];
}

const BRANCHES = /^(?:If|Switch|Conditional|Logical|PropertyDefinition)/u;

function reachOf(node: AnyNode, names: Names): Import['reached'] {
  let reached: Import['reached'] = node.type === 'ImportExpression' ? 'maybe' : 'always';
  for (let inner = node, outer = names.parentOf(node); outer; outer = names.parentOf(outer)) {
    if (outer.type === 'TryStatement' && outer.handler && outer.block === inner) return 'tried';
    if (isFunctionNode(outer)) return 'maybe';
    if (BRANCHES.test(outer.type)) reached = 'maybe';
    inner = outer;
  }
  return reached;
}

function namesTakenBy(node: AnyNode, names: Names): Import['names'] {
  const named = (key: AnyNode): Import['names'] => {
    const name = key.type === 'Identifier' ? key.name : textOf(key);
    return name === undefined ? [] : [{ name, node: key }];
  };
  if (node.type === 'ImportDeclaration')
    return node.specifiers.flatMap((specifier) =>
      specifier.type === 'ImportSpecifier' ? named(specifier.imported) : [],
    );
  if (node.type === 'ExportNamedDeclaration')
    return node.specifiers.flatMap(({ local }) => named(local));
  const parent = names.parentOf(node);
  if (parent?.type !== 'VariableDeclarator' || parent.id.type !== 'ObjectPattern') return [];
  // A name with a default value may be missing.
  return parent.id.properties.flatMap((property) =>
    property.type === 'Property' &&
    !property.computed &&
    property.value.type !== 'AssignmentPattern'
      ? named(property.key)
      : [],
  );
}

const isGlobalBuffer = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' &&
  keyOf(node) === 'Buffer' &&
  (isNamed(node.object, 'globalThis') || isNamed(node.object, 'global'));

/** A test that saves most sources the analysis of their scopes. */
export const mayNeedBuild = (javascript: string): boolean =>
  /\b(?:import|require|Buffer)\b|\bfrom\s*['"/]/u.test(javascript);

export function usesOf({ program }: SourceModule): Uses {
  const names = namesOf(program);
  const free = (name: string): readonly AnyNode[] =>
    names.undeclared.flatMap(({ identifier }) => (identifier.name === name ? [identifier] : []));
  // A library that was pasted into an ES module asks for `require`, and does without.
  const isOnlyProbed =
    program.sourceType === 'module' &&
    free('require').some((one) => names.parentOf(one)?.type === 'UnaryExpression');
  const requires = new Set(isOnlyProbed ? [] : free('require'));
  const imports: Import[] = [];
  let namesBuffer = free('Buffer').length > 0;
  for (const node of nodesOf(program)) {
    namesBuffer ||= isGlobalBuffer(node);
    const isRequire = node.type === 'CallExpression' && requires.has(node.callee);
    const literal = isRequire ? node.arguments[0] : 'source' in node ? node.source : undefined;
    const specifier = isRequire ? textOf(node.arguments[0]) : importedBy(node);
    if (literal && specifier !== undefined)
      imports.push({
        specifier,
        node: literal,
        isRequire,
        names: namesTakenBy(node, names),
        reached: reachOf(node, names),
      });
  }
  return { imports, namesBuffer, processAt: free('process').map(({ start }) => start) };
}
