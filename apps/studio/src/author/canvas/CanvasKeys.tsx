/**
 * The keyboard on the canvas: walking, adding, connecting, moving, deleting. Everything the pointer can do.
 */
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect } from 'react';
import type { NodeId } from '@stormglass/core';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { getDocument } from '../../base/document/document-store.ts';
import {
  clearSelection,
  selectionStore,
  selectMany,
  selectNode,
  selectOutput,
} from '../../base/document/selection-store.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { openOptions } from '../../base/document/inspector-tab-store.ts';
import { firstOutputOf, outputId, outputLabel, outputsOf } from '../../base/document/outputs.ts';
import { atSelectedOutput, editOutput, selectedOutput } from './selected-output.ts';
import { leaveSubDag, openSubDag } from './sub-dag-navigation.ts';
import { keepFitted, useFit, usePlaceInView, useReveal } from './viewport.ts';
import { disconnectInputs, removeOutput, removeSelected, startNote } from './gestures.ts';
import { openMenuByKey } from './menu/open-menu.ts';
import {
  announce,
  clearRefusal,
  interact,
  interactionStore,
  showNote,
  stopInteraction,
} from './interaction-store.ts';
import { duplicateSelected, useClipboard } from './interactions/use-clipboard.ts';
import { startPicking, usePickingKeys } from './interactions/use-picking-keys.ts';
import { focusNode } from './focus-node.ts';
import { getCallees } from '../../base/document/callee-store.ts';
import { closeMark, markStore, openNextMark } from '../paths/mark-store.ts';
import { pathsOf } from '../paths/paths.ts';
import { nudge } from './nudge.ts';
import { useTidy } from './layout/tidy.ts';
import { walk, type WalkDirection } from './walk.ts';
import { useNoMiddlePaste } from './interactions/use-no-middle-paste.ts';

type CanvasRef = RefObject<HTMLDivElement | null>;

/** The focused node, which need not be selected, as after Tab. */
function focusedNode(region: HTMLElement | null): NodeId | undefined {
  const { activeElement } = document;
  if (activeElement === null || region?.contains(activeElement) !== true) return undefined;
  return activeElement.closest('.react-flow__node')?.getAttribute('data-id') ?? undefined;
}

function startConnecting(backend: Backend): void {
  const { selectedNode } = selectionStore.getState();
  if (selectedNode === undefined) showNote('Select the function whose result you want to connect.');
  else
    startPicking(
      backend,
      selectedNode,
      selectedOutput() ?? firstOutputOf(getDocument(), selectedNode),
    );
}

/** Runs an action on the selected node, or says that it needs one. */
const onSelected = (action: (node: NodeId) => void) => (): void => {
  const { selectedNode } = selectionStore.getState();
  if (selectedNode === undefined) showNote('Select a node first.');
  else action(selectedNode);
};

/** After the last output comes the node itself, whose output is its result. */
function walkOutputs(node: NodeId): void {
  const outputs = outputsOf(getDocument(), node);
  const next = outputs[outputs.map(outputId).indexOf(outputId(selectedOutput() ?? {})) + 1];
  selectOutput(node, next && outputId(next));
  if (outputs.length === 1) showNote(`${node} has only its result. Press + to add an output.`);
  else announce(`Output ${outputLabel(getDocument(), node, next ?? {})} of ${node}.`);
}

function removeSelection(): void {
  const { selectedNode, nodes, edges } = selectionStore.getState();
  const output = selectedOutput();
  if (selectedNode !== undefined && output !== undefined) removeOutput(selectedNode, output);
  else removeSelected(nodes, edges);
}

function selectAll(): void {
  selectMany(new Set(getDocument().nodes.map(({ id }) => id)), new Set());
}

function stepBack(): void {
  const { interaction, refusal } = interactionStore.getState();
  const { selectedNode, nodes, edges, openFunction } = selectionStore.getState();
  clearRefusal();
  if (interaction.kind !== 'idle') stopInteraction();
  else if (markStore.getState().name !== undefined) closeMark();
  else if (selectedNode !== undefined && selectedOutput() !== undefined) selectNode(selectedNode);
  else if (nodes.size + edges.size > 0 || openFunction !== undefined) clearSelection();
  else if (refusal === undefined) leaveSubDag();
}

function nextMark(backend: Backend): void {
  const { marks } = pathsOf(getDocument(), getCallees(backend));
  const { name, isAsked } = markStore.getState();
  if (marks.length === 0) showNote('Nothing is marked.');
  // A card that has opened by itself gets the focus first.
  else if (name !== undefined && !isAsked) markStore.setState({ isAsked: true });
  else openNextMark(marks);
}

