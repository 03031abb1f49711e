/**
 * Finds calls of `cloud` and `fetch` that cannot do what was meant: a promise that is taken for its value,
 * and a merge of something that is no lattice.
 */
import { cloudMembers } from '@stormglass/core';
import type { AnyNode, CallExpression } from 'acorn';
import type { Names } from '../source/names.ts';
import { isFunctionNode, keyOf, placeOf } from '../source/parse-module.ts';
import type { SourceError } from './source-error.ts';

/** A place where the source names a member of `cloud`, or the global `fetch`. */
export interface MemberUse {
  readonly name: string;
  readonly node: AnyNode;
}

const PROMISING: ReadonlySet<string> = new Set([
  'fetch',
  ...Object.entries(cloudMembers).flatMap(([name, { type }]) =>
    type.includes('): Promise<') ? [name] : [],
  ),
]);

/**
 * These take effect even if nobody waits for them (docs/reference/cloud.md#accesses-that-are-not-awaited).
 */
const MAY_FLOAT: ReadonlySet<string> = new Set([
  'put',
  'merge',
  'delete',
  'send',
  'invoke',
  'start',
  'resume',
  'cancel',
]);

const PROMISE_METHOD = /^(?:then|catch|finally)$/u;
const NEEDS_VALUE = /^(?:Binary|Update|Template|Spread|If|While|DoWhile|Switch|ForIn|ForOf)/u;
const CONVERTER = /^(?:Number|String|Boolean|parseInt|parseFloat|JSON|Math|Object|console|cloud)$/u;
const NO_LATTICE = /^(?:\w*Literal|(?:Object|Array|Binary|Unary)Expression)$/u;

function isConverter(callee: AnyNode): boolean {
  if (callee.type === 'MemberExpression') return isConverter(callee.object);
  return callee.type === 'Identifier' && CONVERTER.test(callee.name);
}

/** Whether the code around a promise treats it as the value that it will have. */
function isTakenForValue(names: Names, promise: AnyNode): boolean {
  const parent = names.parentOf(promise);
  if (parent === undefined) return false;
  if (parent.type === 'ChainExpression') return isTakenForValue(names, parent);
  if (parent.type === 'MemberExpression') return !PROMISE_METHOD.test(keyOf(parent) ?? '');
  if (parent.type === 'UnaryExpression') return parent.operator !== 'void';
  if (parent.type === 'LogicalExpression') return parent.left === promise;
  if (parent.type === 'ConditionalExpression') return parent.test === promise;
  if (parent.type === 'AssignmentExpression') return /^[^?|&=]/u.test(parent.operator);
  if (parent.type === 'CallExpression') return isConverter(parent.callee);
  if (parent.type === 'Property') return isReturned(names, names.parentOf(parent));
  if (parent.type === 'ArrayExpression') return isReturned(names, parent);
  if (parent.type !== 'VariableDeclarator') return NEEDS_VALUE.test(parent.type);
  if (parent.id.type !== 'Identifier') return true;
  const reads = names.everyReadOf(parent.id);
  // A variable is kept for a promise only if the promise is awaited or handed on.
  return reads.every(
    (read) => isTakenForValue(names, read) || names.parentOf(read)?.type === 'ReturnStatement',
  );
}

/** Whether the module's entry may return it. A helper may well return promises for its caller to await. */
function isReturned(names: Names, node: AnyNode | undefined): boolean {
  if (node === undefined || names.parentOf(node)?.type !== 'ReturnStatement') return false;
  const owner = enclosingFunction(names, node);
  return owner !== undefined && names.parentOf(owner)?.type === 'ExportDefaultDeclaration';
}

function enclosingFunction(names: Names, node: AnyNode): AnyNode | undefined {
  const parent = names.parentOf(node);
  return parent === undefined || isFunctionNode(parent) ? parent : enclosingFunction(names, parent);
}

function errorAt(node: AnyNode, message: string): SourceError {
  const { line = 1, column = 1 } = placeOf(node);
  return { message, line, column, length: node.end - node.start };
}

function missingAwait(names: Names, name: string, call: CallExpression): readonly SourceError[] {
  const isFloating = names.parentOf(call)?.type === 'ExpressionStatement';
  if (isFloating ? MAY_FLOAT.has(name) : !isTakenForValue(names, call)) return [];
  const owner = enclosingFunction(names, call);
  const isAsync = owner === undefined || ('async' in owner && owner.async);
  const callee = name === 'fetch' ? name : `cloud.${name}`;
  const remedy = isAsync ? 'Put await before it.' : 'Make the function async, and await it.';
  const fault = isFloating ? `Nothing waits for ${callee}.` : `${callee} returns a promise.`;
  return [errorAt(call.callee, `${fault} ${remedy}`)];
}

function mergeOfNoLattice(names: Names, call: CallExpression): readonly SourceError[] {
  const [, given] = call.arguments;
  if (given === undefined || !NO_LATTICE.test((names.valueOf(given) ?? given).type)) return [];
  const message =
    'cloud.merge takes a lattice. Make one with cloud.lattice.counter, set, map or max, or use cloud.put.';
  return [errorAt(given, message)];
}

export function misusedCalls(names: Names, ofCloud: readonly MemberUse[]): readonly SourceError[] {
  const fetches = names.undeclared
    .filter(({ identifier }) => identifier.name === 'fetch')
    .map(({ identifier }) => ({ name: 'fetch', node: identifier }));
  return [...ofCloud, ...fetches].flatMap(({ name, node }) => {
    const call = names.parentOf(node);
    if (call?.type !== 'CallExpression' || call.callee !== node || !PROMISING.has(name)) return [];
    return [
      ...missingAwait(names, name, call),
      ...(name === 'merge' ? mergeOfNoLattice(names, call) : []),
    ];
  });
}
