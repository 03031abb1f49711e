/**
 * Finds the functions that a source gives to the library of Google or Azure, in place of exporting them.
 */
import type { AnyNode, CallExpression } from 'acorn';
import type { Value } from './module-exports.ts';
import { isNamed, keyOf, nodesOf, textOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';
import { importedBy } from './unbuilt-imports.ts';

type Platform = 'google' | 'azure';

/** An artifact has the adapter's own module in place of these packages, which start a server. */
export const LIBRARIES: ReadonlyMap<string, Platform> = new Map([
  ['@google-cloud/functions-framework', 'google'],
  ['@azure/functions', 'azure'],
]);

export interface Registration {
  readonly form: Platform;
  /** Such as `http` or `timer`. */
  readonly method: string;
  /** `undefined` if it is computed. */
  readonly name: string | undefined;
  readonly call: Value;
  /** The function, or Azure's options that have it. */
  readonly given: Value;
}

const specifierOf = (node: AnyNode): string | undefined =>
  node.type === 'CallExpression' && isNamed(node.callee, 'require')
    ? textOf(node.arguments[0])
    : importedBy(node);

function methodOf({ callee }: CallExpression, form: Platform): string | undefined {
  const method = callee.type === 'Identifier' ? callee.name : keyOf(callee);
  if (form === 'google')
    return /^(?:http|cloudEvent|typed)$/u.test(method ?? '') ? method : undefined;
  if (callee.type !== 'MemberExpression') return undefined;
  return isNamed(callee.object, 'app') || keyOf(callee.object) === 'app' ? method : undefined;
}

export function registrationsIn(module: SourceModule): readonly Registration[] {
  if (!LIBRARIES.keys().some((name) => module.javascript.includes(name))) return [];
  const nodes = [...nodesOf(module.program)];
  const [form] = nodes.flatMap((node) => LIBRARIES.get(specifierOf(node) ?? '') ?? []);
  return nodes.flatMap((node) => {
    if (form === undefined || node.type !== 'CallExpression') return [];
    const [method, [name, given]] = [methodOf(node, form), node.arguments];
    if (method === undefined || given === undefined) return [];
    return {
      form,
      method,
      name: textOf(name),
      call: { node, module },
      given: { node: given, module },
    };
  });
}
