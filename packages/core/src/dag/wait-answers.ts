/**
 * Determines which answers a form offers for a wait. Unless the wait declares them, they are inferred from
 * its outgoing edges: which parts of the result the edges use, and with which types.
 */
import { conditionOf } from './condition.ts';
import { type DagShape, sinksOf } from './dag-shape.ts';
import type { Dag, DagEdge, DagNode, Wait, DeclaredAnswer } from './dag.ts';
import type { Expression } from './expression.ts';
import { type DagOf, NO_DAGS } from './signature.ts';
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
}

export interface WaitAnswers {
  readonly declared?: DeclaredAnswer;
  /** The values to ask for. No path is a prefix of another. */
  readonly asked: readonly AskedValue[];
  /** Set if one boolean decides all conditions. */
  readonly yesNo?: { readonly path: AskedValue['path'] } | undefined;
  /** The conditions that an answer must be fit for. Absent if the answer is declared. */
  readonly conditions?: readonly string[];
}

/** `truth` is a test without a comparison, and `carried` a value that travels along an edge. */
export type Use = Omit<AskedValue, 'kind'> & {
  readonly kind: AskedValue['kind'] | 'truth' | 'carried';
};

const useOf = (
  [root, ...path]: readonly string[],
  kind: Use['kind'],
  choices: readonly string[] = [],
): Use[] => (root === 'result' ? [{ path, kind, choices }] : []);

/** A form has no fields for array elements or `length`, so the path is cut there. */
function inForm(use: Use): Use {
  const end = use.path.findIndex((name) => /^(?:\d+|length)$/u.test(name));
  return end < 0 ? use : { path: use.path.slice(0, end), kind: 'carried', choices: [] };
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

/** The parts of the result that a condition or an edge's value uses, and how. */
export function usesIn(text: string, as: 'truth' | 'carried'): Use[] {
  const condition = conditionOf(text);
  return condition.about === 'result' ? usesOf(condition.expression, as) : [];
}

function askedOf(uses: readonly Use[]): AskedValue {
  const kinds = new Set(uses.map(({ kind }) => (kind === 'truth' ? 'boolean' : kind)));
  return {
    path: uses[0]?.path ?? [],
    kind: KINDS.findLast((kind) => kinds.has(kind)) ?? 'any',
    choices: [...new Set(uses.flatMap(({ choices }) => choices))],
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
  ].map((use) => inForm(use));
  const outer = new Set(
    uses.flatMap(({ path }) => path.map((_, length) => JSON.stringify(path.slice(0, length)))),
  );
  const asked = [...Map.groupBy(uses, ({ path }) => JSON.stringify(path))].flatMap(([name, own]) =>
    outer.has(name) ? [] : askedOf(own),
  );
  const [only, second] = asked.filter(({ kind }) => kind !== 'any');
  const isYesNo = only?.kind === 'boolean' && second === undefined;
  return { asked, conditions, ...(isYesNo && { yesNo: { path: only.path } }) };
}

function declaredAnswersOf(declared: DeclaredAnswer): WaitAnswers {
  const path = [answerFieldOf(declared)];
  return declared === 'yes-no'
    ? {
        declared,
        asked: [{ path, kind: 'boolean', choices: [] }],
        yesNo: { path },
      }
    : { declared, asked: [{ path, kind: 'text', choices: declared }] };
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

type Levels = readonly (readonly [DagShape, DagNode])[];

/** Each node along a path, with its DAG. Empty if the path names no node. */
function levelsOf(top: DagShape | undefined, path: string, dagOf: DagOf): Levels {
  const levels: Levels[number][] = [];
  let dag = top;
  for (const part of path.split('/')) {
    const node = dag && nodeAtPath(dag, part, NO_DAGS)?.node;
    if (dag === undefined || node === undefined) return [];
    levels.push([dag, node]);
    dag = node.dag === undefined ? undefined : dagOf(node.dag);
  }
  return levels;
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
  const levels = levelsOf(dags[0], path, (name) => dags.find((dag) => dag.name === name));
  const wait = levels.at(-1)?.[1].wait;
  if (wait?.answer !== undefined) return { wait, answers: declaredAnswersOf(wait.answer) };
  return { wait, answers: answersOf(wait === undefined ? [] : readersOf(levels)) };
}

/** The paths into the result that a condition or a value reads, without the leading `result`. */
export function resultPathsIn(text: string): readonly (readonly string[])[] {
  const pathsIn = (part: Expression): (readonly string[])[] => {
    if (part.kind === 'constant') return [];
    if (part.kind === 'path') return [part.names.slice(1)];
    return part.kind === 'not' ? pathsIn(part.operand) : [part.left, part.right].flatMap(pathsIn);
  };
  const condition = conditionOf(text);
  return condition.about === 'result' ? pathsIn(condition.expression) : [];
}

/**
 * Whether the wait at this path is a question, and not a plain delay. It is if it has an `answer` or a
 * `prompt`, or if a condition reads a field of its result or compares the result with a value. Without a
 * `timeout` edge, a question fails when it times out, so that silence is never taken for an answer.
 */
export function isQuestion(top: DagShape, path: string, dagOf: DagOf): boolean {
  const levels = levelsOf(top, path, dagOf);
  const wait = levels.at(-1)?.[1].wait;
  if (wait === undefined) return false;
  if ((wait.answer ?? wait.prompt) !== undefined) return true;
  // Each list around the wait puts an index before its fields.
  let lists = 0;
  const readsAnswer = (when: string | undefined): boolean =>
    when !== undefined &&
    usesIn(when, 'truth').some(
      ({ path: names, kind }) =>
        names.length > lists ||
        (names.length === lists && names.at(-1) !== 'length' && kind !== 'truth' && kind !== 'any'),
    );
  for (const [dag, { id, each, repeat }] of levels.toReversed()) {
    if (readsAnswer(repeat?.while)) return true;
    if (each !== undefined) lists += 1;
    if (dag.edges.some(({ from, when }) => from === id && readsAnswer(when))) return true;
    if (!sinksOf(dag).includes(id)) break;
  }
  return false;
}
