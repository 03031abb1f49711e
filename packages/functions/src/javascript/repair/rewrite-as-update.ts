/**
 * Rewrites a `get` and the `put` in the next statement as one `cloud.update`. A run that meets no other must
 * do what it did before, so the pattern is narrow, and each result is parsed again and compared.
 */
import type { AnyNode, AwaitExpression, Identifier, VariableDeclaration } from 'acorn';
import type { Names } from '../source/names.ts';
import { isNamed, nodesOf } from '../source/parse-module.ts';
import { type Code, keyTextOf, parseCode, type ParsedCode, type Put } from './cloud-calls.ts';

/** `const variable = … await cloud.get(key) …; await cloud.put(key, value);` */
interface Pattern {
  readonly declaration: VariableDeclaration;
  readonly variable: Identifier;
  readonly init: AnyNode;
  readonly read: AwaitExpression;
  readonly statement: AnyNode;
  readonly key: AnyNode;
  readonly value: AnyNode;
  readonly put: Put['put']['node'];
}

/** Expressions that call nothing and change nothing. */
const PLAIN: ReadonlySet<string> = new Set<AnyNode['type']>([
  'ArrayExpression',
  'BinaryExpression',
  'ChainExpression',
  'ConditionalExpression',
  'Identifier',
  'Literal',
  'LogicalExpression',
  'MemberExpression',
  'ObjectExpression',
  'Property',
  'SpreadElement',
  'TemplateElement',
  'TemplateLiteral',
  'UnaryExpression',
]);

const isPlain = (root: AnyNode, but?: AnyNode): boolean =>
  nodesOf(root, (node) => node !== but).every(
    (node) =>
      node === but || (PLAIN.has(node.type) && !('operator' in node && node.operator === 'delete')),
  );

const isIn = (outer: AnyNode, { start, end }: AnyNode): boolean =>
  outer.start <= start && end <= outer.end;

function isConstant(node: AnyNode, names: Names): boolean {
  if (node.type === 'Identifier') return names.isConstant(node);
  if (node.type === 'TemplateLiteral')
    return node.expressions.every((expression) => isConstant(expression, names));
  if (node.type === 'BinaryExpression')
    return node.operator === '+' && isConstant(node.left, names) && isConstant(node.right, names);
  return node.type === 'Literal';
}

/** The read always happens, and nothing that could change during it is evaluated before it. */
const isReadFirst = ({ init, read }: Pattern, names: Names): boolean =>
  nodesOf(init, (node) => node !== read && isIn(node, read)).every((node) => {
    if (node.start >= read.start) return true;
    if (node.type === 'LogicalExpression') return isIn(node.left, read);
    if (node.type === 'ConditionalExpression') return isIn(node.test, read);
    if (node.type === 'MemberExpression') return isIn(node.object, read);
    const isName = node.type === 'Identifier' && names.parentOf(node)?.type === 'Property';
    return (
      isIn(node, read) ||
      node.type === 'TemplateElement' ||
      isConstant(node, names) ||
      (isName && names.everyReadOf(node).length === 0)
    );
  });

/** Before its declaration has run, a `const` throws, and the `let` that replaces it would not. */
function isUsedOnlyAfter({ variable, value, statement }: Pattern, names: Names): boolean {
  const block = names.parentOf(statement);
  const hoisted = block?.type === 'BlockStatement' ? block.body : [];
  const reads = names.everyReadOf(variable);
  return (
    reads.some((read) => isIn(value, read)) &&
    reads.every((read) => isIn(value, read) || read.start >= statement.end) &&
    !hoisted.some(
      (one) => one.type === 'FunctionDeclaration' && reads.some((read) => isIn(one, read)),
    )
  );
}

function shapeOf({ put, get }: Put, { names }: ParsedCode): Pattern | undefined {
  const [key, value, options] = put.node.arguments;
  const awaited = names.parentOf(put.node);
  const statement = awaited?.type === 'AwaitExpression' ? names.parentOf(awaited) : undefined;
  const block = statement?.type === 'ExpressionStatement' ? names.parentOf(statement) : undefined;
  const read = get?.node.arguments.length === 1 ? names.parentOf(get.node) : undefined;
  if (!key || !value || options || !statement || read?.type !== 'AwaitExpression') return undefined;
  if (block?.type !== 'BlockStatement') return undefined;
  const declaration = block.body[block.body.findIndex((one) => one === statement) - 1];
  if (declaration?.type !== 'VariableDeclaration') return undefined;
  const [{ id: variable, init } = {}, second] = declaration.declarations;
  if (variable?.type !== 'Identifier' || !init || second || !isIn(init, read)) return undefined;
  return { declaration, variable, init, read, statement, key, value, put: put.node };
}

