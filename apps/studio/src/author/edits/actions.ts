/**
 * The edits of the open drawing, each one step of undo. Those with a block may have to wait for its function.
 * All answer with the reason if they are refused.
 */
import type { NodeId, NodePlace } from '@stormglass/core';
import { createStore } from 'zustand';
import type { Backend } from '../../base/backend/backend.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import type { CalleeName } from '../../base/document/callees.ts';
import type { Command, Gesture } from '../../base/document/command.ts';
import { amendGesture, documentStore, performGesture } from '../../base/document/document-store.ts';
import { optionsOf } from '../../base/document/document.ts';
import { type FieldChip, isChip } from '../../base/document/form-values.ts';
import type { Form, StoredBlock } from '../../base/document/forms.ts';
import { fieldId, forgetResults, renameFields } from '../../base/document/run-form-store.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { whileBusy } from '../../base/ui/busy.ts';
import { getPreview } from '../example/example-store.ts';
import { valueOfChip } from '../example/fields.ts';
import { forgetTriedResult } from '../fields/tried-store.ts';
import {
  addCommands,
  formOfNew,
  type NewBlock,
  type NewCard,
  receiverCommands,
  removeCardCommands,
  renameCommands,
  type Where,
} from '../drawing/card-edits.ts';
import { betterNameOf, unusedNameOf } from '../drawing/card-names.ts';
import {
  canKeyItems,
  changedCardsOf,
  outdatedBlocksOf,
  updateCodeCommands,
} from '../drawing/code-updates.ts';
import { eachKeyOf, firstFormOf } from './first-forms.ts';
import { withListsMarked } from '../example/list-fields.ts';
import {
  formCommands,
  type FunctionOfBlock,
  portFieldCommands,
  usesParts,
} from '../drawing/form-edits.ts';
import { type Edit, removeLineCommands } from '../drawing/line-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import type { Fix } from '../drawing/finding.ts';

export type Refusal = string | undefined;

let typing: { readonly key: string; readonly gesture: Gesture | undefined } | undefined;

/** The gesture that undo would revert, unless there is one to redo. */
function lastGesture(): Gesture | undefined {
  const { gestures, done } = documentStore.getState().history;
  return done === gestures.length ? gestures.at(-1) : undefined;
}

/**
 * @param mergeKey edits in a row with the same key, such as the keystrokes in one slot, are one step of undo
 */
export function edit(
  backend: Backend,
  label: string,
  make: (sketch: Sketch) => Edit,
  mergeKey?: string,
): Refusal {
  const last = lastGesture();
  const isMerged = last !== undefined && typing?.gesture === last && typing.key === mergeKey;
  const { documents, done } = documentStore.getState().history;
  const commands = make(getSketch(backend, documents[done - Number(isMerged)]));
  if (typeof commands === 'string') return commands;
  (isMerged ? amendGesture : performGesture)(label, ...commands);
  const gesture = lastGesture();
  typing = mergeKey === undefined || gesture === last ? undefined : { key: mergeKey, gesture };
  return undefined;
}

const NO_FUNCTIONS: FunctionOfBlock = (block) => block;
let waiting: Promise<unknown> | undefined;

/** Edits that wait for functions keep their order, also with those that need none. */
function withFunctions<T>(
  backend: Backend,
  blocks: readonly (StoredBlock | 'receive')[],
  act: (functionOf: FunctionOfBlock) => T | string,
): Promise<T | string> {
  if (blocks.length === 0 && waiting === undefined) return Promise.resolve(act(NO_FUNCTIONS));
  const { name } = documentStore.getState();
  const before = waiting;
  const done = (async () => {
    await before?.catch(() => undefined);
    const { functionsOfBlocks } = await import('../library/code-blocks.ts');
    const found = await functionsOfBlocks(backend, blocks);
    if (documentStore.getState().name !== name) return `${name} is no longer open.`;
    return typeof found === 'string' ? found : act(found);
  })().finally(() => {
    if (waiting === done) waiting = undefined;
  });
  waiting = done;
  return whileBusy(done);
}

/** The blocks whose current functions {@link withCurrentCode} needs for this edit. */
function outdatedBlocksIn(sketch: Sketch, commands: Edit): StoredBlock[] {
  if (typeof commands === 'string') return [];
  return outdatedBlocksOf(sketch, changedCardsOf(sketch, commands));
}

