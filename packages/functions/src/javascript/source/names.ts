/**
 * The scopes and variables of a module, in terms of the nodes of its syntax tree.
 */
import type { AnyNode, Identifier, Node, Program } from 'acorn';
import { analyze, type Scope, type Variable } from 'eslint-scope';
import { childrenOf } from './parse-module.ts';

export interface Undeclared {
  readonly identifier: Identifier;
  /** The names that are declared where it stands, innermost first. */
  readonly visible: () => readonly string[];
}

const visibleIn = (scope: Scope | null): readonly string[] =>
  scope === null ? [] : [...scope.set.keys(), ...visibleIn(scope.upper)];

const analysed = new WeakMap<Program, Names>();

/** Analyses each module once. */
export function namesOf(program: Program): Names {
  const names = analysed.get(program) ?? new Names(program);
  analysed.set(program, names);
  return names;
}

export class Names {
  readonly undeclared: readonly Undeclared[];
  readonly #parents = new Map<object, AnyNode>();
  readonly #nodes = new Map<object, AnyNode>();
  /** By each identifier that declares or uses it. */
  readonly #variables = new Map<object, Variable>();

  constructor(program: Program) {
    const open: AnyNode[] = [program];
    for (let node = open.pop(); node !== undefined; node = open.pop()) {
      this.#nodes.set(node, node);
      for (const child of childrenOf(node)) {
        this.#parents.set(child, node);
        open.push(child);
      }
    }
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- acorn has its own types for ESTree
    const tree = program as Parameters<typeof analyze>[0];
    // Without a scope of its own, a script's variables would count as undeclared.
    const sourceType = program.sourceType === 'module' ? 'module' : 'commonjs';
    const options = { ecmaVersion: 2026, sourceType, ignoreEval: true } as const;
    const { scopes, globalScope } = analyze(tree, options);
    for (const variable of scopes.flatMap(({ variables }) => variables)) {
      const uses = variable.references.map(({ identifier }) => identifier);
      for (const identifier of [...variable.identifiers, ...uses])
        this.#variables.set(identifier, variable);
    }
    this.undeclared = (globalScope?.through ?? []).flatMap(({ identifier: used, from }) => {
      const identifier = this.#nodes.get(used);
      return identifier?.type === 'Identifier'
        ? [{ identifier, visible: () => visibleIn(from) }]
        : [];
    });
  }

  parentOf(node: Node): AnyNode | undefined {
    return this.#parents.get(node);
  }

  /** The reads of the variable that this identifier declares; none if it is assigned again. */
  readsOf(identifier: Node): readonly AnyNode[] {
    return this.#constantOf(identifier) === undefined ? [] : this.everyReadOf(identifier);
  }

  /** The reads of the variable, whichever of its values they get. */
  everyReadOf(identifier: Node): readonly AnyNode[] {
    return (this.#variables.get(identifier)?.references ?? []).flatMap((reference) =>
      reference.isRead() ? (this.#nodes.get(reference.identifier) ?? []) : [],
    );
  }

  /** The declaration or initial value of the identifier, unless it is assigned again. */
  valueOf(identifier: Node): AnyNode | undefined {
    const [definition] = this.#constantOf(identifier)?.defs ?? [];
    if (definition === undefined || definition.type === 'Parameter') return undefined;
    const node = this.#nodes.get(definition.node);
    return node?.type === 'VariableDeclarator' ? (node.init ?? undefined) : node;
  }

  /** Whether the identifier names a parameter or a variable that only ever has one value. */
  isConstant(identifier: Node): boolean {
    const [definition, second] = this.#constantOf(identifier)?.defs ?? [];
    if (definition === undefined || second !== undefined) return false;
    return (
      definition.type === 'Parameter' ||
      (definition.type === 'Variable' && definition.parent.kind !== 'var')
    );
  }

  #constantOf(identifier: Node): Variable | undefined {
    const variable = this.#variables.get(identifier);
    const isAssigned = variable?.references.some(
      (reference) => reference.isWrite() && reference.init !== true,
    );
    return isAssigned === false ? variable : undefined;
  }
}
