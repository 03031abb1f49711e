/** Where the values of solid lines come from. A wait only passes on what it was asked about. Pure. */
import { type DagEdge, type Formula, isErrorEdge, NEVER, type NodeId } from '@stormglass/core';
import { shortExpression } from '../../base/text/conditions.ts';
import { passesQuestion, QUESTION } from '../../base/text/wait-outcomes.ts';
import type { PathAnalysis } from './path-analysis.ts';

export interface Origin {
  readonly node: NodeId;
  /** An expression about that node's result or error. */
  readonly value: string;
  /** The runs in which the line brings this value. */
  readonly runs: Formula;
}

export const originKey = ({ node, value }: Origin): string => `${node} ${value}`;

const carriedBy = (edge: DagEdge): string =>
  edge.value?.trim() ?? (isErrorEdge(edge) ? 'error' : 'result');

/** `the result of basket`, or `seats of basket`. */
export function carriedText(edge: DagEdge): string {
  const value = carriedBy(edge);
  const part = shortExpression(value);
  const isWhole = ['result', 'error', QUESTION].includes(value);
  return `${isWhole ? `the ${part}` : `\`${part}\``} of ${edge.from}`;
}

/** The part of the question that the edge passes on: empty for all of it, `undefined` for none. */
export function questionPartOf(paths: PathAnalysis, edge: DagEdge): string | undefined {
  const value = carriedBy(edge);
  const part = value.slice(QUESTION.length);
  const isPart = value.startsWith(QUESTION) && /^(?:\.[\w$]+)*$/u.test(part);
  return isPart && passesQuestion(paths.node(edge.from)) ? part : undefined;
}

export const questionLinesOf = (paths: PathAnalysis, wait: NodeId): readonly DagEdge[] =>
  paths.possible.edgesInto(wait).filter(({ parameter }) => parameter === 'question');

const known = new WeakMap<PathAnalysis, Map<DagEdge, readonly Origin[]>>();

function findOrigins(paths: PathAnalysis, edge: DagEdge): readonly Origin[] {
  const { possible, formulas } = paths;
  const [part, runs] = [questionPartOf(paths, edge), possible.taken(edge)];
  const questions = part === undefined ? [] : questionLinesOf(paths, edge.from);
  if (questions.length === 0) return [{ node: edge.from, value: carriedBy(edge), runs }];
  const origins = new Map<string, Origin>();
  for (const asked of questions.flatMap((question) => originsOf(paths, question))) {
    const key = originKey(asked);
    const more = formulas.or(origins.get(key)?.runs ?? NEVER, formulas.and(runs, asked.runs));
    origins.set(key, { node: asked.node, value: `${asked.value}${part}`, runs: more });
  }
  return [...origins.values()];
}

export function originsOf(paths: PathAnalysis, edge: DagEdge): readonly Origin[] {
  const ofEdges = known.get(paths) ?? new Map<DagEdge, readonly Origin[]>();
  known.set(paths, ofEdges);
  const origins = ofEdges.get(edge) ?? findOrigins(paths, edge);
  ofEdges.set(edge, origins);
  return origins;
}
