/**
 * Determines which answers a form offers for a wait. Unless the wait declares them, they are inferred from
 * its outgoing edges: which parts of the result the edges use, and with which types.
 */
import { conditionOf, isTimeoutEdge } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import type { Dag, DagEdge, DagNode, Wait, DeclaredAnswer } from './dag.ts';
import { evaluate } from './expression.ts';
import { type Expression, isTruthy } from './expression.ts';
import { nodeAtPath } from './waits.ts';
import { answerFieldOf } from './declared-answer.ts';

/** In rising order of precedence: a part that is tested and also compared with a string is a string. */
const KINDS = ['any', 'boolean', 'number', 'text'] as const;

export interface AskedValue {
  /** The members that lead to it from the result; empty for the result itself. */
  readonly path: readonly string[];
  readonly kind: (typeof KINDS)[number];
  /** The strings that the value is compared with. */
  readonly choices: readonly string[];
  /** The value is only tested for truthiness, never compared. Any non-empty string would count as true. */
  readonly isTruth?: boolean;
  /** Some condition tests the value for truthiness, whatever its kind. */
  readonly isTested?: boolean;
}

export interface WaitAnswers {
  readonly declared?: DeclaredAnswer;
  /** The values to ask for. No path is a prefix of another. */
  readonly asked: readonly AskedValue[];
  /**
   * Set if one boolean decides all conditions. With `isTimeoutNo`, a timeout takes the same edges as `false`.
   */
  readonly yesNo?: { readonly path: AskedValue['path']; readonly isTimeoutNo: boolean } | undefined;
}

/** `truth` is a test without a comparison, and `carried` a value that travels along an edge. */
type Use = Omit<AskedValue, 'kind'> & { readonly kind: AskedValue['kind'] | 'truth' | 'carried' };

function useOf(
  names: readonly string[],
  kind: Use['kind'],
  choices: readonly string[] = [],
): Use[] {
  const [root, ...path] = names;
  // A form has no fields for array elements or `length`, so the path is cut there.
  const end = path.findIndex((name) => /^(?:\d+|length)$/u.test(name));
  if (root !== 'result') return [];
  return [
    end < 0 ? { path, kind, choices } : { path: path.slice(0, end), kind: 'carried', choices: [] },
  ];
}

function comparedUses(side: Expression, other: Expression): Use[] {
  if (side.kind !== 'path') return usesOf(side, 'truth');
  const value = other.kind === 'constant' ? other.value : undefined;
  if (typeof value === 'string') return useOf(side.names, 'text', value === '' ? [] : [value]);
  if (typeof value === 'number') return useOf(side.names, 'number');
  return useOf(side.names, typeof value === 'boolean' ? 'boolean' : 'any');
}

function usesOf(part: Expression, as: 'truth' | 'carried'): Use[] {
  switch (part.kind) {
    case 'constant':
      return [];
    case 'path':
      return useOf(part.names, as);
    case 'not':
      return usesOf(part.operand, 'truth');
    case 'and':
    case 'or':
      return [...usesOf(part.left, as), ...usesOf(part.right, as)];
    case 'comparison':
      return [...comparedUses(part.left, part.right), ...comparedUses(part.right, part.left)];
  }
}

function usesIn(text: string, as: 'truth' | 'carried'): Use[] {
  const condition = conditionOf(text);
  return condition.about === 'result' ? usesOf(condition.expression, as) : [];
}

export const namesField = (when: string): boolean =>
  usesIn(when, 'truth').some(({ path, kind }) => path.length > 0 || kind === 'carried');

/**
 * A value that is both tested and carried along an edge, such as a comment, is not a boolean. The test only
 * checks that it is present.
 */
function askedOf(uses: readonly Use[]): AskedValue {
  const kinds = new Set(uses.map(({ kind }) => kind));
  const isTruth = kinds.has('truth') && !kinds.has('carried') && !kinds.has('boolean');
  if (isTruth) kinds.add('boolean');
  return {
    path: uses[0]?.path ?? [],
    kind: KINDS.findLast((kind) => kinds.has(kind)) ?? 'any',
    choices: [...new Set(uses.flatMap(({ choices }) => choices))],
    isTruth,
    isTested: kinds.has('truth'),
  };
}

