/**
 * Follows a value through members, constants, destructuring and calls of the author's own functions, and
 * lists the members that are read on the way.
 */
import type { AnyNode, CallExpression, Identifier } from 'acorn';
import type { ModuleExports, Value } from '../source/module-exports.ts';
import { namesOf } from '../source/names.ts';
import { isFunctionNode, isNamed, keyOf } from '../source/parse-module.ts';
import type { SourceModule } from '../source/source-module.ts';

/** An expression that has the value at `path`. */
export interface Read extends Value {
  readonly path: readonly string[];
}

const PATH_LENGTH_MAX = 3;

/** The reads of the member `name`, with their paths from there. */
export const readsBelow = (name: string, reads: readonly Read[]): readonly Read[] =>
  reads.flatMap((read) => (read.path[0] === name ? { ...read, path: read.path.slice(1) } : []));

/** A variable that is assigned again has another value, unless that is a copy of its request. */
function readsOfVariable(
  variable: Identifier,
  { program, javascript }: SourceModule,
): readonly AnyNode[] {
  const names = namesOf(program);
  const isCopied = javascript.includes(`${variable.name} = new Request(${variable.name}`);
  return isCopied ? names.everyReadOf(variable) : names.readsOf(variable);
}

export class Reads {
  /** Without those that only pass the value on to a variable. */
  readonly all: Read[] = [];
  readonly #exports: ModuleExports;
  readonly #followed = new Set<AnyNode>();

  constructor(exports: ModuleExports) {
    this.#exports = exports;
  }

  /** @param pattern a parameter or the left side of a declaration, which gets the value */
  bind(pattern: AnyNode, module: SourceModule, path: readonly string[] = []): this {
    if (this.#followed.has(pattern)) return this;
    this.#followed.add(pattern);
    // A member that has a default value may be missing.
    if (pattern.type === 'AssignmentPattern' && path.length === 0) this.bind(pattern.left, module);
    if (pattern.type === 'Identifier')
      for (const node of readsOfVariable(pattern, module)) this.use({ node, module, path });
    if (pattern.type !== 'ObjectPattern') return this;
    if (path.length > 0) this.all.push({ node: pattern, module, path });
    for (const property of pattern.properties) {
      const key = keyOf(property);
      if (key !== undefined && 'value' in property)
        this.bind(property.value, module, [...path, key]);
    }
    return this;
  }

  use(read: Read): this {
    const { node, module, path } = read;
    const parent = namesOf(module.program).parentOf(node);
    if (parent?.type === 'VariableDeclarator') return this.bind(parent.id, module, path);
    if (parent?.type === 'ChainExpression') return this.use({ ...read, node: parent });
    if (parent?.type === 'CallExpression' && this.#pass(parent, read)) return this;
    this.all.push(read);
    const key = parent?.type === 'MemberExpression' && parent.object === node && keyOf(parent);
    if (parent && typeof key === 'string' && path.length < PATH_LENGTH_MAX)
      this.use({ node: parent, module, path: [...path, key] });
    return this;
  }

  /** The method of `object.name`, where the object is an instance of one of the author's classes. */
  #methodOf({ node, module }: Value): Value | undefined {
    if (node.type !== 'MemberExpression') return undefined;
    const made = this.#exports.follow({ node: node.object, module });
    if (made.node.type !== 'NewExpression') return undefined;
    const { node: own, module: home } = this.#exports.follow({ ...made, node: made.node.callee });
    const members =
      own.type === 'ClassDeclaration' || own.type === 'ClassExpression' ? own.body.body : [];
    const method = members.find(
      (member) => member.type === 'MethodDefinition' && isNamed(member.key, keyOf(node) ?? ''),
    );
    return method?.type === 'MethodDefinition' ? { node: method.value, module: home } : undefined;
  }

  /** Whether the value goes to a parameter of a function whose text is known. */
  #pass(call: CallExpression, { node, module, path }: Read): boolean {
    const names = namesOf(module.program);
    const declared = names.valueOf(call.callee);
    if (declared === undefined && call.callee.type === 'Identifier') return false;
    const callee = isFunctionNode(declared)
      ? { node: declared, module }
      : (this.#methodOf({ node: call.callee, module }) ??
        this.#exports.follow({ node: call.callee, module }));
    if (!isFunctionNode(callee.node) || call.arguments.some(({ type }) => type === 'SpreadElement'))
      return false;
    const parameter = callee.node.params[call.arguments.findIndex((argument) => argument === node)];
    if (parameter !== undefined) this.bind(parameter, callee.module, path);
    return parameter !== undefined;
  }
}
