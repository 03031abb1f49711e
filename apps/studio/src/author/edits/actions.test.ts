// The edits of the open drawing, as the panel, the canvas and the clipboard make them.
import { expect, test } from 'vitest';
import { fakeBackend } from '../../base/backend/testkit/fake-backend.ts';
import { documentStore, undoGesture } from '../../base/document/document-store.ts';
import { toDagBody } from '../../base/document/document.ts';
import { functionStoreOf } from '../../base/document/function-store.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { copiedText } from '../canvas/clipboard.ts';
import { removeSelected } from '../canvas/gestures.ts';
import { interactionStore } from '../canvas/interaction-store.ts';
import { paste } from '../canvas/interactions/paste.ts';
import { selectedPart } from '../canvas/interactions/use-clipboard.ts';
import { sceneNow } from '../canvas/scene-store.ts';
import { pickedCards } from '../canvas/picked-cards.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { changeLinesOf } from '../saving/change-lines.ts';
import { changeForm, waitingForms } from './actions.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer, FUNCTIONS } from './testkit/drawer.ts';

const KEEP = { block: 'put', key: 'k', value: { $item: '' } };

function opened() {
  const drawer = new Drawer();
  drawer.add('log', { ...KEEP, value: 1 });
  drawer.add('all', { ...BLANK_FORMS.each, list: [1] }, 'log');
  drawer.add('keep', KEEP, { kind: 'box', box: 'all' });
  const backend = fakeBackend({ request: () => new Promise(() => undefined) });
  const functions = new Map(FUNCTIONS.map((fn) => [fn.name, { ...fn, parameters: [] }]));
  functionStoreOf(backend).setState({ functions, details: functions });
  documentStore.setState({ name: 'orders', phase: { status: 'open' }, history: drawer.history });
  return backend;
}

async function pasteCopyOf(backend, id: string, selected = id) {
  selectNode(id);
  const text = copiedText(selectedPart(backend));
  selectNode(selected);
  expect(await paste(backend, [text])).toBeUndefined();
}

test('an edit builds on the one before it, while that still waits for its function', async () => {
  const backend = opened();
  const shown = () => waitingForms.getState().get('log') ?? getSketch(backend).card('log').form;
  const key = { $field: 'request-parts.query.shop' };
  await Promise.all([
    changeForm(backend, 'log', { ...shown(), key }),
    changeForm(backend, 'log', { ...shown(), value: 2 }),
  ]);
  expect(getSketch(backend).card('log').form).toMatchObject({ key, value: 2 });
  undoGesture();
  expect(shown()).toMatchObject({ key, value: 1 });
});

test.each(['keep', '@start'])('a click selects %s after a paste was undone', async (id) => {
  const backend = opened();
  await pasteCopyOf(backend, 'log');
  undoGesture();
  const { nodes } = selectionStore.getState();
  expect(pickedCards(sceneNow(backend), nodes, [{ id, selected: true }])).toEqual(new Set([id]));
});

test.each([
  ['keep', 'all', true],
  ['all', 'all', true],
  ['log', undefined, false],
])('a block of a box is pasted alone, with %s selected', async (selected, box, isReached) => {
  const backend = opened();
  await pasteCopyOf(backend, 'keep', selected);
  const cards = [...getSketch(backend).drawing.cardById.values()];
  expect(cards.slice(3)).toMatchObject([{ form: KEEP, box, isReached }]);
});

test('the note of a deletion says what has happened', async () => {
  await removeSelected(opened(), new Set(['keep']), new Set());
  expect(JSON.stringify(interactionStore.getState())).toContain('Deleted keep. Undo brings');
});

test('publishing counts the cards that are drawn', () => {
  const body = toDagBody(getSketch(opened()).document);
  expect(changeLinesOf(undefined, body)).toEqual([expect.stringMatching(/^4 nodes,/u)]);
});
