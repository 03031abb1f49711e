/** The words for the runs that take an edge, such as `when total ≤ 500` or `after pay`. Pure. */
import { ALWAYS, type DagEdge, type Expression, parseCondition } from '@stormglass/core';
import { outputKindOf } from '../../base/text/conditions.ts';
import type { PathAnalysis } from './path-analysis.ts';

export interface EdgeWords {
  readonly lead: 'after' | 'when';
  readonly text: string;
  /** The field whose `≤` stands for "not `>`", which also holds if the field is missing. */
  readonly lenient?: string | undefined;
}

/** By sign, its word and that of its negation. */
const OPERATOR_SYMBOLS = new Map([
  ['==', ['=', '≠']],
  ['===', ['=', '≠']],
  ['!=', ['≠', '=']],
  ['!==', ['≠', '=']],
  ['<', ['<', '≥']],
  ['<=', ['≤', '>']],
  ['>', ['>', '≤']],
  ['>=', ['≥', '<']],
]);

type PathText = (names: readonly string[]) => string;

function conditionWords(whole: Expression, isWholeNegated: boolean, pathText: PathText) {
  let lenient: string | undefined;
  const valueText = (part: Expression): string => {
    if (part.kind === 'path') return pathText(part.names);
    if (part.kind !== 'constant') return `(${holds(part, false)})`;
    return typeof part.value === 'string' ? `“${part.value}”` : String(part.value);
  };
  const holds = (part: Expression, isNegated: boolean, within?: string): string => {
    if (part.kind === 'not') return holds(part.operand, !isNegated, within);
    if (part.kind === 'path' || part.kind === 'constant')
      return `${valueText(part)} is ${String(!isNegated)}`;
    const { left, right } = part;
    if (part.kind === 'comparison') {
      if (isNegated && /[<>]/u.test(part.sign))
        lenient ??= valueText(left.kind === 'constant' ? right : left);
      return `${valueText(left)} ${OPERATOR_SYMBOLS.get(part.sign)?.[Number(isNegated)]} ${valueText(right)}`;
    }
    const joint = (part.kind === 'and') === isNegated ? 'or' : 'and';
    const both = `${holds(left, isNegated, joint)} ${joint} ${holds(right, isNegated, joint)}`;
    return joint === within ? both : `(${both})`;
  };
  const text = holds(whole, isWholeNegated);
  return { text, lenient };
}

function expressionOf(when: string | undefined): Expression | undefined {
  const parsed = parseCondition(when ?? '');
  return parsed.ok && 'expression' in parsed.condition ? parsed.condition.expression : undefined;
}

export function edgeWordsOf(paths: PathAnalysis, edge: DagEdge): EdgeWords {
  const { from, when } = edge;
  const [kind, conditions] = [outputKindOf(edge), paths.conditionsOf(from)];
  const outcome = paths.waitOutcomeOf(edge);
  if (outcome !== undefined) return { lead: 'when', text: `${from} ${outcome.verb}` };
  if (kind === 'always' || (kind === 'else' && conditions.length === 0))
    return { lead: 'after', text: from };
  if (kind === 'else' && conditions.length > 1)
    return { lead: 'when', text: `no condition of ${from} holds` };
  const expression = expressionOf(kind === 'else' ? conditions[0] : when);
  if (expression === undefined) return { lead: 'when', text: `${from} takes ${when}` };
  if (kind === 'error') {
    const { text } = conditionWords(
      expression,
      false,
      (names) => names.slice(1).join('.') || 'error',
    );
    return {
      lead: 'when',
      text: when?.trim() === 'error' ? `${from} fails` : `${from} fails with ${text}`,
    };
  }
  // A field alone must leave no doubt about whose it is, nor about whether that node has run.
  const isObvious =
    paths.deciders === 1 &&
    paths.node(from)?.wait === undefined &&
    paths.possible.runs(from) === ALWAYS;
  const pathText: PathText = ([, ...members]) =>
    (isObvious && members.length > 0 ? members : [from, ...members]).join('.');
  return { lead: 'when', ...conditionWords(expression, kind === 'else', pathText) };
}

/** `when total ≤ 500`, or `after pay`. */
export function situationText(paths: PathAnalysis, edge: DagEdge): string {
  const { lead, text } = edgeWordsOf(paths, edge);
  return `${lead} ${text}`;
}
