/** The one list of a drawing's problems, which the headline, the panels and *Publish…* show. Pure. */
import { type Intent, intentName } from '@stormglass/core';
import { shallow } from 'zustand/shallow';
import { definitionOf } from '../../base/blocks/kinds/table.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { otherCodeWarnings } from '../drawing/code-updates.ts';
import { faultsOf } from '../drawing/faults.ts';
import type { CardFinding } from '../drawing/finding.ts';
import type { Sketch } from '../drawing/sketch.ts';
import type { Mark } from '../paths/mark.ts';
import { pathsOf } from '../paths/paths.ts';
import { type Rollbacks, ROLLS_BACK } from '../triggers/rollbacks.ts';
import { estimateWarnings, lostUpdateWarnings, racingDeleteWarnings } from './lost-updates.ts';
import { boxWarnings } from './box-warnings.ts';
import type { ProblemContext } from './context.ts';
import { textWarningsOf } from './text-warnings.ts';

export interface Problem extends CardFinding {
  /** The entry under which the document keeps its dismissal. Absent if it cannot be dismissed. */
  readonly intent?: Intent | undefined;
  readonly isDismissed?: boolean;
  /** Set for a warning about the paths of runs. The canvas shows that with its missing line and its fixes. */
  readonly mark?: Mark;
}

/** The checks that look at several cards. That of a single block is the `check` of its definition. */
const CHECKS: readonly ((sketch: Sketch) => readonly CardFinding[])[] = [
  lostUpdateWarnings,
  racingDeleteWarnings,
  estimateWarnings,
  otherCodeWarnings,
  boxWarnings,
];

function cardWarnings(sketch: Sketch, { checkOutside }: ProblemContext): Problem[] {
  const dismissed = new Set(sketch.document.intents?.map(intentName));
  const ofForms = [...sketch.drawing.cardById.values()].flatMap((card) => {
    const { form, id } = card;
    if (form === undefined) return [];
    return [...(definitionOf(form).check?.(form) ?? []), ...textWarningsOf(form)]
      .filter(({ severity }) => severity === 'warning')
      .map((finding) => ({ ...finding, card: id }));
  });
  const ofCards = [...CHECKS, checkOutside].flatMap((check) => check?.(sketch) ?? []);
  return [...ofForms, ...ofCards].map((finding) => {
    // A block in a box is no node, so its box keeps the entry.
    const node = sketch.card(finding.card)?.box ?? finding.card;
    const intent = { kind: finding.kind, node, subject: finding.card };
    return { ...finding, intent, isDismissed: dismissed.has(intentName(intent)) };
  });
}

function pathWarnings({ document, callees, drawing }: Sketch, rollbacks: Rollbacks): Problem[] {
  const { marks, intended } = pathsOf(document, callees, rollbacks);
  return [...marks, ...intended].map((mark) => {
    const {
      kind,
      node,
      subject,
      headline: [effect, situation],
    } = mark;
    return {
      severity: 'warning',
      kind,
      card: drawing.ownerOf.get(node) ?? node,
      headline: situation === '' ? [`${effect}.`, ''] : [effect, `${situation}.`],
      intent: mark.isRefused === true ? undefined : { kind, node, subject },
      isDismissed: intended.includes(mark),
      mark,
    };
  });
}

let last: { readonly key: readonly unknown[]; readonly problems: readonly Problem[] } | undefined;

/**
 * Errors first, then warnings. Dismissed warnings are included, so that a panel can bring them back.
 * @param published the DAG as it is published, if it is
 */
export function findProblems(
  sketch: Sketch,
  published?: DagDocument,
  context: ProblemContext = ROLLS_BACK,
): readonly Problem[] {
  const key = [sketch, published, ...Object.values(context)];
  if (last !== undefined && shallow(last.key, key)) return last.problems;
  const problems = [
    ...faultsOf(sketch),
    ...pathWarnings(sketch, context),
    ...cardWarnings(sketch, context),
  ];
  last = { key, problems };
  return problems;
}

export const isOpenWarning = ({ severity, isDismissed }: Problem): boolean =>
  severity === 'warning' && isDismissed !== true;
