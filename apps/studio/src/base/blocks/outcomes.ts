/** The ways out of a card, and what happens at those without a line. Pure. */
import {
  type DagNode,
  type Intent,
  isErrorEdge,
  isTimeoutEdge,
  type NodeId,
} from '@stormglass/core';
import {
  labelAmong,
  type Output,
  outputId,
  outputsAmong,
  whensAmong,
} from '../document/outputs.ts';
import { outputKindOf } from '../text/conditions.ts';
import { asksQuestion, waitsForValue } from '../text/wait-outcomes.ts';
import type { Form } from '../document/forms.ts';
import { BLOCKS, definitionOf, isFormBlock } from './kinds/table.ts';

export { NO, YES } from './kinds/if/block.ts';
export const FAILED: Output = { when: 'error' };
export const LATE: Output = { when: 'timeout' };
/** The label of the plain way out of a wait for a value. */
export const ANSWERED = 'Answered';

export interface Outcome {
  /** Its `outputId`, as that of the lines that leave it. */
  readonly id: string;
  readonly output: Output;
  /** Such as `Yes`, `Failed` or `total > 500`. Empty for the one plain way out. */
  readonly label: string;
  /** The run's disposition there. Absent if it has a line, or no label. */
  readonly end: 'ends' | 'fails' | 'ignored' | 'continues' | 'continues at Answered' | undefined;
  /** It is amber: it has no line, and its author has not said that this is meant. */
  readonly isOpen: boolean;
}

/** It is the timeout of a wait, after which the run takes the wait's other lines with `null`. */
export const continues = ({ end }: Pick<Outcome, 'end'>): boolean =>
  end?.startsWith('continues') === true;

/** An open outcome asks, since its author has yet to agree. */
export function endText(outcome: Outcome, isBrief = false): string {
  const { end, isOpen } = outcome;
  const withNull = isBrief ? 'gives null' : `${end} with null`;
  const text = continues(outcome) ? withNull : end;
  return text === undefined ? '' : `${text}${isOpen ? '?' : ''}`;
}

/** Says that an outcome is meant to have no line. */
export const endIntent = (node: NodeId, label: string): Intent => ({
  kind: 'ends',
  node,
  subject: label.toLowerCase().replaceAll(' ', '-'),
});

const labelsOf = (kind: string | undefined) =>
  isFormBlock(kind) ? BLOCKS[kind].outcomeLabels : undefined;

/** `Yes`, `No` or `Some failed`. The node of a box's items stands for the box. */
export const blockOutcomeOf = (block: string | undefined, { when }: Output): string | undefined =>
  labelsOf(block === 'row' ? 'each' : block)?.get(when);

interface Subject {
  readonly id: NodeId;
  readonly kind: string;
  readonly node: DagNode;
  readonly form?: Form | undefined;
}

interface Draft {
  readonly outputs?: ReadonlyMap<NodeId, readonly Output[]> | undefined;
  readonly intents?: readonly Intent[] | undefined;
}

function outputsOfCard(
  { kind, node, form }: Subject,
  added: readonly Output[],
  drawn: readonly Output[],
) {
  const all = outputsAmong(kind === 'each' ? undefined : node, added, drawn);
  if (waitsForValue(node) && all.every((one) => /always|error/u.test(outputKindOf(one))))
    return outputsAmong(node, [...added, LATE], drawn);
  const isDrawn = (output: Output) => drawn.some((one) => outputId(one) === outputId(output));
  const own = form && definitionOf(form).outcomes?.(form, node, drawn);
  if (own === undefined) return all;
  const others = all.filter((one) => isDrawn(one) || isErrorEdge(one));
  return [...new Map([...own, ...others].map((one) => [outputId(one), one])).values()];
}

/** @param lines those that leave the card */
export function outcomesOf(
  card: Subject,
  lines: readonly { readonly output: Output }[],
  draft: Draft,
): Outcome[] {
  const { id, kind, node } = card;
  const [added, drawn] = [draft.outputs?.get(id) ?? [], lines.map(({ output }) => output)];
  const [outputs, whens] = [outputsOfCard(card, added, drawn), whensAmong(added, drawn)];
  const hasFailed = outputs.some((output) => isErrorEdge(output));
  const isPlain = ({ when, value }: Output) => (when ?? value) === undefined;
  const isLateShown = kind === 'wait' && outputs.some((output) => isTimeoutEdge(output));
  const isForValue = isLateShown && node.wait?.answer === undefined && node.each === undefined;

  function labelOf(output: Output): string {
    if (isPlain(output)) return isForValue ? ANSWERED : hasFailed ? 'Done' : '';
    const own = output.value === undefined ? labelsOf(kind)?.get(output.when) : undefined;
    const label = own ?? labelAmong(node, output, whens);
    return { error: 'Failed', else: 'otherwise' }[label] ?? label;
  }

  function endOf(output: Output): Outcome['end'] {
    const about = outputKindOf(output);
    if (about === 'error' || (about === 'timeout' && asksQuestion(node, drawn))) return 'fails';
    if (about === 'timeout' && isForValue && !drawn.some((one) => isTimeoutEdge(one)))
      return outputs.some(isPlain) ? 'continues at Answered' : 'continues';
    return kind === 'each' && about === 'when' ? 'ignored' : 'ends';
  }

  return outputs.map((output) => {
    const label = labelOf(output);
    const hasLine = drawn.some((one) => outputId(one) === outputId(output));
    const { kind: meant, subject } = endIntent(id, label);
    const isMeant = draft.intents?.some(
      (intent) => intent.kind === meant && intent.node === id && intent.subject === subject,
    );
    const end = hasLine || label === '' ? undefined : endOf(output);
    // Only an edit adds the output, so the wait of a DAG that is merely opened is not amber.
    const isNewlyLate = continues({ end }) && added.some((one) => isTimeoutEdge(one));
    const asks = isNewlyLate || labelsOf(kind)?.has(output.when) === true;
    return {
      id: outputId(output),
      output,
      label,
      end,
      isOpen: !hasLine && isMeant !== true && asks,
    };
  });
}
