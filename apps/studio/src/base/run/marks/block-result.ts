/** The words for a block's result on its card, in place of the fields that the block's code returns. Pure. */
import type { NodeRun } from '@stormglass/contract';
import type { DagNode } from '@stormglass/core';
import { definitionOf } from '../../blocks/kinds/table.ts';
import { blockOutcomeOf } from '../../blocks/outcomes.ts';
import type { OutcomeLabel } from '../../text/skip-cause.ts';
import { isDrawnForm, storedFormOf } from '../../document/forms.ts';
import { stackOf } from '../../text/flow-texts.ts';
import { countText } from '../../text/format-amount.ts';
import { parsedOf } from './one-value.ts';

export interface ResultWords {
  readonly text: string;
  /** The node has succeeded, but nothing that it was to do has. */
  readonly isFailure?: boolean;
}

/** `undefined` if the result is the user's own value. */
export function resultWordsOf(node: DagNode, json: string | undefined): ResultWords | undefined {
  const form = storedFormOf(node);
  if (form === undefined || json === undefined || !isDrawnForm(form)) return undefined;
  const text = definitionOf(form).resultText?.(form, parsedOf(json).value);
  return text === undefined ? undefined : { text };
}

export const blockOutcomeLabel: OutcomeLabel = (sender, edge) =>
  blockOutcomeOf(storedFormOf(sender)?.block, edge);

export const hasOnlyFailedItems = (run: NodeRun): boolean =>
  (run.items ?? 0) > 0 && stackOf(run)?.failed === run.items;

/** The outcome of a *For each* that has gone through all of its items. */
export function itemWordsOf(count: number, failed: number): ResultWords {
  if (count === 0) return { text: 'no item to run' };
  if (failed === 0) return { text: countText(count, 'item') };
  const text =
    count === 1 ? 'its only item failed' : `${failed} of ${countText(count, 'item')} failed`;
  return { text, isFailure: failed === count };
}
