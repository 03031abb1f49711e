/** The sentences and the marks of a drawing. Pure, and loaded after the first script. */
import { findCycles, intentName, NEVER, type NodeId } from '@stormglass/core';
import { shallow } from 'zustand/shallow';
import type { Callees } from '../../base/document/callees.ts';
import { applyGesture } from '../../base/document/command.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { type Rollbacks, ROLLS_BACK } from '../triggers/rollbacks.ts';
import type { Mark, QuickFix } from './mark.ts';
import { PathAnalysis } from './path-analysis.ts';
import { notNeededMarks, replacedMarks, twoValuesMarks } from './rival-marks.ts';
import { type Sentence, sentenceOf } from './sentence.ts';
import { neverMarks, noLineMarks, noValueMarks, unusedMarks } from './skip-marks.ts';
import { afterNoMarks, noYesMarks } from './wait-marks.ts';
import { droppedMarks, lateResponseMarks, stalePutMarks } from './block-marks.ts';
import { Precedence } from '../../base/document/field-edges.ts';

export interface Paths {
  readonly sentences: ReadonlyMap<NodeId, Sentence>;
  /** Those that are open. */
  readonly marks: readonly Mark[];
  readonly intended: readonly Mark[];
}

const NO_PATHS: Paths = { sentences: new Map(), marks: [], intended: [] };

type Finder = (paths: PathAnalysis, node: NodeId, rollbacks: Rollbacks) => readonly Mark[];

/** In each row, a later finder would only find the consequence of an earlier one's mark. */
const FINDERS: readonly (readonly Finder[])[] = [
  [replacedMarks],
  [noValueMarks, unusedMarks, neverMarks],
  [twoValuesMarks],
  [afterNoMarks, notNeededMarks],
  [noYesMarks],
  [lateResponseMarks],
  [droppedMarks],
  [stalePutMarks],
];

const uncheckedMark = (node: NodeId): Mark => ({
  ...{ kind: 'unchecked', node, subject: node, fixes: [] },
  headline: ['Not every path is checked', ''],
  title: 'The DAG has too many branches',
  text: `${node} and later nodes may lack marks. Move a part into a sub-DAG.`,
});

function marksOf(paths: PathAnalysis, rollbacks: Rollbacks): Mark[] {
  const marks = new Map<string, Mark>();
  const searches = [
    ...paths.loose.map((edge) => [edge.from, () => noLineMarks(paths, edge)] as const),
    ...paths.document.nodes.flatMap(({ id }) =>
      FINDERS.map((row) => {
        const found = () => row.values().map((find) => find(paths, id, rollbacks));
        return [id, () => found().find(({ length }) => length > 0) ?? []] as const;
      }),
    ),
  ];
  for (const [node, search] of searches) {
    const found = search();
    if (paths.formulas.isExhausted) return [...marks.values(), uncheckedMark(node)];
    for (const mark of found) marks.set(intentName(mark), marks.get(intentName(mark)) ?? mark);
  }
  return [...marks.values()];
}

function analyse(
  document: DagDocument,
  callees: Callees | undefined,
  rollbacks = ROLLS_BACK,
): Paths {
  if (callees === undefined || findCycles(document).length > 0) return NO_PATHS;
  // The edges of chips change no path.
  const paths = new PathAnalysis({ ...document, edges: new Precedence(document).lines }, callees);
  const sentences = new Map(document.nodes.map((node) => [node.id, sentenceOf(paths, node)]));
  const intents = new Set(document.intents?.map(intentName));
  const { marks = [], intended = [] } = Object.groupBy(marksOf(paths, rollbacks), (mark) =>
    mark.isRefused !== true && intents.has(intentName(mark)) ? 'intended' : 'marks',
  );
  return { sentences, marks, intended };
}

let last: { readonly key: readonly unknown[]; readonly paths: Paths } | undefined;

/** The last answer is kept: several parts of the editor ask after each edit, and a move changes nothing. */
export function pathsOf(
  document: DagDocument,
  callees: Callees | undefined,
  rollbacks = ROLLS_BACK,
): Paths {
  const { nodes, edges, outputs, intents } = document;
  // Some callers pass an object with further fields.
  const { rollbackOn4xx, rollbackOn5xx, failsOn4xx } = rollbacks;
  const key = [nodes, edges, outputs, intents, callees, rollbackOn4xx, rollbackOn5xx, failsOn4xx];
  if (last === undefined || !shallow(last.key, key))
    last = { key, paths: analyse(document, callees, rollbacks) };
  return last.paths;
}

export interface TriedQuickFix {
  readonly fix: QuickFix;
  /** The sentence that the fix gives a node, if it changes one. */
  readonly after?: { readonly node: NodeId; readonly sentence: Sentence } | undefined;
}

const FIXES_MAX = 3;

/** The fixes that work: each edit is tried, and must take the mark away and leave the node able to run. */
export function quickFixesOf(
  document: DagDocument,
  callees: Callees,
  mark: Mark,
): readonly TriedQuickFix[] {
  const before = analyse(document, callees).sentences;
  const tried = (fix: QuickFix): TriedQuickFix | [] => {
    if (fix.kind !== 'edit') return { fix };
    const fixed = applyGesture(document, fix);
    if (fixed === document || findCycles(fixed).length > 0) return [];
    const { sentences, marks } = analyse(fixed, callees);
    // A port with three lines keeps its mark when one of them goes.
    const isLeft =
      mark.kind !== 'two-values' &&
      marks.some((other) => intentName(other) === intentName(mark) && other.text === mark.text);
    if (isLeft || new PathAnalysis(fixed, callees).possible.runs(mark.node) === NEVER) return [];
    const node = [mark.node, ...sentences.keys()].find(
      (id) => sentences.get(id)?.text !== before.get(id)?.text,
    );
    const sentence = node === undefined ? undefined : sentences.get(node);
    return {
      fix,
      after: node === undefined || sentence === undefined ? undefined : { node, sentence },
    };
  };
  return mark.fixes.flatMap(tried).slice(0, FIXES_MAX);
}
