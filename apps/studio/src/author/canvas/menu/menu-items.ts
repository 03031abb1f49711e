/** The items of the context menu: for a note, a card, a line, several of those, or the empty canvas. */
import type { NodePlace, Note } from '@stormglass/core';
import type { Backend } from '../../../base/backend/backend.ts';
import { runStoreOf } from '../../../base/backend/run-store.ts';
import { type Card, type Line, START } from '../../../base/blocks/drawing.ts';
import { openPanel } from '../../../base/document/panel-store.ts';
import { selectionStore, selectMany, selectNode } from '../../../base/document/selection-store.ts';
import { runOfNode } from '../../../base/document/use-node-run.ts';
import { HEADER_HEIGHT, NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { carriedBy } from '../../../base/run/marks/carried-value.ts';
import { showResult, showValue } from '../../../base/run/marks/value-store.ts';
import { writeClipboard } from '../../../base/ui/clipboard.ts';
import { type CommandId, commands, offeredCommands } from '../../../base/ui/commands.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { copiedText } from '../clipboard.ts';
import { focusNode } from '../focus-node.ts';
import { type Destination, interact, showNote } from '../interaction-store.ts';
import { copiedNote, selectedPart } from '../interactions/use-clipboard.ts';
import { labelOf, nameOf } from '../links.ts';
import { deleteNote, startFrame, startNote } from '../notes/note-gestures.ts';

export interface MenuItem {
  readonly title: string;
  readonly keys?: string;
  readonly run: () => void;
}

export interface MenuModel {
  readonly label: string;
  /** A line divides the groups. */
  readonly groups: readonly (readonly MenuItem[])[];
}

/** The menu's corner: in the window, from the corner of the canvas region, and on the canvas. */
export type MenuPlace = Readonly<Record<'at' | 'anchor' | 'place', NodePlace>>;

const command = (id: CommandId, title: string = commands[id].title): MenuItem => ({
  title,
  keys: commands[id].keys[0],
  run: () => offeredCommands().get(id)?.(),
});

const copy = (backend: Backend): MenuItem => ({
  ...command('copy'),
  run() {
    const note = copiedNote(backend);
    writeClipboard(copiedText(selectedPart(backend))).then(
      () => showNote(note),
      () => showNote('The browser allows copying only by keyboard.'),
    );
  },
});

async function pasteClipboard(backend: Backend): Promise<void> {
  const text = await navigator.clipboard.readText();
  const { paste } = await import('../interactions/paste.ts');
  const refusal = await paste(backend, [text]);
  if (refusal !== undefined) showNote(`${refusal.headline} ${refusal.reason}`);
}

function adding({ anchor, place }: MenuPlace, to?: Destination) {
  const corner = { x: place.x - NODE_WIDTH / 2, y: place.y - HEADER_HEIGHT / 2 };
  return { kind: 'adding', anchor, to: { place: corner, ...to } } as const;
}

const canvasMenu = (backend: Backend, where: MenuPlace): MenuModel => ({
  label: 'Canvas',
  groups: [
    [
      { ...command('quick-add', 'Add a node…'), run: () => interact(adding(where)) },
      { ...command('add-note'), run: () => startNote(where.place) },
      {
        ...command('paste'),
        run: () =>
          void pasteClipboard(backend).catch(() =>
            showNote('The browser allows pasting only by keyboard.'),
          ),
      },
    ],
    [command('select-all'), command('tidy'), command('fit')],
  ],
});

/** The keyboard reaches a line through the menu of the card that it leads to. */
function lineItem(
  backend: Backend,
  { key, from, output, port }: Line,
  { at }: MenuPlace,
): MenuItem {
  const label = labelOf(getSketch(backend), { ...output, node: from });
  return {
    title: `Line from ${nameOf(from)}${label && ` (${label})`}${port === undefined ? '' : ` to ${port}`}`,
    run() {
      selectMany(new Set(), new Set([key]));
      interact({ kind: 'menu', at });
    },
  };
}

const frame: MenuItem = {
  title: 'Make a frame',
  run: () => startFrame(selectionStore.getState().nodes),
};

function cardMenu(backend: Backend, card: Card, where: MenuPlace): MenuModel {
  const { id, node, kind, box, outcomes, form } = card;
  const result = runOfNode(runStoreOf(backend).state.getState(), id)?.result;
  const lines = getSketch(backend).drawing.lines.filter(
    ({ to, edges }) => to === id && edges.length > 0,
  );
  const opening = { function: 'Open the code', dag: `Open the DAG ${node.dag}` };
  const first = [
    command('code', kind === 'function' || kind === 'dag' ? opening[kind] : 'Edit'),
    ...(result === undefined
      ? []
      : [{ title: 'Show its result', run: () => showResult(id, result) }]),
    command('rename'),
  ];
  const last = [command('duplicate'), command('remove', 'Delete')];
  if (box !== undefined)
    return {
      label: `Node ${id}`,
      groups: [first, [command('nudge-up'), command('nudge-down')], last],
    };
  const leaving = [
    {
      ...command('quick-add', 'Add a node after it…'),
      run: () => interact(adding(where, { place: undefined })),
    },
    command('connect', 'Connect it…'),
    ...(form === undefined ? [command('add-output', 'Add an outcome…')] : []),
  ];
  return {
    label: `Node ${id}`,
    groups: [
      [...first, command('options', 'If it fails…'), command('mock', 'Mock its result…')],
      [
        ...(outcomes.length === 0 ? [] : leaving),
        ...lines.map((line) => lineItem(backend, line, where)),
        ...(lines.length === 0 ? [] : [command('disconnect')]),
      ],
      [frame, copy(backend), ...last],
    ].filter((group) => group.length > 0),
  };
}

const startMenu = (where: MenuPlace): MenuModel => ({
  label: 'Start',
  groups: [
    [
      { ...command('code', 'Edit'), run: () => openPanel(START) },
      {
        ...command('quick-add', 'Add a node after it…'),
        run: () => interact(adding(where, { place: undefined })),
      },
      command('connect', 'Connect it…'),
    ],
  ],
});

const goTo = (node: string): MenuItem => ({
  title: `Go to ${nameOf(node)}`,
  run() {
    selectNode(node);
    requestAnimationFrame(() => focusNode(node));
    offeredCommands().get('fit-selection')?.();
  },
});

function lineMenu(backend: Backend, { key, from, to, edges }: Line, where: MenuPlace): MenuModel {
  const [run, [edge]] = [runStoreOf(backend).state.getState(), edges];
  const index = edge && getSketch(backend).document.edges.indexOf(edge);
  const value =
    edge && carriedBy(edge, index ?? 0, runOfNode(run, edge.from), runOfNode(run, edge.to));
  return {
    label: `Line from ${nameOf(from)} to ${to}`,
    groups: [
      [
        ...(value === undefined
          ? []
          : [{ title: 'Show its value', run: () => showValue(`From ${from} to ${to}`, value) }]),
        { title: 'Insert a node…', run: () => interact(adding(where, { line: key })) },
      ],
      [goTo(from), goTo(to)],
      [command('remove', 'Delete')],
    ],
  };
}

const noteMenu = (note: Note): MenuModel => ({
  label: note.corner ? 'Frame' : 'Note',
  groups: [
    [
      { ...command('code', 'Edit'), run: () => interact({ kind: 'writing-note', note }) },
      { ...command('remove', 'Delete'), run: () => deleteNote(note) },
    ],
  ],
});

export function menuOf(backend: Backend, where: MenuPlace, note: Note | undefined): MenuModel {
  if (note !== undefined) return noteMenu(note);
  const { nodes, edges } = selectionStore.getState();
  const { cardById, lines } = getSketch(backend).drawing;
  const node = cardById.values().find(({ id }) => nodes.has(id));
  const line = lines.find(({ key }) => edges.has(key));
  if (node !== undefined && nodes.size === 1) return cardMenu(backend, node, where);
  if (node === undefined && nodes.has(START)) return startMenu(where);
  if (node === undefined && line === undefined) return canvasMenu(backend, where);
  if (node === undefined && line !== undefined && edges.size === 1)
    return lineMenu(backend, line, where);
  const ofNodes = [
    [
      copy(backend),
      command('duplicate'),
      frame,
      command('group', 'Make a sub-DAG…'),
      command('options', 'Set the tries…'),
      command('disconnect'),
      command('fit-selection'),
    ],
  ];
  return { label: 'Selection', groups: [...(node ? ofNodes : []), [command('remove')]] };
}
