/**
 * A function's calls of `cloud`, and the puts among them that may write a key.
 */
import type { FunctionDetail } from '@stormglass/contract';
import type { AnyNode, CallExpression } from 'acorn';
import { stripTypes } from '../page/strip-types.ts';
import { followCloud } from '../page/unknown-names.ts';
import { Names } from '../source/names.ts';
import { isNamed, keyOf, nodesOf, textOf } from '../source/parse-module.ts';
import { findAnyEntry } from '../source/platform-entry.ts';
import { SourceFiles } from '../source/source-files.ts';
import { parseSource, type SourceModule } from '../source/source-module.ts';

export type Code = Pick<
  FunctionDetail,
  'source' | 'language' | 'files' | 'project' | 'export' | 'form'
>;

export interface CloudCall {
  readonly method: string;
  readonly node: CallExpression;
  /** The scopes show that it is a call of the function's parameter `cloud`. Other calls only look so. */
  readonly isProven: boolean;
}

export interface ParsedCode {
  readonly module: SourceModule;
  readonly names: Names;
  /** In the order of the text. */
  readonly calls: readonly CloudCall[];
}

export interface Put {
  readonly put: CloudCall;
  /** The last `get` before it whose key is written in the same way. */
  readonly get: CloudCall | undefined;
}

/** Ends circles such as `const a = b, b = a`. */
const STEPS_MAX = 10;

const looksLikeCloud = (node: AnyNode): boolean =>
  isNamed(node, 'cloud') || keyOf(node) === 'cloud';

/** `undefined` if the source has a syntax error. */
export function parseCode(code: Code): ParsedCode | undefined {
  const parsed = parseSource(code, stripTypes);
  if (!parsed.ok) return undefined;
  const module = parsed.value;
  const names = new Names(module.program);
  const entry = findAnyEntry(module, new SourceFiles(code.files, stripTypes, code.project), code);
  const { uses } = followCloud(names, entry.ok ? entry.value.cloud : undefined);
  const proven = new Map(uses.map(({ node, name }) => [node, name]));
  const calls = [...nodesOf(module.program)].flatMap((node) => {
    if (node.type !== 'CallExpression') return [];
    const { callee } = node;
    const isAlike = callee.type === 'MemberExpression' && looksLikeCloud(callee.object);
    const method = proven.get(callee) ?? (isAlike ? keyOf(callee) : undefined);
    return method === undefined ? [] : [{ method, node, isProven: proven.has(callee) }];
  });
  return { module, names, calls };
}

/** The texts that a key's expression is known to have, in order; `undefined` stands for any text. */
function partsOf(node: AnyNode, names: Names, steps = 0): readonly (string | undefined)[] {
  const text = textOf(node);
  if (text !== undefined || steps > STEPS_MAX) return [text];
  const inner = (one: AnyNode | undefined) => (one ? partsOf(one, names, steps + 1) : []);
  if (node.type === 'TemplateLiteral')
    return node.quasis.flatMap(({ value }, at) => [
      value.cooked ?? undefined,
      ...inner(node.expressions[at]),
    ]);
  if (node.type === 'BinaryExpression' && node.operator === '+')
    return [...inner(node.left), ...inner(node.right)];
  const value = node.type === 'Identifier' ? names.valueOf(node) : undefined;
  return value === undefined ? [undefined] : inner(value);
}

function mayBe(key: string, parts: readonly (string | undefined)[]): boolean {
  const pieces = [''];
  for (const part of parts) pieces.push(part === undefined ? '' : `${pieces.pop()}${part}`);
  const [first = '', ...others] = pieces;
  return others.length === 0
    ? key === first
    : key.startsWith(first) && key.endsWith(others.at(-1) ?? '');
}

export const keyTextOf = ({ node }: CloudCall, { javascript }: SourceModule): string =>
  javascript.slice(node.arguments[0]?.start ?? 0, node.arguments[0]?.end ?? 0);

/** The puts that may write `key`, or all. If some follow a `get` of their key, only those. */
export function putsOf({ module, names, calls }: ParsedCode, key?: string): readonly Put[] {
  const puts = calls.flatMap((put) => {
    const [written] = put.node.arguments;
    if (put.method !== 'put' || written === undefined) return [];
    if (key !== undefined && !mayBe(key, partsOf(written, names))) return [];
    const get = calls.findLast(
      (call) =>
        call.method === 'get' &&
        call.node.start < put.node.end &&
        keyTextOf(call, module) === keyTextOf(put, module),
    );
    return [{ put, get }];
  });
  const updates = puts.filter(({ get }) => get !== undefined);
  return updates.length > 0 ? updates : puts;
}
