/** Puts cards on the canvas, connected and selected. */
import type { NodeId, NodePlace } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { type Card, START } from '../../base/blocks/drawing.ts';
import type { Command } from '../../base/document/command.ts';
import { optionsOf } from '../../base/document/document.ts';
import type { Form } from '../../base/document/forms.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { addCard, edit } from '../edits/actions.ts';
import { insertCommands } from '../drawing/card-edits.ts';
import { connectCommands, setLoose } from '../drawing/line-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { type Addition, behind, completed, destinationText, whereOf } from './destination.ts';
import { announce, type Destination, showNote } from './interaction-store.ts';
import { namedFieldCommands } from './named-field.ts';
import { getPreview } from '../example/example-store.ts';
import { nextPlace, onGrid, roomCommands } from './placement.ts';
import { sceneAfter } from './scene.ts';
import { sceneNow } from './scene-store.ts';

let adding: Promise<unknown> = Promise.resolve();

async function add(
  backend: Backend,
  what: Addition,
  wanted: Destination,
  further: (sketch: Sketch, id: NodeId) => readonly Command[],
): Promise<NodeId | undefined> {
  const before = sceneNow(backend);
  const to = completed(before, what, wanted, selectionStore.getState());
  const [{ link }, pointed] = [to, to.place && onGrid(to.place)];
  const added = await addCard(
    backend,
    what,
    whereOf(before, what, to),
    pointed ?? nextPlace(before),
    (sketch, id) => {
      const onward =
        link?.kind === 'parameter'
          ? connectCommands(sketch, { from: id }, link.node, link.parameter)
          : [];
      const own = [...further(sketch, id), ...(typeof onward === 'string' ? [] : onward)];
      own.push(...namedFieldCommands(sketch.after(own), getPreview(), id));
      if (link?.kind === 'parameter') own.push(setLoose(id, false));
      return [...own, ...roomCommands(before, sceneAfter(before, sketch.after(own)), id, pointed)];
    },
  );
  if (typeof added === 'string') {
    showNote(added);
    return undefined;
  }
  const place = destinationText(before, to);
  if (to.line !== undefined) showNote(`Inserted ${added.id} ${place}.`);
  else announce(`Added ${added.id}${place && ` ${place}`}.`);
  return added.id;
}

/**
 * Resolves to the new card, or to nothing if a note has said why there is none. A second click waits for the
 * first, so that its card comes after that one.
 */
export function addAt(
  backend: Backend,
  what: Addition,
  to: Destination,
  further: Parameters<typeof add>[3] = () => [],
): Promise<NodeId | undefined> {
  const added = adding.then(() => add(backend, what, to, further));
  adding = added.catch(() => undefined);
  return added;
}

/** Adds a copy of a block right after it. */
export async function repeatCard(backend: Backend, card: Card, form: Form): Promise<void> {
  const what = { block: form.block, form };
  const { arguments: _fixed, ...options } = optionsOf(card.node);
  const id = await addAt(
    backend,
    what,
    behind(sceneNow(backend), what, card.id),
    (sketch, copy) => {
      const node = card.box === undefined ? sketch.card(copy)?.node : undefined;
      return node
        ? [{ type: 'set-options', id: copy, options: { ...optionsOf(node), ...options } }]
        : [];
    },
  );
  if (id !== undefined) showNote(`Duplicated as ${id}.`);
}

/** Leads a line through a card that has none of its own, and has been dropped on it. */
export function insertCard(backend: Backend, card: Card, line: string, place: NodePlace): void {
  const before = sceneNow(backend);
  const where = whereOf(before, card.form ? { block: card.form.block } : card.node, { line });
  const refusal = edit(backend, `Insert ${card.id}`, (sketch) => {
    const commands = insertCommands(
      sketch,
      card.id,
      line,
      where.kind === 'line' ? where.port : undefined,
    );
    if (typeof commands === 'string') return commands;
    return [
      ...commands,
      ...namedFieldCommands(sketch.after(commands), getPreview(), card.id),
      ...roomCommands(before, sceneAfter(before, sketch.after(commands)), card.id, place),
    ];
  });
  selectNode(card.id);
  showNote(refusal ?? `Inserted ${card.id} ${destinationText(before, { line })}.`);
}

/** Whether a card has no line but the one by which it hangs on the start. */
export const isAlone = ({ drawing }: Sketch, id: NodeId): boolean =>
  drawing.lines.every(
    ({ from, to, edges }) => from !== id && (to !== id || (from === START && edges.length === 0)),
  );
