/**
 * The calls of `fetch` with the address of the function's own request. On a CDN they reach the origin server.
 */
import type { AnyNode } from 'acorn';
import { type Names, namesOf } from '../source/names.ts';
import { isNamed, keyOf, textOf } from '../source/parse-module.ts';
import type { SourceModule } from '../source/source-module.ts';
import { isAssigned } from './guards.ts';
import type { MissingMember } from './member-checks.ts';
import type { Read } from './reads.ts';

export const NO_ORIGIN = 'No origin server or site is behind a function.';
const STEPS_MAX = 8;

/** Whether the variable is a URL that gets another host. */
const isMoved = (variable: AnyNode, module: SourceModule, names: Names): boolean =>
  names.everyReadOf(variable).some((read) => {
    const node = names.parentOf(read) ?? read;
    return /^(?:host|hostname|href|port)$/u.test(keyOf(node) ?? '') && isAssigned({ node, module });
  });

/** The expression from which this one has its host, if the text shows one. */
function hostSourceOf(node: AnyNode, module: SourceModule): AnyNode | undefined {
  const names = namesOf(module.program);
  if (node.type === 'Identifier')
    return isMoved(node, module, names) ? undefined : names.valueOf(node);
  if (node.type === 'TemplateLiteral')
    return node.quasis[0]?.value.raw === '' ? node.expressions[0] : undefined;
  if (node.type === 'BinaryExpression') return node.left;
  if (node.type === 'CallExpression') return node.callee;
  if (node.type === 'MemberExpression')
    return /^(?:url|href|origin|clone|toString)$/u.test(keyOf(node) ?? '')
      ? node.object
      : undefined;
  if (node.type !== 'NewExpression') return undefined;
  const [first, second] = node.arguments;
  if (isNamed(node.callee, 'Request')) return first;
  if (!isNamed(node.callee, 'URL')) return undefined;
  if (second === undefined) return first;
  return /^\/(?!\/)/u.test(textOf(first) ?? '') ? second : undefined;
}

/** @param ofRequest the reads of the request and its members */
export function missingOrigin(ofRequest: readonly Read[]): readonly MissingMember[] {
  const own = new Set(
    ofRequest.filter(({ path }) => /^(?:|url)$/u.test(path.join())).map(({ node }) => node),
  );
  const isOwn = (node: AnyNode | undefined, module: SourceModule, steps = 0): boolean =>
    node !== undefined &&
    steps < STEPS_MAX &&
    (own.has(node) || isOwn(hostSourceOf(node, module), module, steps + 1));
  const detail = `This fetch would call the function's own address. ${NO_ORIGIN} Give fetch the origin's URL.`;
  return [...new Set(ofRequest.map(({ module }) => module))].flatMap((module) => {
    const names = namesOf(module.program);
    return names.undeclared.flatMap(({ identifier }) => {
      const node = identifier.name === 'fetch' ? names.parentOf(identifier) : undefined;
      return node?.type === 'CallExpression' && isOwn(node.arguments[0], module)
        ? { node, module, detail }
        : [];
    });
  });
}
