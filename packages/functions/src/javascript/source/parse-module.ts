/**
 * The author's text as a syntax tree. As in Node, a string without `import` and `export` is a CommonJS
 * script.
 */
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import { type AnyNode, type Function as FunctionNode, type Node, parse, type Program } from 'acorn';

interface Place {
  readonly line: number;
  readonly column: number;
}

/** 1-based, as editors count. */
export function placeOf(node: Node): Partial<Place> {
  return node.loc ? { line: node.loc.start.line, column: node.loc.start.column + 1 } : {};
}

function isNode(value: unknown): value is AnyNode {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

/** Every analysis of a source spends most of its time here, and `flat` is slow. */
export function childrenOf(node: Node): readonly AnyNode[] {
  const children: AnyNode[] = [];
  for (const value of Object.values(node)) {
    if (isNode(value)) children.push(value);
    else if (Array.isArray(value)) for (const item of value) if (isNode(item)) children.push(item);
  }
  return children;
}

function isPlace(value: unknown): value is Place {
  return (
    typeof value === 'object' &&
    value !== null &&
    'line' in value &&
    typeof value.line === 'number' &&
    'column' in value &&
    typeof value.column === 'number'
  );
}

function describeParseError(error: Error): Failure {
  const place = 'loc' in error && isPlace(error.loc) ? error.loc : undefined;
  return {
    type: 'syntax-error',
    detail: `${error.message.replace(/ \(\d+:\d+\)$/u, '')}.`,
    ...(place === undefined ? {} : { line: place.line, column: place.column + 1 }),
  };
}

export const isFunctionNode = (node: Node | undefined): node is FunctionNode =>
  node?.type === 'FunctionDeclaration' ||
  node?.type === 'FunctionExpression' ||
  node?.type === 'ArrowFunctionExpression';

/** The node and all below it, in the order of the text. */
export function* nodesOf(
  root: AnyNode,
  goesInto: (node: AnyNode) => boolean = () => true,
): Generator<AnyNode, undefined> {
  const open = [root];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    yield node;
    if (goesInto(node)) for (const child of childrenOf(node).toReversed()) open.push(child);
  }
}

/** The value of a string literal, or of a template without expressions. */
export function textOf(node: AnyNode | undefined): string | undefined {
  if (node?.type === 'Literal') return typeof node.value === 'string' ? node.value : undefined;
  if (node?.type !== 'TemplateLiteral' || node.expressions.length > 0) return undefined;
  return node.quasis[0]?.value.cooked ?? undefined;
}

/** The name of a member or property; `undefined` if it is computed at run time. */
export function keyOf(node: AnyNode): string | undefined {
  if (node.type !== 'MemberExpression' && node.type !== 'Property') return undefined;
  const key = 'key' in node ? node.key : node.property;
  return key.type === 'Identifier' && !node.computed ? key.name : textOf(key);
}

export const isNamed = (node: AnyNode | null | undefined, name: string): boolean =>
  node?.type === 'Identifier' && node.name === name;

const isAwait = (node: AnyNode): boolean =>
  node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await);

const isModuleDeclaration = ({ type }: Node): boolean =>
  /^(?:Im|Ex)port\w*Declaration$/u.test(type);

/** The first `await` at the top level. */
export const topLevelAwaitOf = (program: Program): AnyNode | undefined =>
  nodesOf(program, (node) => !isFunctionNode(node)).find(isAwait);

/** Finds syntax that is valid in a module but not allowed in a function's source. */
function findUnsupported(
  program: Program,
  javascript: string,
  mayAwait: boolean,
): Failure | undefined {
  const refuse = (node: Node, detail: string): Failure => ({
    type: 'syntax-error',
    detail,
    ...placeOf(node),
  });
  const awaited = mayAwait ? undefined : topLevelAwaitOf(program);
  if (awaited !== undefined) return refuse(awaited, '`await` works inside an async function only.');
  const computed = javascript.includes('import')
    ? nodesOf(program).find(
        (node) => node.type === 'ImportExpression' && textOf(node.source) === undefined,
      )
    : undefined;
  return (
    computed &&
    refuse(
      computed,
      'Imports are bundled when the function is saved, so their names must be string ' +
        "literals: import('zod').",
    )
  );
}

function parseAs(sourceType: 'module' | 'commonjs', javascript: string): Result<Program> {
  try {
    return succeed(
      parse(javascript, { ecmaVersion: 'latest', sourceType, locations: true, ranges: true }),
    );
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return fail(describeParseError(error));
  }
}

const isLater = (a: Failure, b: Failure): boolean =>
  ((a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0)) > 0;

function parseEither(javascript: string): Result<Program> {
  const module = parseAs('module', javascript);
  if (module.ok && module.value.body.some(isModuleDeclaration)) return module;
  const script = parseAs('commonjs', javascript);
  if (script.ok) return succeed({ ...script.value, sourceType: 'script' });
  // A script stops at the first `import` or `export`, which is no mistake.
  const isModule = module.ok || script.failure.detail.includes('sourceType: module');
  return isModule || isLater(module.failure, script.failure) ? module : script;
}

/**
 * The tree's `sourceType` is `script` for CommonJS. Fails with `syntax-error`, `line` and `column` where they
 * are known.
 */
export function parseModule(javascript: string, mayAwait = false): Result<Program> {
  const program = parseEither(javascript);
  const unsupported = program.ok ? findUnsupported(program.value, javascript, mayAwait) : undefined;
  return unsupported === undefined ? program : fail(unsupported);
}