/** Gives the changed cards today's code, because older code would ignore a new setting. */
function withCurrentCode(sketch: Sketch, commands: Edit, functionOf: FunctionOfBlock): Edit {
  if (typeof commands === 'string' || outdatedBlocksIn(sketch, commands).length === 0)
    return commands;
  const cards = changedCardsOf(sketch, commands);
  return [...commands, ...updateCodeCommands(sketch.after(commands), cards, functionOf)];
}

export function applyFix(backend: Backend, fix: Fix): Promise<Refusal> {
  const before = getSketch(backend);
  const outdated = outdatedBlocksIn(before, fix.edit(before, NO_FUNCTIONS));
  return withFunctions(backend, [...(fix.blocks ?? []), ...outdated], (functionOf) =>
    edit(backend, fix.label, (sketch) =>
      withCurrentCode(sketch, fix.edit(sketch, functionOf), functionOf),
    ),
  );
}

const LIST_TIMEOUT_MS = 60_000;

/** The field `id` of the example's items tells them apart, once the list is chosen. */
function withGuessedKey(sketch: Sketch, card: Card | undefined, form: Form): Form {
  if (form.block !== 'each' || card?.form?.block !== 'each' || card.form.list === form.list)
    return form;
  const list = isChip(form.list) ? valueOfChip(sketch, getPreview(), form.list) : undefined;
  const keyBy = canKeyItems(sketch, card) ? eachKeyOf(list) : undefined;
  return { ...form, keyBy };
}

function withGuesses(sketch: Sketch, id: NodeId, form: Form, functionOf: FunctionOfBlock): Edit {
  const card = sketch.card(id);
  const guessed = withListsMarked(sketch, getPreview(), id, withGuessedKey(sketch, card, form));
  const commands = formCommands(sketch, id, guessed, functionOf);
  if (typeof commands === 'string' || form.block !== 'request') return commands;
  if (form.pages === undefined && card?.box === undefined) return commands;
  // Lists run into the pauses of a rate limit, so the time limit of a single request would be too short.
  const { node } = sketch.after(commands).card(id) ?? {};
  if (node === undefined || node.timeoutMs !== undefined) return commands;
  const options = { ...optionsOf(node), timeoutMs: LIST_TIMEOUT_MS };
  return [...commands, { type: 'set-options', id: node.id, options }];
}

/**
 * Adds a card, and selects it. A block without a form begins with what the cards before it propose.
 * @param further commands of the same step, such as those that move other cards aside
 */
export function addCard(
  backend: Backend,
  what: NewBlock | CalleeName,
  where: Where,
  place: NodePlace,
  further: (sketch: Sketch, id: NodeId) => readonly Command[] = () => [],
): Promise<{ readonly id: NodeId } | string> {
  const card: NewCard = 'block' in what ? { form: formOfNew(what) } : what;
  const neighbour = getSketch(backend).card(where.kind === 'after' ? where.from : undefined);
  const box = where.kind === 'box' ? where.box : neighbour?.box;
  const block = box === undefined ? card.form?.block : undefined;
  const boxes = box === undefined ? [] : [box];
  const outdated = outdatedBlocksOf(getSketch(backend), boxes);
  const blocks =
    block === 'each' ? ([block, 'row', 'count'] as const) : block === undefined ? [] : [block];
  return withFunctions(backend, [...blocks, ...outdated], (functionOf) => {
    const sketch = getSketch(backend);
    const added = addCommands(sketch, card, where, place, functionOf);
    if (typeof added === 'string') return added;
    const { id } = added;
    // A deleted card keeps its results for an undo, and the new one may have its name.
    const { name } = documentStore.getState();
    forgetResults(name, id);
    forgetTriedResult(backend, name, id);
    const updates = updateCodeCommands(sketch.after(added.commands), boxes, functionOf);
    const commands = [...added.commands, ...updates];
    const after = sketch.after(commands);
    const first =
      'block' in what && what.form === undefined ? firstFormOf(after, getPreview(), id) : undefined;
    const filled = first === undefined ? [] : withGuesses(after, id, first, functionOf);
    performGesture(
      `Add ${id}`,
      ...commands,
      ...(typeof filled === 'string' ? [] : filled),
      ...further(after, id),
    );
    selectNode(id);
    return { id };
  });
}

/** By card, the newest form that waits for a function. The panel shows it, so the next edit builds on it. */
export const waitingForms = createStore<ReadonlyMap<NodeId, Form>>(() => new Map());