function patternOf(found: Put, parsed: ParsedCode): Pattern | undefined {
  const { names, module } = parsed;
  const pattern = shapeOf(found, parsed);
  if (pattern === undefined) return undefined;
  const { declaration, variable, init, read, key, value } = pattern;
  const fits =
    [found.put, found.get].every(
      (call) => call?.isProven === true && call.node.callee.type === 'MemberExpression',
    ) &&
    (declaration.kind === 'const'
      ? names.isConstant(variable)
      : !declaration.kind.includes('using')) &&
    isConstant(key, names) &&
    value.type !== 'SpreadElement' &&
    isPlain(init, read) &&
    isPlain(value) &&
    isReadFirst(pattern, names) &&
    isUsedOnlyAfter(pattern, names) &&
    // With these, the scopes do not tell who uses a variable.
    !nodesOf(module.program).some((node) => node.type === 'WithStatement' || isNamed(node, 'eval'));
  return fits ? pattern : undefined;
}

function unusedName({ declaration, statement }: Pattern): string {
  const nodes = [...nodesOf(declaration), ...nodesOf(statement)];
  let name = 'value';
  for (let count = 1; nodes.some((node) => isNamed(node, name)); count += 1)
    name = count === 1 ? 'current' : `current${count}`;
  return name;
}

/** Types and comments stay, because the text is cut from the source. */
function replacementOf(pattern: Pattern, found: Put, { module, names }: ParsedCode): string {
  const { source, javascript } = module;
  const { declaration, variable, read, statement, key, put } = pattern;
  const newline = source.includes('\r\n') ? '\r\n' : '\n';
  const lineStart = source.lastIndexOf('\n', declaration.start) + 1;
  const indent = /^[ \t]*/u.exec(source.slice(lineStart))?.[0] ?? '';
  const step = indent.includes('\t') ? '\t' : '  ';
  const end = source[statement.end - 1] === ';' ? ';' : '';
  const parameter = unusedName(pattern);
  const equalsAt = javascript.indexOf('=', variable.end);
  const isWrapped = source[read.start - 1] === '(' && source[read.end] === ')';
  const assigned =
    source.slice(equalsAt, read.start - Number(isWrapped)) +
    parameter +
    source.slice(read.end + Number(isWrapped), statement.start).trimEnd();
  const value = source.slice(javascript.indexOf(',', key.end) + 1, put.end - 1).trim();
  const typed = source.slice(variable.start, equalsAt).trim();
  const isLocal =
    declaration.kind === 'const' &&
    names.everyReadOf(variable).every((one) => one.start < statement.end);
  const cloud = javascript.slice(put.callee.start, put.callee.end).replace(/\W+put\W*$/u, '');
  const body = [
    isLocal ? `const ${typed} ${assigned}` : `${variable.name} ${assigned}`,
    `return ${value.replace(/\s*,$/u, '')}${end}`,
  ];
  return [
    ...(isLocal ? [] : [`${declaration.kind === 'var' ? 'var' : 'let'} ${typed}${end}`]),
    `await ${cloud}.update(${keyTextOf(found.put, module)}, (${parameter}) => {`,
    ...body.map((text) => step + text.replaceAll(/\n(?!\r?\n)/gu, `\n${step}`)),
    '})',
  ].join(newline + indent);
}

const PLACES: ReadonlySet<string> = new Set(['start', 'end', 'loc', 'range']);

/** The tree as text, without places. The node `read` counts as the identifier `name`. */
const treeOf = (root: AnyNode | null | undefined, read?: AnyNode, name?: string): string =>
  JSON.stringify(root ?? null, (field, value: unknown) => {
    if (value === read) return { type: 'Identifier', name };
    return PLACES.has(field) || typeof value === 'bigint' ? undefined : value;
  });

/** A comment before the value, or a template over several lines, can change what the moved text means. */
function isFaithful(pattern: Pattern, after: ParsedCode | undefined): boolean {
  const { declaration, init, read, key, value } = pattern;
  const update = after?.calls.find(
    ({ method, node }) => method === 'update' && node.start > declaration.start,
  );
  const [newKey, change] = update?.node.arguments ?? [];
  if (change?.type !== 'ArrowFunctionExpression' || change.body.type !== 'BlockStatement')
    return false;
  const [first, last, third] = change.body.body;
  const newInit = first && [...nodesOf(first)].find((node) => 'init' in node || 'right' in node);
  if (newInit === undefined || last?.type !== 'ReturnStatement' || third) return false;
  const right = newInit.type === 'AssignmentExpression' ? newInit.right : undefined;
  return (
    treeOf(newKey) === treeOf(key) &&
    treeOf(last.argument) === treeOf(value) &&
    treeOf(newInit.type === 'VariableDeclarator' ? newInit.init : right) ===
      treeOf(init, read, unusedName(pattern))
  );
}

/** The source with each of the puts rewritten, or `undefined` if one of them does not fit the pattern. */
export function rewriteAsUpdates(
  code: Code,
  parsed: ParsedCode,
  puts: readonly Put[],
): string | undefined {
  let { source } = code;
  // From the end, so that the places of the earlier ones hold.
  for (const found of puts.toReversed()) {
    const pattern = patternOf(found, parsed);
    if (pattern === undefined) return undefined;
    source =
      source.slice(0, pattern.declaration.start) +
      replacementOf(pattern, found, parsed) +
      source.slice(pattern.put.end);
    if (!isFaithful(pattern, parseCode({ ...code, source }))) return undefined;
  }
  return puts.length === 0 ? undefined : source;
}
