/**
 * The calls in a program that may be those of `cloud` or `fetch`. Names only choose where to look: whether a
 * call is one is decided when it runs (bridge/lines.ts).
 */
import type { AnyNode, CallExpression, Position } from 'acorn';
import { keyOf, nodesOf, parseModule } from './parse-module.ts';

/** The methods whose requests have events. */
const METHODS =
  'get siblings list query count put update putIfAbsent merge delete send commit'.split(' ');
const MAY_CALL = new RegExp(`\\b(?:fetch|${METHODS.join('|')})\\b`, 'u');

/**
 * The offsets of a call's last argument, which are equal if it has none; its line in the author's source; and
 * the arguments that tell the marker what is called. Artifacts store these.
 */
export type CallSite = readonly [start: number, end: number, line: number, callee: string];

export const mayHaveCallSites = (code: string): boolean => MAY_CALL.test(code);

/** Only names and `this` can be evaluated a second time without an effect. */
const nameOf = (node: AnyNode): string | undefined =>
  node.type === 'Identifier' ? node.name : node.type === 'ThisExpression' ? 'this' : undefined;

function calleeText({ callee }: CallExpression, names: ReadonlySet<string>): string | undefined {
  if (callee.type === 'Identifier') return names.has(callee.name) ? callee.name : undefined;
  const method = keyOf(callee);
  if (callee.type !== 'MemberExpression' || !METHODS.includes(method ?? '')) return undefined;
  const { object } = callee;
  const isOwned = object.type === 'MemberExpression' && keyOf(object) === 'cloud';
  const subject = nameOf(isOwned ? object.object : object);
  return subject && `${subject},"${method}"${isOwned ? ',true' : ''}`;
}

/** The `read` of `{ get: read }`. */
const aliasesIn = (node: AnyNode): readonly string[] =>
  node.type === 'ObjectPattern'
    ? node.properties.flatMap((property) =>
        property.type === 'Property' && METHODS.includes(keyOf(property) ?? '')
          ? (nameOf(property.value) ?? [])
          : [],
      )
    : [];

/** @param lineOf the line in the author's source; `undefined` for code that comes from elsewhere */
export function callSitesOf(
  code: string,
  lineOf: (place: Position) => number | undefined = ({ line }) => line,
): readonly CallSite[] {
  const program = mayHaveCallSites(code) ? parseModule(code, true) : undefined;
  if (program?.ok !== true) return [];
  const nodes = nodesOf(program.value)
    .filter(({ type }) => type === 'CallExpression' || type === 'ObjectPattern')
    .toArray();
  const names = new Set(['fetch', ...METHODS, ...nodes.flatMap(aliasesIn)]);
  return nodes.flatMap((node): CallSite[] => {
    if (node.type !== 'CallExpression') return [];
    const callee = calleeText(node, names);
    const last = node.arguments.at(-1);
    // Neither can become one argument of another call.
    if (last?.type === 'SpreadElement' || last?.type === 'SequenceExpression') return [];
    const { loc } = node.callee.type === 'MemberExpression' ? node.callee.property : node.callee;
    const line = callee === undefined || !loc ? undefined : lineOf(loc.start);
    if (callee === undefined || line === undefined) return [];
    return [[last?.start ?? node.end - 1, last?.end ?? node.end - 1, line, callee]];
  });
}
