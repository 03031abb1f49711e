/** The items of the context menu: for a note, a node, an edge, several of those, or the empty canvas. */
import type { DagEdge, DagNode, NodePlace, Note } from '@stormglass/core';
import type { Backend } from '../../../base/backend/backend.ts';
import { runStoreOf } from '../../../base/backend/run-store.ts';
import { getDocument } from '../../../base/document/document-store.ts';
import { edgeKey } from '../../../base/document/document.ts';
import { nodeIn, outputLabel, outputOfEdge } from '../../../base/document/outputs.ts';
import { selectionStore, selectMany, selectNode } from '../../../base/document/selection-store.ts';
import { runOfNode } from '../../../base/document/use-node-run.ts';
import { carriedBy } from '../../../base/run/marks/carried-value.ts';
import { showResult, showValue } from '../../../base/run/marks/value-store.ts';
import { writeClipboard } from '../../../base/ui/clipboard.ts';
import { type CommandId, commands, offeredCommands } from '../../../base/ui/commands.ts';
import { copiedText, partOf } from '../clipboard.ts';
import { focusNode } from '../focus-node.ts';
import { edgeWithKey, startNote } from '../gestures.ts';
import { interact, showNote } from '../interaction-store.ts';
import { nodesText } from '../interactions/use-clipboard.ts';
import { HEADER_HEIGHT, NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { deleteNote } from '../notes/note-gestures.ts';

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

const copy: MenuItem = {
  ...command('copy'),
  run() {
    const { nodes } = selectionStore.getState();
    writeClipboard(copiedText(partOf(getDocument(), nodes))).then(
      () => showNote(`Copied ${nodesText(nodes)}.`),
      () => showNote('The browser allows copying only by keyboard.'),
    );
  },
};

async function pasteClipboard(backend: Backend): Promise<void> {
  const text = await navigator.clipboard.readText();
  const { paste } = await import('../interactions/paste.ts');
  const refusal = await paste(backend, [text]);
  if (refusal !== undefined) showNote(`${refusal.headline} ${refusal.reason}`);
}

function adding({ anchor, place }: MenuPlace) {
  const corner = { x: place.x - NODE_WIDTH / 2, y: place.y - HEADER_HEIGHT / 2 };
  return { kind: 'adding', anchor, place: corner, link: undefined } as const;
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

function sourceText(edge: DagEdge): string {
  const document = getDocument();
  const label = outputLabel(document, edge.from, outputOfEdge(nodeIn(document, edge.from), edge));
  return label === 'result' ? edge.from : `${edge.from} (${label})`;
}

/** The keyboard reaches an edge through the menu of the node that it leads to. */
const edgeItem = (edge: DagEdge, { at }: MenuPlace): MenuItem => ({
  title: `Edge from ${sourceText(edge)}${edge.parameter === undefined ? '' : ` to ${edge.parameter}`}`,
  run() {
    selectMany(new Set(), new Set([edgeKey(edge)]));
    interact({ kind: 'menu', at });
  },
});

function nodeMenu(backend: Backend, { id, dag, wait }: DagNode, where: MenuPlace): MenuModel {
  const result = runOfNode(runStoreOf(backend).state.getState(), id)?.result;
  const inputs = getDocument().edges.filter(({ to }) => to === id);
  return {
    label: `Node ${id}`,
    groups: [
      [
        ...(wait === undefined
          ? [command('code', dag === undefined ? 'Open the code' : `Open the DAG ${dag}`)]
          : []),
        ...(result === undefined
          ? []
          : [{ title: 'Show its result', run: () => showResult(id, result) }]),
        command('rename'),
        wait === undefined ? command('options') : command('options', 'Prompt and time-out'),
        command('mock', 'Mock its result…'),
      ],
      [
        command('connect', 'Connect its result…'),
        command('add-output', 'Add an output…'),
        ...inputs.map((edge) => edgeItem(edge, where)),
        ...(inputs.length === 0 ? [] : [command('disconnect')]),
      ],
      [copy, command('duplicate'), command('remove', 'Delete')],
    ],
  };
}

const goTo = (node: string): MenuItem => ({
  title: `Go to ${node}`,
  run() {
    selectNode(node);
    requestAnimationFrame(() => focusNode(node));
    offeredCommands().get('fit-selection')?.();
  },
});

function edgeMenu(backend: Backend, edge: DagEdge, where: MenuPlace): MenuModel {
  const { from, to } = edge;
  const run = runStoreOf(backend).state.getState();
  const index = getDocument().edges.indexOf(edge);
  const value = carriedBy(edge, index, runOfNode(run, from), runOfNode(run, to));
  return {
    label: `Edge from ${from} to ${to}`,
    groups: [
      [
        ...(value === undefined
          ? []
          : [{ title: 'Show its value', run: () => showValue(`From ${from} to ${to}`, value) }]),
        { title: 'Insert a node…', run: () => interact({ ...adding(where), edge: edgeKey(edge) }) },
      ],
      [goTo(from), goTo(to)],
      [command('remove', 'Delete')],
    ],
  };
}

const noteMenu = (note: Note): MenuModel => ({
  label: 'Note',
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
  const node = getDocument().nodes.find(({ id }) => nodes.has(id));
  const edge = edgeWithKey([...edges][0]);
  if (node !== undefined && nodes.size === 1) return nodeMenu(backend, node, where);
  if (node === undefined && edge === undefined) return canvasMenu(backend, where);
  if (node === undefined && edge !== undefined && edges.size === 1)
    return edgeMenu(backend, edge, where);
  const ofNodes = [
    [
      copy,
      command('duplicate'),
      command('group', 'Make a sub-DAG…'),
      command('disconnect'),
      command('fit-selection'),
    ],
  ];
  return { label: 'Selection', groups: [...(node ? ofNodes : []), [command('remove')]] };
}
