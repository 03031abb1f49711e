/**
 * Tells the uses that fail for a missing thing from those with which a program finds out, or does without.
 */
import type { AnyNode, IfStatement, TryStatement } from 'acorn';
import type { Value } from '../source/module-exports.ts';
import { type Names, namesOf } from '../source/names.ts';
import { isFunctionNode, isNamed, nodesOf } from '../source/parse-module.ts';

interface Range {
  readonly start: number;
  readonly end: number;
}

const EQUALITY = /^[!=]==?$/u;

function* ancestorsOf(node: AnyNode, names: Names): Generator<readonly [AnyNode, AnyNode]> {
  for (let inner = node, outer = names.parentOf(node); outer; outer = names.parentOf(outer)) {
    yield [outer, inner];
    inner = outer;
  }
}

/** Whether the statement throws, or answers with the status of a server's error. */
const givesUp = (node: AnyNode): boolean =>
  nodesOf(node).some(
    (inner) =>
      inner.type === 'ThrowStatement' ||
      (inner.type === 'Literal' && /^50\d$/u.test(inner.raw ?? '')),
  );

/** Whether the expression only asks if the value is there. */
export function isProbe({ node, module }: Value): boolean {
  const parent = namesOf(module.program).parentOf(node);
  if (parent?.type === 'UnaryExpression') return true;
  if (parent?.type === 'BinaryExpression')
    return (
      EQUALITY.test(parent.operator) &&
      [parent.left, parent.right].some(
        (one) => isNamed(one, 'undefined') || (one.type === 'Literal' && one.value === null),
      )
    );
  if (parent?.type === 'LogicalExpression')
    return parent.left === node || isProbe({ node: parent, module });
  return parent !== undefined && 'test' in parent && parent.test === node;
}

/** The whole `if`, and after an early exit the rest of its block. `undefined` if it ends the call in an error. */
function rangeOfIf(statement: IfStatement, probe: AnyNode, names: Names): Range | undefined {
  const { consequent, start, end } = statement;
  const last = consequent.type === 'BlockStatement' ? consequent.body.at(-1) : consequent;
  if (!/^(?:Return|Throw|Continue|Break)/u.test(last?.type ?? '')) return statement;
  const asking = names.parentOf(probe);
  const asksIfMissing = [asking, asking && names.parentOf(asking)].some(
    (one) => one !== undefined && 'operator' in one && /^(?:!|===?)$/u.test(one.operator),
  );
  if (asksIfMissing && givesUp(consequent)) return undefined;
  return { start, end: names.parentOf(statement)?.end ?? end };
}

/** The code that runs only as a probe turns out. `undefined` if the program cannot do without the value. */
function rangesOf(probe: AnyNode, names: Names, mayFollow = true): readonly Range[] | undefined {
  let range: Range = probe;
  for (const [outer, inner] of ancestorsOf(probe, names)) {
    if (outer.type === 'IfStatement') {
      const own = rangeOfIf(outer, probe, names);
      return own && [own];
    }
    if (outer.type === 'VariableDeclarator' && mayFollow)
      return [
        range,
        ...names.readsOf(outer.id).flatMap((read) => rangesOf(read, names, false) ?? []),
      ];
    if ('test' in outer && outer.test === inner) return [outer];
    if (!/^(?:Unary|Binary|Logical|Chain|Member)Expression$/u.test(outer.type)) break;
    range = outer;
  }
  return [range];
}

/** A `catch` that reports its error, or gives up, only turns the failure into another. */
function doesWithout({ handler }: TryStatement, names: Names): boolean {
  if (!handler || givesUp(handler.body)) return false;
  const isIgnored = !handler.param || names.everyReadOf(handler.param).length === 0;
  return (
    isIgnored &&
    !nodesOf(handler.body).some(
      (node) => node.type === 'Literal' && /^4\d\d$/u.test(node.raw ?? ''),
    )
  );
}

function isTolerated({ node, module }: Value, mayBeUndefined: boolean): boolean {
  const names = namesOf(module.program);
  const parent = names.parentOf(node);
  if (mayBeUndefined && parent !== undefined && 'optional' in parent && parent.optional)
    return !('arguments' in parent) || parent.callee === node;
  for (const [outer, inner] of ancestorsOf(node, names)) {
    if (outer.type === 'TryStatement' && outer.block === inner) return doesWithout(outer, names);
    if (isFunctionNode(outer)) break;
  }
  return false;
}

const functionAround = ({ node, module }: Value): AnyNode | undefined =>
  ancestorsOf(node, namesOf(module.program)).find(([outer]) => isFunctionNode(outer))?.[0];

const isWithin = (ranges: readonly Range[], { start }: AnyNode): boolean =>
  ranges.some((range) => range.start <= start && start < range.end);

export function isAssigned({ node, module }: Value): boolean {
  const parent = namesOf(module.program).parentOf(node);
  return (
    /^(?:Assignment|ForIn|ForOf)/u.test(parent?.type ?? '') &&
    Reflect.get(new Object(parent), 'left') === node
  );
}

export const isTypeOf = ({ node, module }: Value): boolean => {
  const parent = namesOf(module.program).parentOf(node);
  return parent?.type === 'UnaryExpression' && parent.operator === 'typeof';
};

/** Whether a use lies in code that one of these probes guards. */
export function guardOf(probes: readonly Value[]): (use: Value) => boolean {
  const ranges = new Map(
    Array.from(
      Map.groupBy(probes, ({ module }) => module),
      ([module, own]) => [
        module,
        own.flatMap(({ node }) => rangesOf(node, namesOf(module.program)) ?? []),
      ],
    ),
  );
  return ({ node, module }) => isWithin(ranges.get(module) ?? [], node);
}

/**
 * The first of all uses of one missing thing that fails for it. A probe guards the code that depends on it,
 * and all other functions, since their callers are not known.
 *
 * @param mayBeUndefined false for a use that throws by itself, as that of an undeclared name does
 */
export function firstUnguarded<Use extends Value>(
  uses: readonly Use[],
  mayBeUndefined: (use: Use) => boolean = () => true,
): Use | undefined {
  const probes = uses.filter(
    (use) =>
      (mayBeUndefined(use) ? isProbe(use) : isTypeOf(use)) &&
      rangesOf(use.node, namesOf(use.module.program)) !== undefined,
  );
  const isGuarded = guardOf(probes);
  // A fallback such as `a.b ?? c` guards nothing but itself.
  const homes = new Set(
    probes
      .filter(({ node, module }) => {
        const parent = namesOf(module.program).parentOf(node);
        return parent?.type !== 'LogicalExpression' || parent.operator === '&&';
      })
      .map(functionAround),
  );
  return uses.find(
    (use) =>
      !isGuarded(use) &&
      !isTolerated(use, mayBeUndefined(use)) &&
      (homes.size === 0 || homes.has(functionAround(use))),
  );
}
