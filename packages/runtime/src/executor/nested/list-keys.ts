/**
 * Keeps a list from starting if its items' idempotency keys, or their positions in a checkpoint, would no
 * longer refer to the same items.
 */
import {
  changesOfList,
  type Failure,
  joinSentLists,
  outlineOf,
  checkMoves,
  checkItemNames,
  type SentList,
} from '@stormglass/core';
import * as z from 'zod';
import { STATE, textOf } from '../../protocol/values/given.ts';
import { begunIn } from '../../protocol/values/item-results.ts';
import { inheritedBy, listTagOf } from '../attempt/call-keys.ts';
import type { CallOutcome } from '../attempt/call-end.ts';
import type { ListCall } from './chains.ts';
import { failedAt } from './frame.ts';

const NAMED_MAX = 5;

interface ListKeyOptions {
  /** Asks which of the list's idempotency keys this run's attempts have sent. */
  readonly askSent: (tag: string, then: (sent: SentList | undefined) => void) => void;
  readonly warn: (text: string) => void;
}

const changedText = (path: string, changed: readonly number[]): string =>
  `In ${path}, the items at these positions have changed since their idempotency keys were ` +
  'sent: ' +
  `${changed.slice(0, NAMED_MAX).join(', ')}${changed.length > NAMED_MAX ? ` and ${changed.length - NAMED_MAX} more` : ''}. ` +
  'They keep those keys, so a service will treat their requests as repeats. If they are ' +
  'different items, give the node an "eachKey".';

const outline = z.object({ eachKey: z.string().optional(), digests: z.string() });

/** Only a retry or a move can give a list different items from those in its checkpoint. */
const keptOutlineOf = ({ id, frame }: ListCall['step']) => ({
  text: textOf(frame.given?.get(id.path + STATE.outline)),
  mayDiffer: (frame.local.start.firstRun ?? frame.local.start.family) !== undefined,
});

/** The list's outline for its next checkpoint, as JSON text. */
export function outlineTextOf({ step, whole }: ListCall, items: readonly string[]): string {
  const { text, mayDiffer } = keptOutlineOf(step);
  return text === undefined || mayDiffer ? JSON.stringify(outlineOf(items, whole.eachKey)) : text;
}

function checkItemPositions(step: ListCall['step'], items: readonly string[]): Failure | undefined {
  const { text, mayDiffer } = keptOutlineOf(step);
  const { given } = step.frame;
  if (text === undefined || given === undefined || !mayDiffer) return undefined;
  const { path } = step.id;
  return checkMoves(path, outline.parse(JSON.parse(text)), begunIn(given, path), items);
}

/** Calls `then` with a failure if the list must not start, and without an argument otherwise. */
export function checkKeys(
  { step, whole, mayUseKeys }: ListCall,
  items: readonly string[],
  { askSent, warn }: ListKeyOptions,
  then: (refusal?: CallOutcome) => void,
): void {
  const { id, frame } = step;
  const { start } = frame.local;
  const unnamed: Failure | undefined =
    whole.eachKey === undefined ? undefined : checkItemNames(id.path, items, whole.eachKey);
  // A `retry` on an enclosing node can run the list again within the same attempt.
  const mayHaveSent = start.hasSent === true || id.name !== id.path;
  if (unnamed !== undefined) return then(failedAt(id, unnamed));
  const moved = checkItemPositions(step, items);
  if (moved !== undefined) return then({ status: 'failed', failure: moved, isCatchable: false });
  const isToCompare = mayUseKeys && start.mayMoveItems === undefined;
  if (!isToCompare || (!mayHaveSent && start.family === undefined)) return then();
  const tag = listTagOf(start, id);
  const judge = (own: SentList | undefined): void => {
    const inherited = inheritedBy(start)?.lists.get(tag);
    const sent = own === undefined ? inherited : joinSentLists(inherited, own);
    const changed = sent && changesOfList(id.path, sent, whole);
    if (changed?.ok === false)
      return then({ status: 'failed', failure: changed.failure, isCatchable: false });
    if (changed !== undefined && changed.value.length > 0)
      warn(changedText(id.path, changed.value));
    return then();
  };
  return mayHaveSent ? askSent(tag, judge) : judge(undefined);
}
