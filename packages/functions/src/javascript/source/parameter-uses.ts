/**
 * The uses of one of a function's parameters, from which an adapter learns how its platform calls the
 * function.
 */
import type { AnyNode, Function as FunctionNode } from 'acorn';
import { nameOf, parametersOf } from './find-entry.ts';
import type { ModuleExports } from './module-exports.ts';
import { isFunctionNode, isNamed, keyOf, nodesOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';

export interface OwnFunction {
  readonly node: FunctionNode;
  readonly module: SourceModule;
}

/** How far a parameter is followed into the functions that it is passed to. */
const CALLS_MAX = 2;

/** `a.b` for `name.a.b`; empty for `name` itself; `undefined` for any other expression. */
function pathOf(node: AnyNode, name: string): string | undefined {
  if (node.type !== 'MemberExpression') return isNamed(node, name) ? '' : undefined;
  const before = pathOf(node.object, name);
  return before === undefined ? undefined : `${before}${before && '.'}${keyOf(node) ?? '[]'}`;
}

const keysOf = (pattern: AnyNode): readonly string[] =>
  pattern.type === 'ObjectPattern'
    ? pattern.properties.flatMap((property) => keyOf(property) ?? [])
    : [];

/**
 * Each use as text: `log.info` is read, `log.info()` called, `res=` assigned, `()` is a call of the parameter
 * itself, and `fetch(…)` one of a method to which it is passed.
 *
 * @param position among the parameters beside `cloud`
 */
export function usesOfParameter(
  { node, module }: OwnFunction,
  position: number,
  exports: ModuleExports,
  seen = new Set<AnyNode>(),
  depth = 0,
): readonly string[] {
  const pattern = parametersOf(node)[position];
  const name = nameOf(pattern);
  if (name === '') return pattern === undefined ? [] : keysOf(pattern);
  const isOwn = (one: AnyNode): boolean => isNamed(one, name);
  const use = (target: AnyNode, mark: string): readonly string[] => {
    const path = pathOf(target, name);
    return path === undefined ? [] : [path + mark];
  };
  const passedTo = (callee: AnyNode, at: number): readonly string[] => {
    const method = callee.type === 'MemberExpression' ? keyOf(callee) : undefined;
    if (method === 'fetch' || method === 'pipe') return [`${method}(…)`];
    const { node: other, module: home } = exports.follow({ node: callee, module });
    if (!isFunctionNode(other) || depth >= CALLS_MAX || seen.has(other)) return [];
    seen.add(other);
    return usesOfParameter({ node: other, module: home }, at, exports, seen, depth + 1);
  };
  const inScope = nodesOf(node.body, (one) => !isFunctionNode(one) || !one.params.some(isOwn));
  return [...inScope].flatMap((inner) => {
    if (inner.type === 'MemberExpression') return use(inner, '');
    if (inner.type === 'AssignmentExpression') return use(inner.left, '=');
    if (inner.type === 'VariableDeclarator')
      return inner.init && isOwn(inner.init) ? keysOf(inner.id) : [];
    if (inner.type !== 'CallExpression') return [];
    const at = inner.arguments.findIndex(isOwn);
    return [...use(inner.callee, '()'), ...(at === -1 ? [] : passedTo(inner.callee, at))];
  });
}