/** Takes effect immediately, unless the edit needs a function that the DAG does not have yet. */
export function changeForm(
  backend: Backend,
  id: NodeId,
  form: Form,
  mergeKey?: string,
): Promise<Refusal> {
  const sketch = getSketch(backend);
  const key = mergeKey && `${id} ${mergeKey}`;
  // A merged edit is made again from the document before it, where the block may still have older code.
  const { documents, done } = documentStore.getState().history;
  const isMerged = typing !== undefined && typing.key === key;
  const sketches = isMerged ? [sketch, getSketch(backend, documents[done - 1])] : [sketch];
  const blocks = [
    ...(usesParts(form) && sketches.some(({ drawing }) => drawing.start.parts === undefined)
      ? (['parts'] as const)
      : []),
    ...sketches.flatMap((candidate) =>
      outdatedBlocksOf(candidate, [candidate.card(id)?.box ?? id]),
    ),
  ];
  const changed = withFunctions(backend, blocks, (functionOf) =>
    edit(
      backend,
      `Change ${id}`,
      // Typing that ends where it began changes nothing, so an older block keeps its code.
      (now) =>
        JSON.stringify(now.card(id)?.form) === JSON.stringify(form)
          ? []
          : withCurrentCode(now, withGuesses(now, id, form, functionOf), functionOf),
      key,
    ),
  );
  if (waiting === undefined) return changed;
  waitingForms.setState((forms) => new Map(forms).set(id, form), true);
  return changed.finally(() =>
    waitingForms.setState((forms) => new Map([...forms].filter(([, one]) => one !== form)), true),
  );
}

/** With `undefined`, takes the field out of the port. */
export const setPortField = (
  backend: Backend,
  id: NodeId,
  port: string,
  chip: FieldChip | undefined,
): Refusal =>
  edit(backend, `Change ${port} of ${id}`, (sketch) => portFieldCommands(sketch, id, port, chip));

/** Deletes lines by their keys, and cards, whose lines are joined. */
export function removeCards(
  backend: Backend,
  label: string,
  ids: ReadonlySet<string>,
  lines: ReadonlySet<string>,
): Promise<Refusal> {
  const cards = [...ids].flatMap((id) => getSketch(backend).card(id) ?? []);
  const emptiesBox = cards.some(({ box, form }) => box !== undefined && form === undefined);
  return withFunctions(backend, emptiesBox ? ['row'] : [], (functionOf) =>
    edit(backend, label, (sketch) => {
      const cut = removeLineCommands(sketch, lines);
      return [...cut, ...removeCardCommands(sketch.after(cut), ids, functionOf)];
    }),
  );
}

/** The document follows the renames of nodes by itself, but a block in a box is none. */
function followInner(backend: Backend, from: NodeId, to: NodeId): void {
  if (getSketch(backend).card(to)?.box !== undefined)
    renameFields(documentStore.getState().name, (node, port) =>
      fieldId(node === from ? to : node, port),
    );
  if (selectionStore.getState().selectedNode === from) selectNode(to);
}

export function renameCard(backend: Backend, from: NodeId, to: string): Refusal {
  const refusal = edit(backend, `Rename ${from}`, (sketch) => renameCommands(sketch, from, to));
  if (refusal === undefined) followInner(backend, from, to);
  return refusal;
}

/**
 * Names the new blocks after their forms, as a part of the last step. A name that changed with each keystroke
 * would take the focus away, so the selected card is left out unless `all` is set. A published one keeps
 * its name.
 */
export function settleNames(backend: Backend, { all = false } = {}): void {
  const { saved } = documentStore.getState();
  const published = saved && getSketch(backend, saved.document).drawing.cardById;
  for (const card of getSketch(backend).drawing.cardById.values()) {
    const [last, better] = [lastGesture(), betterNameOf(card)];
    const isSelected = selectionStore.getState().nodes.has(card.id) && !all;
    if (
      last === undefined ||
      better === undefined ||
      isSelected ||
      published?.has(card.id) === true
    )
      continue;
    const sketch = getSketch(backend);
    const name = unusedNameOf(sketch.document, better);
    const commands = renameCommands(sketch, card.id, name, { isNew: true });
    if (typeof commands === 'string') continue;
    amendGesture(last.label, ...last.commands, ...commands);
    forgetTriedResult(backend, documentStore.getState().name, name);
    followInner(backend, card.id, name);
  }
}

/**
 * Gives the start the fields of a request. `place` is where the start is drawn.
 * @param further commands of the same step, such as the one that adds an endpoint
 */
export const addReceiver = (
  backend: Backend,
  label: string,
  place: NodePlace,
  ...further: readonly Command[]
): Promise<Refusal> =>
  withFunctions(backend, ['receive'], (functionOf) =>
    edit(backend, label, (sketch) => [...receiverCommands(sketch, place, functionOf), ...further]),
  );
