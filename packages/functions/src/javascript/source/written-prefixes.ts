/**
 * Proves from a function's code which keys it may write, so that runs can share the locks of the others
 * (docs/internals/commits.md#shared-locks). Whatever this cannot follow counts as a write of any key.
 */
import { cloudMembers, type DagNode, FORM_PORTS, type FunctionDefinition } from '@stormglass/core';
import type { AnyNode, Program } from 'acorn';
import { isFunctionNode, nodesOf, parseModule, textOf } from './parse-module.ts';

const ANY_KEY: readonly string[] = [''];
const WRITES = new Set(['put', 'putIfAbsent', 'update', 'merge', 'delete']);
/** Through these, code can reach `cloud` without naming it. */
const ESCAPES = new Set(['arguments', 'eval', 'require']);

/**
 * The studio's blocks write the key that their form names, or nothing. A number may follow a block's name.
 */
const WRITING_BLOCK = /^block(?:Put|Merge|Delete)\d*$/u;
const READING_BLOCK = /^block(?:Get|Find|Add|Make|Request|If|Respond|Resume|Parts|Start)\d*$/u;

const known = new WeakMap<FunctionDefinition, readonly string[]>();

/** The prefixes of all keys that a call of this node may write. */
export function writtenPrefixesOf(
  definition: FunctionDefinition,
  node: DagNode,
): readonly string[] {
  const { name, parameters } = definition;
  const isBlock = parameters.length > 1 && parameters.every((one) => FORM_PORTS.includes(one.name));
  if (isBlock && READING_BLOCK.test(name)) return [];
  if (isBlock && WRITING_BLOCK.test(name)) return [prefixOfForm(node.arguments?.['form'])];
  const prefixes = known.get(definition) ?? prefixesOfCode(definition);
  known.set(definition, prefixes);
  return prefixes;
}

const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

function prefixOfForm(form: unknown): string {
  const key = fieldOf(form, 'key');
  const first = typeof key === 'string' ? key : fieldOf(fieldOf(key, '$text'), '0');
  return typeof first === 'string' ? first : '';
}

function prefixesOfCode(definition: FunctionDefinition): readonly string[] {
  const { language, javascript, cloudPosition, isHandler, form, runsAs, artifact, files } =
    definition;
  if ((isHandler ?? form ?? runsAs) !== undefined) return ANY_KEY;
  if (cloudPosition === undefined) return [];
  if (language === 'python' || (artifact ?? files) !== undefined) return ANY_KEY;
  const program = parseModule(javascript, true);
  if (!program.ok || definition.export !== undefined) return ANY_KEY;
  const nodes = nodesOf(program.value).toArray();
  const constants = constantsOf(nodes);
  const parameter = parameterOf(program.value, constants, cloudPosition);
  if (parameter?.type !== 'Identifier' || parameter.name !== 'cloud') return ANY_KEY;
  /** The mentions of `cloud`, and of its writing methods, that are accounted for. */
  const followed = new Set<AnyNode>([parameter]);
  const prefixes = new Set<string>();
  // A node comes before its children.
  for (const node of nodes) {
    if (node.type === 'CallExpression' && WRITES.has(memberOf(node.callee) ?? '')) {
      followed.add(node.callee);
      prefixes.add(prefixOf(node.arguments[0], constants));
    } else if (node.type === 'MemberExpression' && memberOf(node) !== undefined) {
      const member = memberOf(node) ?? '';
      const isHarmless =
        Object.hasOwn(cloudMembers, member) && member !== 'invoke' && !WRITES.has(member);
      if (isHarmless || followed.has(node)) followed.add(node.object);
    } else if (node.type === 'ImportDeclaration' || node.type === 'ImportExpression')
      return ANY_KEY;
    else if (
      node.type === 'Identifier' &&
      (ESCAPES.has(node.name) || (node.name === 'cloud' && !followed.has(node)))
    )
      return ANY_KEY;
  }
  return [...prefixes];
}

/** The name in `cloud.name`. */
const memberOf = (node: AnyNode): string | undefined =>
  node.type === 'MemberExpression' &&
  !node.computed &&
  node.object.type === 'Identifier' &&
  node.object.name === 'cloud' &&
  node.property.type === 'Identifier'
    ? node.property.name
    : undefined;

/** The values of the constants whose name nothing else in the module declares. */
function constantsOf(nodes: readonly AnyNode[]): ReadonlyMap<string, AnyNode> {
  const values = new Map<string, AnyNode>();
  const declared = nodes
    .flatMap(declaredBy)
    .flatMap((pattern) => nodesOf(pattern).toArray())
    .flatMap((node) => (node.type === 'Identifier' ? [node.name] : []));
  const byName = Map.groupBy(declared, (name) => name);
  for (const node of nodes) {
    if (node.type !== 'VariableDeclaration' || node.kind !== 'const') continue;
    for (const { id, init } of node.declarations)
      if (id.type === 'Identifier' && init && byName.get(id.name)?.length === 1)
        values.set(id.name, init);
  }
  return values;
}

function declaredBy(node: AnyNode): readonly AnyNode[] {
  if (isFunctionNode(node)) return node.id ? [node.id, ...node.params] : node.params;
  if (node.type === 'CatchClause') return node.param ? [node.param] : [];
  const hasName =
    node.type === 'VariableDeclarator' ||
    node.type === 'ClassDeclaration' ||
    node.type === 'ClassExpression';
  return hasName && node.id ? [node.id] : [];
}

/** A parameter of the default export, if that is a function that nothing wraps. */
function parameterOf(
  { body }: Program,
  constants: ReadonlyMap<string, AnyNode>,
  position: number,
): AnyNode | undefined {
  const exported = body.find((node) => node.type === 'ExportDefaultDeclaration')?.declaration;
  const value = exported?.type === 'Identifier' ? constants.get(exported.name) : exported;
  return isFunctionNode(value) ? value.params[position] : undefined;
}

/** Text with which the value of the expression certainly begins. */
function prefixOf(node: AnyNode | undefined, constants: ReadonlyMap<string, AnyNode>): string {
  if (node?.type === 'TemplateLiteral') return node.quasis[0]?.value.cooked ?? '';
  if (node?.type === 'BinaryExpression')
    return node.operator === '+' ? prefixOf(node.left, constants) : '';
  if (node?.type !== 'Identifier') return textOf(node) ?? '';
  const others = new Map(constants);
  others.delete(node.name);
  return prefixOf(constants.get(node.name), others);
}
