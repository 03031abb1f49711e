/**
 * Finds what a CommonJS script exports, without running it: in the ways that people write, and in those of
 * TypeScript, Babel and bundlers.
 */
import type { AnyNode, CallExpression, Program } from 'acorn';
import { isFunctionNode, isNamed, keyOf, nodesOf, textOf } from './parse-module.ts';

/** In the order of the text. */
export type ExportStep =
  /** `module.exports = value` */
  | { readonly kind: 'replace'; readonly value: AnyNode }
  /** `exports.name = value` */
  | { readonly kind: 'set'; readonly name: string; readonly value: AnyNode }
  /** `Object.assign(exports, value)` */
  | { readonly kind: 'copy'; readonly value: AnyNode };

const isModuleExports = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' && isNamed(node.object, 'module') && keyOf(node) === 'exports';

/** A bundle wraps each of its modules in such a function. Their exports are not the script's. */
const hasOwnExports = (node: AnyNode): boolean =>
  isFunctionNode(node) &&
  node.params.some((param) => isNamed(param, 'exports') || isNamed(param, 'module'));

function nodesOfScript(program: Program): readonly AnyNode[] {
  const givenExports = new Set<AnyNode>();
  const goesInto = (node: AnyNode): boolean => {
    const isGiven = (candidate: AnyNode): boolean =>
      isModuleExports(candidate) || isNamed(candidate, 'exports') || isNamed(candidate, 'module');
    if (node.type === 'CallExpression' && node.arguments.some(isGiven))
      givenExports.add(node.callee);
    return !hasOwnExports(node) || givenExports.has(node);
  };
  return [...nodesOf(program, goesInto)];
}

const calleeNameOf = ({ callee }: CallExpression): string =>
  callee.type === 'Identifier' ? callee.name : (keyOf(callee) ?? '');

/** The value that a getter returns. */
function valueOfGetter(getter: AnyNode): AnyNode {
  if (!isFunctionNode(getter)) return getter;
  if (getter.body.type !== 'BlockStatement') return getter.body;
  const last = getter.body.body.at(-1);
  return (last?.type === 'ReturnStatement' ? last.argument : undefined) ?? getter.body;
}

const propertiesOf = (node: AnyNode | undefined): readonly (readonly [string, AnyNode])[] =>
  node?.type === 'ObjectExpression'
    ? node.properties.flatMap((property) => {
        const name = keyOf(property);
        return name !== undefined && 'value' in property ? [[name, property.value] as const] : [];
      })
    : [];

/** @param rest the arguments after the exports */
function stepsOfCall(callee: string, rest: readonly AnyNode[]): readonly ExportStep[] {
  const [first, second] = rest;
  if (callee === 'assign') return rest.map((value) => ({ kind: 'copy', value }));
  if (callee === 'defineProperty') {
    const name = textOf(first);
    const fields = new Map(propertiesOf(second));
    const getter = fields.get('get');
    const value = getter === undefined ? fields.get('value') : valueOfGetter(getter);
    return name === undefined || value === undefined ? [] : [{ kind: 'set', name, value }];
  }
  if (!/export/iu.test(callee)) return [];
  return propertiesOf(first).map(([name, getter]) => ({
    kind: 'set',
    name,
    value: valueOfGetter(getter),
  }));
}

/** The variables that hold the exports too. */
function aliasesIn(nodes: readonly AnyNode[]): ReadonlySet<string> {
  const aliases = new Set(['exports']);
  for (const node of nodes) {
    if (node.type === 'VariableDeclarator' && node.id.type === 'Identifier' && node.init) {
      const { init } = node;
      if (isModuleExports(init.type === 'AssignmentExpression' ? init.left : init))
        aliases.add(node.id.name);
    } else if (node.type === 'AssignmentExpression' && isModuleExports(node.left)) {
      const { right } = node;
      const isConverted = right.type === 'CallExpression' && calleeNameOf(right) === '__toCommonJS';
      const value = isConverted ? right.arguments[0] : right;
      if (value?.type === 'Identifier') aliases.add(value.name);
    }
  }
  return aliases;
}

export function exportStepsOf(program: Program): readonly ExportStep[] {
  const nodes = nodesOfScript(program);
  const aliases = aliasesIn(nodes);
  const isExports = (node: AnyNode | undefined): boolean =>
    node !== undefined &&
    (isModuleExports(node) || (node.type === 'Identifier' && aliases.has(node.name)));
  return nodes.flatMap((node): readonly ExportStep[] => {
    if (node.type === 'CallExpression') {
      const [target, ...rest] = node.arguments;
      if (isExports(target)) return stepsOfCall(calleeNameOf(node), rest);
      const isStar = calleeNameOf(node).endsWith('exportStar') && isExports(rest[0]);
      return isStar && target !== undefined ? [{ kind: 'copy', value: target }] : [];
    }
    if (node.type !== 'AssignmentExpression') return [];
    const { left, right: value } = node;
    if (isModuleExports(left)) return [{ kind: 'replace', value }];
    const name = left.type === 'MemberExpression' && isExports(left.object) && keyOf(left);
    return typeof name === 'string' ? [{ kind: 'set', name, value }] : [];
  });
}
