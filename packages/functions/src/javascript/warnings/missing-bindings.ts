/**
 * The members of a Worker's `env` that are bindings, or variables that the function does not have.
 */
import type { AnyNode } from 'acorn';
import type { ModuleExports } from '../source/module-exports.ts';
import { type Names, namesOf } from '../source/names.ts';
import { isFunctionNode, isNamed, keyOf, nodesOf } from '../source/parse-module.ts';
import type { SourceModule } from '../source/source-module.ts';
import type { Check } from './member-checks.ts';
import { Reads, readsBelow } from './reads.ts';

export const NO_BINDINGS =
  'Bindings do not exist here: keep data with cloud, and reach services with fetch.';

/** Empty unless the expression is called, or has a method called that text does not have. */
function callOn(node: AnyNode, names: Names): string {
  const parent = names.parentOf(node);
  if (parent?.type === 'CallExpression' && parent.callee === node) return '()';
  const method = parent?.type === 'MemberExpression' && parent.object === node && keyOf(parent);
  const isCalled = parent !== undefined && names.parentOf(parent)?.type === 'CallExpression';
  return method && isCalled && !(method in String.prototype) && callOn(parent, names) === '()'
    ? `.${method}()`
    : '';
}

export const checkOfEnv =
  (variables: readonly string[]): Check =>
  ([name, inner], { node, module }) => {
    if (name === undefined || inner !== undefined || name in Object.prototype) return undefined;
    if (callOn(node, namesOf(module.program)) !== '')
      return `env.${name} is used as a binding, such as KV, D1, R2 or a Durable Object. ${NO_BINDINGS}`;
    return variables.includes(name) || name !== name.toUpperCase()
      ? undefined
      : `env.${name} is not set. If it is a variable, add it to "env". Bindings do not exist here.`;
  };

/**
 * Routers and classes pass `env` on where no text shows it: as a member of a callback's context or of `this`,
 * and as a callback's later parameter.
 */
export function envOfCallbacks(modules: readonly SourceModule[], exports: ModuleExports): Reads {
  const reads = new Reads(exports);
  for (const module of modules.filter(({ javascript }) => /\benv\b/u.test(javascript))) {
    const names = namesOf(module.program);
    const isCalledInText = (own: AnyNode): boolean => {
      const parent = names.parentOf(own);
      const id = parent?.type === 'VariableDeclarator' ? parent.id : 'id' in own && own.id;
      return Boolean(id && names.everyReadOf(id).some((read) => callOn(read, names) === '()'));
    };
    for (const node of nodesOf(module.program)) {
      if (
        node.type === 'MemberExpression' &&
        node.object.type === 'ThisExpression' &&
        keyOf(node) === 'env'
      )
        reads.use({ node, module, path: [] });
      if (!isFunctionNode(node) || isCalledInText(node)) continue;
      for (const [position, parameter] of node.params.entries()) {
        if (position > 0 && isNamed(parameter, 'env')) reads.bind(parameter, module);
        if (position > 0) continue;
        for (const read of readsBelow('env', new Reads(exports).bind(parameter, module).all))
          reads.all.push(read);
      }
    }
  }
  return reads;
}