function groupSelected(): void {
  const { nodes } = selectionStore.getState();
  if (nodes.size < 2) showNote('Select at least two nodes first.');
  else interact({ kind: 'grouping', ids: nodes });
}

function renameSelected(): void {
  const { selectedNode } = selectionStore.getState();
  if (selectedNode !== undefined) interact({ kind: 'renaming', node: selectedNode });
}

/** Opens the tab of options and focuses its first field. */
function enterOptions(node: NodeId): void {
  selectNode(node);
  openOptions();
}

/** Opens what is selected: an output's condition, a wait's options, a sub-DAG, or a function's code. */
function enter(): void {
  const node = getDocument().nodes.find(({ id }) => id === selectionStore.getState().selectedNode);
  const output = selectedOutput();
  if (node !== undefined && output !== undefined) editOutput(node.id, output);
  else if (node?.wait !== undefined) enterOptions(node.id);
  else if (node?.dag === undefined) openWorkbench('focus');
  else openSubDag(node);
}

/** Arrow-key navigation: selects and focuses the next node, and pans only if that node is out of view. */
function useWalk(region: CanvasRef) {
  const reveal = useReveal();
  return (direction: WalkDirection) => {
    const { selectedNode } = selectionStore.getState();
    const focused = focusedNode(region.current);
    const start = selectedNode ?? focused ?? getDocument().nodes[0]?.id;
    if (start === undefined) return;
    const isHere = selectedNode !== undefined || focused !== undefined;
    const there = isHere ? walk(getDocument(), start, direction) : start;
    // With no neighbour in that direction, select the focused node.
    const next = there ?? (selectedNode === undefined ? start : undefined);
    if (next === undefined) return;
    selectNode(next);
    requestAnimationFrame(() => focusNode(next));
    reveal(next);
  };
}

/** Returns the focus to the selected node when a list, a field or a popover closes. */
function useFocusReturn(): void {
  useEffect(
    () =>
      interactionStore.subscribe(({ interaction }, before) => {
        const wasOpen = !['idle', 'dragging-link', 'picking-target'].includes(
          before.interaction.kind,
        );
        if (interaction.kind !== 'idle' || !wasOpen) return;
        requestAnimationFrame(() => {
          const { selectedNode } = selectionStore.getState();
          if (document.activeElement !== document.body) return;
          if (selectedNode !== undefined) focusNode(selectedNode);
        });
      }),
    [],
  );
}

export function CanvasKeys({ region }: { readonly region: CanvasRef }) {
  const backend = useBackend();
  const { zoomTo } = useReactFlow();
  const fit = useFit();
  const tidyAll = useTidy();
  const go = useWalk(region);
  const { middle } = usePlaceInView();
  useFocusReturn();
  usePickingKeys(region);
  useClipboard(region);
  useNoMiddlePaste();
  useCommandKeys(
    {
      downstream: () => go('downstream'),
      upstream: () => go('upstream'),
      above: () => go('above'),
      below: () => go('below'),
      'nudge-right': () => nudge(1, 0),
      'nudge-left': () => nudge(-1, 0),
      'nudge-up': () => nudge(0, -1),
      'nudge-down': () => nudge(0, 1),
      'quick-add': () =>
        interact({ kind: 'adding', ...middle(), link: undefined, ...atSelectedOutput() }),
      'add-note': () => startNote(middle().place),
      menu: () => openMenuByKey(region.current, focusedNode(region.current)),
      connect: () => startConnecting(backend),
      rename: renameSelected,
      disconnect: () => disconnectInputs(selectionStore.getState().nodes),
      code: enter,
      'next-output': onSelected(walkOutputs),
      'add-output': onSelected((node) => interact({ kind: 'adding-output', node })),
      'edit-port': onSelected((node) =>
        interact({ kind: 'editing-port', node, parameter: undefined }),
      ),
      options: onSelected(enterOptions),
      mock: onSelected((node) => interact({ kind: 'mocking', node })),
      'next-mark': () => nextMark(backend),
      remove: removeSelection,
      'select-all': selectAll,
      duplicate: () => duplicateSelected(backend),
      group: groupSelected,
      tidy: () => void tidyAll(),
      fit: () => fit(),
      'fit-selection': () => fit(selectionStore.getState().nodes),
      'actual-size': () => {
        keepFitted(false);
        void zoomTo(1);
      },
      escape: stepBack,
    },
    () => region.current,
  );
  return null;
}
