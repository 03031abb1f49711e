/**
 * The sentence that says when a node runs. Its clauses are the node's needs, from which `PossibleRuns` also
 * derives that it runs. A need that the others imply is left out. Pure.
 */
import {
  ALWAYS,
  type DagEdge,
  type DagNode,
  type Need,
  NEVER,
  type NodeId,
} from '@stormglass/core';
import type { Command } from '../../base/document/command.ts';
import { edgeKey } from '../../base/document/document.ts';
import { isDashed } from '../../base/document/lines.ts';
import { type EdgeWords, edgeWordsOf } from './edge-words.ts';
import type { PathAnalysis } from './path-analysis.ts';

export interface SentencePart {
  readonly text: string;
  readonly isStrong?: boolean;
  /** Only for an `or` or an `and` between dashed lines: these turn it into the other. */
  readonly swap?: readonly Command[] | undefined;
}

export interface Sentence {
  readonly text: string;
  readonly parts: readonly SentencePart[];
  /** Whether it names a condition, an answer or an error. */
  readonly isConditional: boolean;
  /** The rare case that the words of a negated comparison leave out. */
  readonly caveat: string | undefined;
}

/** Edges that have the same words. */
interface Way extends EdgeWords {
  readonly edges: readonly DagEdge[];
}

/** One of its ways must be taken. */
interface Clause {
  readonly ways: readonly Way[];
  /** It is made of dashed lines, so its `or` and `and` can be swapped. */
  readonly isDashed: boolean;
}

export const requireCommands = (edges: readonly DagEdge[], required?: boolean): Command[] =>
  edges.map((edge) => ({ type: 'set-required', edge: edgeKey(edge), required }));

const isDrawn = ({ kind }: Need): boolean => kind === 'required' || kind === 'after';

function statedNeedsOf(paths: PathAnalysis, node: NodeId): readonly Need[] {
  const { possible, formulas } = paths;
  const all = possible.needsOf(node).filter(({ kind }, at) => kind !== 'any' || at === 0);
  const met = new Map(all.map((need) => [need, possible.takesAny(need.edges)]));
  const metOf = (need: Need) => met.get(need) ?? NEVER;
  const imply = (needs: readonly Need[], need: Need): boolean =>
    !paths.can(...needs.map(metOf), formulas.not(metOf(need)));
  let kept = all.filter((need) => isDrawn(need) || metOf(need) !== ALWAYS);
  for (const need of kept.toReversed()) {
    const others = kept.filter((other) => other !== need);
    // Dashed lines are named even if they decide nothing, unless a port leaves only some of their ways.
    const ports = others.filter(({ kind }) => kind === 'port');
    const isSaid = isDrawn(need)
      ? need.edges.length > 1 && metOf(need) !== ALWAYS && imply(ports, need)
      : imply(others, need);
    if (isSaid) kept = others;
  }
  return formulas.isExhausted ? all : kept;
}

/** Whether `or` and `and` mean the same here: the lines have no condition, and are only taken together. */
function areAlike({ possible, formulas }: PathAnalysis, edges: readonly DagEdge[]): boolean {
  const isPlain = edges.every(({ when }) => when === undefined);
  return isPlain && new Set(edges.map(possible.taken)).size === 1 && !formulas.isExhausted;
}

const keyOf = ({ lead, text }: EdgeWords): string => `${lead} ${text}`;

function clausesOf(paths: PathAnalysis, node: NodeId): readonly Clause[] {
  const clauses = statedNeedsOf(paths, node).flatMap((need): Clause[] => {
    const worded = need.edges.map((edge) => ({ edge, ...edgeWordsOf(paths, edge) }));
    const ways = [...Map.groupBy(worded, keyOf).values()].flatMap((alike) =>
      alike.slice(0, 1).map((words) => ({ ...words, edges: alike.map(({ edge }) => edge) })),
    );
    const kind = { isDashed: isDrawn(need) && need.edges.every(isDashed) };
    // The node waits for all of them, which "after a or b" would deny.
    return areAlike(paths, need.edges)
      ? ways.map((way) => ({ ways: [way], ...kind }))
      : [{ ways, ...kind }];
  });
  const rankOf = ({ ways }: Clause) => (ways.length > 1 ? 2 : Number(ways[0]?.lead === 'when'));
  return [...Map.groupBy(clauses, ({ ways }) => ways.map(keyOf).join()).values()]
    .flatMap((alike) => alike.slice(0, 1))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

const edgesOf = (ways: readonly Way[]): DagEdge[] => ways.flatMap(({ edges }) => edges);

/** The alternatives that an `or` makes required: the first `or` the one before it, any other the next. */
const apartAt = (ways: readonly Way[], at: number): readonly Way[] =>
  ways.length === 2 ? ways : ways.slice(at === 1 ? 0 : at).slice(0, 1);

function partsOf(paths: PathAnalysis, clauses: readonly Clause[]): SentencePart[] {
  const parts: SentencePart[] = [{ text: 'Runs ' }];
  let lead: string | undefined;
  for (const [index, clause] of clauses.entries()) {
    const { ways } = clause;
    const before = clauses[index - 1];
    if (before !== undefined) {
      const edges = edgesOf([...before.ways, ...ways]);
      const canSwap = before.isDashed && clause.isDashed && !areAlike(paths, edges);
      parts.push(
        { text: before.ways.length > 1 ? ', ' : ' ' },
        { text: 'and', swap: canSwap ? requireCommands(edges, false) : undefined },
        { text: ' ' },
      );
    }
    const either = clauses.length > 1 && ways.length > 1 ? 'either ' : '';
    const isMixed = ways.some((way) => way.lead !== ways[0]?.lead);
    if (isMixed) lead = undefined;
    for (const [at, way] of ways.entries()) {
      if (at > 0) {
        const swap = requireCommands(edgesOf(apartAt(ways, at)), true);
        parts.push(
          { text: ', ' },
          { text: 'or', swap: clause.isDashed ? swap : undefined },
          { text: ' ' },
        );
      }
      const [opening, said] = [at === 0 ? either : '', way.lead === lead ? '' : `${way.lead} `];
      parts.push(
        { text: isMixed ? opening + said : said + opening },
        { text: way.text, isStrong: true },
      );
      ({ lead } = way);
    }
  }
  return parts.filter(({ text }) => text !== '');
}

export function sentenceOf(paths: PathAnalysis, { id, each }: DagNode): Sentence {
  const { possible, formulas } = paths;
  const isNever = possible.runs(id) === NEVER && !formulas.isExhausted;
  const clauses = isNever ? [] : clausesOf(paths, id);
  const bare = possible.edgesInto(id).length === 0 ? 'Runs first' : 'Always runs';
  const parts = [
    ...(clauses.length > 0 ? partsOf(paths, clauses) : [{ text: isNever ? 'Never runs' : bare }]),
    ...(each === undefined || isNever
      ? []
      : [{ text: ', for ' }, { text: `each ${each}`, isStrong: true }]),
  ];
  const ways = clauses.flatMap((clause) => clause.ways);
  const lenient = ways.find((way) => way.lenient !== undefined);
  return {
    text: parts.map(({ text }) => text).join(''),
    parts,
    isConditional: ways.some(({ lead }) => lead === 'when'),
    caveat:
      lenient &&
      `If ${lenient.lenient} is missing or cannot be compared, that counts as ${lenient.text}.`,
  };
}
