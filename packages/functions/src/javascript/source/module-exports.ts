/**
 * The exports of a module, followed through variables and into `files` as far as the text tells.
 */
import type { AnyNode, Identifier, Literal, ModuleDeclaration, Pattern, Statement } from 'acorn';
import { exportStepsOf } from './commonjs-exports.ts';
import { isNamed, keyOf, nodesOf, textOf } from './parse-module.ts';
import { isCode, type SourceFiles } from './source-files.ts';
import type { SourceModule } from './source-module.ts';

/** An expression or a declaration, in its module. */
export interface Value {
  readonly node: AnyNode;
  readonly module: SourceModule;
}

/** Stands among the names for `module.exports` itself. */
export const ITSELF = 'module.exports';

export type Exports = ReadonlyMap<string, Value>;

/** Ends circles such as `const a = b, b = a`. */
const STEPS_MAX = 50;

const exportedName = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

const namesIn = (pattern: Pattern): readonly Identifier[] =>
  pattern.type === 'Identifier'
    ? [pattern]
    : [...nodesOf(pattern)].flatMap((node) =>
        node.type === 'Property' && node.value.type === 'Identifier' ? [node.value] : [],
      );

const declarationOf = (item: Statement | ModuleDeclaration): AnyNode =>
  'declaration' in item && item.declaration ? item.declaration : item;

export class ModuleExports {
  readonly #files: SourceFiles | undefined;
  readonly #known = new Map<SourceModule, Map<string, Value>>();
  #steps = 0;

  constructor(files?: SourceFiles) {
    this.#files = files;
  }

  of(module: SourceModule): Exports {
    const known = this.#known.get(module);
    if (known !== undefined) return known;
    const exports = new Map<string, Value>();
    this.#known.set(module, exports);
    for (const item of module.program.body) this.#addDeclared(exports, item, module);
    // TypeScript lets a source import in one style and export in the other.
    if (exports.size === 0) this.#addAssigned(exports, module);
    return exports;
  }

  /** The function, object or other expression that a value is in the end. */
  follow(value: Value): Value {
    if (this.#steps >= STEPS_MAX) return value;
    this.#steps += 1;
    const next = this.#stepFrom(value);
    const last = next === undefined ? value : this.follow(next);
    this.#steps -= 1;
    return last;
  }

  /** The value declared under this name at the top level. */
  bindingOf(module: SourceModule, name: string): Value | undefined {
    for (const node of module.program.body.map(declarationOf)) {
      if (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') {
        if (node.id?.name === name) return { node, module };
      } else if (node.type === 'ImportDeclaration') {
        const specifier = node.specifiers.find(({ local }) => local.name === name);
        if (specifier?.type === 'ImportNamespaceSpecifier') return { node, module };
        if (specifier === undefined) continue;
        const imported =
          specifier.type === 'ImportSpecifier' ? exportedName(specifier.imported) : 'default';
        return this.#imported(node.source, module, imported);
      } else if (node.type === 'VariableDeclaration') {
        const found = node.declarations.find(({ id }) =>
          namesIn(id).some((candidate) => candidate.name === name),
        );
        if (found?.init) return this.#partOf(found.id, name, { node: found.init, module });
      }
    }
    return undefined;
  }

  #partOf(pattern: Pattern, name: string, whole: Value): Value | undefined {
    if (pattern.type !== 'ObjectPattern') return whole;
    const part = pattern.properties.find(
      (property) => 'value' in property && isNamed(property.value, name),
    );
    return part && this.#membersOf(this.follow(whole)).get(keyOf(part) ?? '');
  }

  #stepFrom({ node, module }: Value): Value | undefined {
    if (node.type === 'Identifier') return this.bindingOf(module, node.name);
    if (node.type === 'AssignmentExpression') return { node: node.right, module };
    if (node.type === 'MemberExpression')
      return this.#membersOf(this.follow({ node: node.object, module })).get(keyOf(node) ?? '');
    if (node.type !== 'CallExpression') return undefined;
    const [first] = node.arguments;
    if (first === undefined) return undefined;
    if (keyOf(node.callee) === 'freeze') return { node: first, module };
    return isNamed(node.callee, 'require') ? this.#ofFile(first, module).get(ITSELF) : undefined;
  }

  #membersOf({ node, module }: Value): Exports {
    if (node.type === 'ImportDeclaration') return this.#ofFile(node.source, module);
    if (node.type === 'CallExpression' && isNamed(node.callee, 'require'))
      return this.#ofFile(node.arguments[0], module);
    const members = new Map<string, Value>();
    if (node.type !== 'ObjectExpression' || this.#steps >= STEPS_MAX) return members;
    this.#steps += 1;
    for (const property of node.properties) {
      if (property.type === 'SpreadElement')
        this.#copy(members, { node: property.argument, module });
      else members.set(keyOf(property) ?? '', { node: property.value, module });
    }
    this.#steps -= 1;
    members.delete('');
    return members;
  }

  #copy(exports: Map<string, Value>, from: Value): void {
    for (const [name, value] of this.#membersOf(this.follow(from)))
      if (name !== ITSELF) exports.set(name, value);
  }

  #ofFile(specifier: AnyNode | undefined, from: SourceModule): Exports {
    const file = this.#files?.find(textOf(specifier) ?? '', from.file);
    const module = file !== undefined && isCode(file) ? this.#files?.moduleOf(file) : undefined;
    return module?.ok === true ? this.of(module.value) : new Map();
  }

  #imported(specifier: AnyNode, from: SourceModule, name: string): Value | undefined {
    const exports = this.#ofFile(specifier, from);
    return exports.get(name) ?? (name === 'default' ? exports.get(ITSELF) : undefined);
  }

  #addDeclared(exports: Map<string, Value>, item: AnyNode, module: SourceModule): void {
    if (item.type === 'ExportDefaultDeclaration') {
      exports.set('default', { node: item.declaration, module });
    } else if (item.type === 'ExportAllDeclaration' && !item.exported) {
      for (const [name, value] of this.#ofFile(item.source, module))
        if (name !== 'default' && name !== ITSELF && !exports.has(name)) exports.set(name, value);
    }
    if (item.type !== 'ExportNamedDeclaration') return;
    const { declaration, specifiers, source } = item;
    const declared =
      declaration?.type === 'VariableDeclaration'
        ? declaration.declarations.flatMap(({ id }) => namesIn(id))
        : (declaration?.id ?? []);
    for (const node of [declared].flat()) exports.set(node.name, { node, module });
    for (const specifier of specifiers) {
      const { local, exported } = specifier;
      const value = source
        ? this.#imported(source, module, exportedName(local))
        : { node: local, module };
      exports.set(exportedName(exported), value ?? { node: specifier, module });
    }
  }

  #addAssigned(exports: Map<string, Value>, module: SourceModule): void {
    const steps = exportStepsOf(module.program);
    const last = steps.findLast(({ kind }) => kind === 'replace');
    if (last !== undefined) {
      exports.set(ITSELF, { node: last.value, module });
      this.#copy(exports, { node: last.value, module });
    }
    // What was set before is lost, unless the exports are the variable on which it was set.
    const isKept = last === undefined || /^(?:Identifier|CallExpression)$/u.test(last.value.type);
    for (const step of isKept ? steps : steps.slice(steps.indexOf(last))) {
      if (step.kind === 'copy') this.#copy(exports, { node: step.value, module });
      else if (step.kind === 'set') exports.set(step.name, { node: step.value, module });
    }
    exports.delete('__esModule');
  }
}