type Reader = Pick<DagEdge, 'when' | 'parameter' | 'value'>;

/** The smallest result that has this value at this path. */
export const resultWith = (path: AskedValue['path'], part: unknown): unknown =>
  path.reduceRight((value, name) => ({ [name]: value }), part);

function answersOf(readers: readonly Reader[]): WaitAnswers {
  const conditions = readers.flatMap(({ when }) => when ?? []);
  const uses = [
    ...conditions.flatMap((when) => usesIn(when, 'truth')),
    ...readers.flatMap(({ parameter, value = 'result' }) =>
      parameter === undefined ? [] : usesIn(value, 'carried'),
    ),
  ];
  const outer = new Set(
    uses.flatMap(({ path }) => path.map((_, length) => JSON.stringify(path.slice(0, length)))),
  );
  const asked = [...Map.groupBy(uses, ({ path }) => JSON.stringify(path))].flatMap(([name, own]) =>
    outer.has(name) ? [] : askedOf(own),
  );
  const [only, second] = asked.filter(({ kind }) => kind !== 'any');
  if (only?.kind !== 'boolean' || second !== undefined) return { asked };
  const { path } = only;
  const no = resultWith(path, false);
  const isTimeoutNo =
    !readers.some(isTimeoutEdge) &&
    conditions.every((when) => holds(when, no) === holds(when, null));
  return { asked, yesNo: { path, isTimeoutNo } };
}

function declaredAnswersOf(declared: DeclaredAnswer): WaitAnswers {
  const path = [answerFieldOf(declared)];
  return declared === 'yes-no'
    ? {
        declared,
        asked: [{ path, kind: 'boolean', choices: [] }],
        yesNo: { path, isTimeoutNo: false },
      }
    : { declared, asked: [{ path, kind: 'text', choices: declared }] };
}

function holds(when: string, result: unknown): boolean {
  const condition = conditionOf(when);
  const value = condition.about === 'result' ? evaluate(condition, { result }) : undefined;
  return value?.ok === true && isTruthy(value.value);
}

export type NamedDag = DagShape & Pick<Dag, 'name'>;

/**
 * Collects the edges that read a wait's result. The result of a sub-DAG's only sink is also the result of the
 * sub-DAG's node, so that node's outgoing edges are included.
 */
function readersOf(levels: readonly (readonly [DagShape, DagNode])[]): readonly Reader[] {
  const readers: Reader[] = [];
  for (const [dag, { id, each, repeat }] of levels.toReversed()) {
    // The outgoing edges of a list node see the list of all results, not a single answer.
    if (each !== undefined) break;
    if (repeat !== undefined) readers.push({ when: repeat.while });
    readers.push(...dag.edges.filter(({ from }) => from === id));
    if (sinksOf(dag).join() !== id) break;
  }
  return readers;
}

/**
 * Returns the wait at this path and its answers. A pause between rounds has no answers, nor has a path that
 * is not a wait.
 * @param dags a validated DAG, followed by its sub-DAGs
 */
export function waitAnswersOf(
  dags: readonly NamedDag[],
  path: string,
): { readonly wait: Wait | undefined; readonly answers: WaitAnswers } {
  const levels: (readonly [DagShape, DagNode])[] = [];
  let [dag] = dags;
  for (const part of path.split('/')) {
    const node = dag && nodeAtPath(dag, part, () => undefined)?.node;
    if (dag === undefined || node === undefined) return { wait: undefined, answers: { asked: [] } };
    levels.push([dag, node]);
    dag = dags.find(({ name }) => name === node.dag);
  }
  const wait = levels.at(-1)?.[1].wait;
  if (wait?.answer !== undefined) return { wait, answers: declaredAnswersOf(wait.answer) };
  return { wait, answers: answersOf(wait === undefined ? [] : readersOf(levels)) };
}
