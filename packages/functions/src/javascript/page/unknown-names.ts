/**
 * Finds names that are neither declared nor global, and members that `cloud` does not have.
 */
import { nearestName } from '@stormglass/core';
import type { AnyNode, CallExpression, MemberExpression, Node, Property } from 'acorn';
import { distance } from 'fastest-levenshtein';
import { globalNames, memberNames } from '../calls/known-names.ts';
import { insteadOf } from '../calls/missing-names.ts';
import { placeOf } from '../source/parse-module.ts';
import type { SourceError } from './source-error.ts';
import type { MemberUse } from './misused-calls.ts';
import type { Names } from '../source/names.ts';

/** Pasted text can have thousands of unknown names, and each is compared with all known ones. */
const UNKNOWN_NAMES_MAX = 100;

const nearest = (typed: string, names: readonly string[]): string | undefined =>
  nearestName(typed, names, distance);

function errorAt(node: Node, fault: string, meant: string | undefined, advice = ''): SourceError {
  const { line = 1, column = 1 } = placeOf(node);
  const message = `${fault} ${meant === undefined ? advice : `Did you mean ${meant}?`}`.trim();
  const isReplaceable = node.type === 'Identifier';
  const length = node.end - node.start;
  return { message, line, column, length, meant: isReplaceable ? meant : undefined };
}

/** `undefined` if the name is computed at run time. */
function nameOf(node: MemberExpression | Pick<Property, 'key' | 'computed'>): string | undefined {
  const key = 'key' in node ? node.key : node.property;
  if (key.type === 'Literal') return typeof key.value === 'string' ? key.value : undefined;
  return key.type === 'Identifier' && !node.computed ? key.name : undefined;
}

/** `typeof x` asks whether there is an `x`, and `a.x = …` makes one. */
function isAskedOrSet(names: Names, node: AnyNode): boolean {
  const parent = names.parentOf(node);
  if (parent?.type === 'UnaryExpression') return parent.operator === 'typeof';
  return (
    node.type === 'MemberExpression' &&
    parent?.type === 'AssignmentExpression' &&
    parent.left === node
  );
}

const isAssignmentTo = (node: AnyNode, target: Node): boolean =>
  /^(?:Assignment|ForIn|ForOf)/u.test(node.type) && 'left' in node && node.left === target;

/** @param ofForm the further names that this source has */
export function unknownGlobals(
  names: Names,
  ofForm: readonly string[],
  isSloppy: boolean,
): readonly SourceError[] {
  const known = new Set([
    ...globalNames,
    ...ofForm,
    ...Object.getOwnPropertyNames(Object.prototype),
  ]);
  for (const { identifier } of names.undeclared) {
    if (isAskedOrSet(names, identifier)) known.add(identifier.name);
    const parent = names.parentOf(identifier);
    // In sloppy mode an assignment makes a global.
    if (isSloppy && parent !== undefined && isAssignmentTo(parent, identifier))
      known.add(identifier.name);
    if (identifier.name !== 'globalThis' || parent?.type !== 'MemberExpression') continue;
    if (isAskedOrSet(names, parent)) known.add(nameOf(parent) ?? '');
  }
  // The target of a destructuring assignment with a default is listed twice.
  const unknown = new Map(
    names.undeclared
      .filter(({ identifier }) => !known.has(identifier.name))
      .map((one) => [one.identifier, one.visible]),
  );
  return [...unknown].slice(0, UNKNOWN_NAMES_MAX).map(([identifier, visible]) => {
    const { name } = identifier;
    const advice = insteadOf.get(name);
    const meant = advice === undefined ? nearest(name, [...visible(), ...globalNames]) : undefined;
    return errorAt(identifier, `${name} is not defined.`, meant, advice);
  });
}

type Owner = keyof typeof memberNames;

/** Follows `cloud` through members, constants, destructuring and calls of the module's own functions. */
class MemberCheck {
  /** The places that name a member of `cloud` itself. */
  readonly uses: MemberUse[] = [];
  readonly #names: Names;
  readonly #followed = new Set<Node>();
  readonly #askedOrSet = new Set<string>(Object.getOwnPropertyNames(Object.prototype));
  readonly #unknown: { readonly node: Node; readonly owner: Owner; readonly name: string }[] = [];

  constructor(names: Names) {
    this.#names = names;
  }

  errors(): readonly SourceError[] {
    return this.#unknown
      .filter(({ name }) => !this.#askedOrSet.has(name))
      .map(({ node, owner, name }) => {
        const members = memberNames[owner];
        const advice = `It has ${members.join(', ')}.`;
        return errorAt(node, `${owner} has no ${name}.`, nearest(name, members), advice);
      });
  }

  /** @param pattern a parameter or the left side of a declaration, which gets the owner as its value */
  bind(pattern: AnyNode, owner: Owner): void {
    if (this.#followed.has(pattern)) return;
    this.#followed.add(pattern);
    if (pattern.type === 'Identifier')
      for (const read of this.#names.readsOf(pattern)) this.#use(read, owner);
    if (pattern.type !== 'ObjectPattern') return;
    for (const property of pattern.properties) {
      if (property.type !== 'Property' || property.value.type === 'AssignmentPattern') continue;
      for (const read of this.#names.readsOf(property.value)) this.#note(read, owner, property);
      const inner = this.#member(property.key, owner, nameOf(property));
      if (inner !== undefined) this.bind(property.value, inner);
    }
  }

  #use(value: AnyNode, owner: Owner): void {
    const parent = this.#names.parentOf(value);
    if (parent?.type === 'VariableDeclarator' && parent.init === value) this.bind(parent.id, owner);
    if (parent?.type === 'CallExpression') this.#pass(parent, value, owner);
    if (parent?.type !== 'MemberExpression' || parent.object !== value) return;
    if (isAskedOrSet(this.#names, parent)) this.#askedOrSet.add(nameOf(parent) ?? '');
    this.#note(parent, owner, parent);
    const inner = this.#member(parent.property, owner, nameOf(parent));
    if (inner !== undefined) this.#use(parent, inner);
  }

  #note(node: AnyNode, owner: Owner, member: Parameters<typeof nameOf>[0]): void {
    if (owner === 'cloud') this.uses.push({ name: nameOf(member) ?? '', node });
  }

  #pass(call: CallExpression, value: AnyNode, owner: Owner): void {
    const callee = this.#names.valueOf(call.callee);
    if (callee === undefined || !('params' in callee)) return;
    if (call.arguments.some(({ type }) => type === 'SpreadElement')) return;
    const parameter = callee.params[call.arguments.findIndex((argument) => argument === value)];
    // A parameter of another name may get other values from other calls.
    if (parameter?.type === 'Identifier' && parameter.name === 'cloud') this.bind(parameter, owner);
  }

  /** Returns the member if it has members of its own. */
  #member(node: Node, owner: Owner, name: string | undefined): Owner | undefined {
    if (name === undefined) return undefined;
    if (memberNames[owner].every((member) => member !== name))
      this.#unknown.push({ node, owner, name });
    return owner === 'cloud' && name === 'lattice' ? 'cloud.lattice' : undefined;
  }
}

/** @param cloud the parameter that receives the state API, if there is one */
export function followCloud(
  names: Names,
  cloud: AnyNode | undefined,
): { readonly uses: readonly MemberUse[]; readonly unknown: readonly SourceError[] } {
  const check = new MemberCheck(names);
  if (cloud) check.bind(cloud.type === 'AssignmentPattern' ? cloud.left : cloud, 'cloud');
  return { uses: check.uses, unknown: check.errors() };
}
