/**
 * The keyboard on the canvas: walking, adding, connecting, moving, deleting. Everything the pointer can do.
 */
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect } from 'react';
import type { NodeId } from '@stormglass/core';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { START } from '../../base/blocks/drawing.ts';
import { documentStore } from '../../base/document/document-store.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { startNote } from './notes/note-gestures.ts';
import { clearPlace } from './placement.ts';
import { outerCards } from './scene.ts';
import { getScene } from './scene-store.ts';
import {
  clearSelection,
  selectionStore,
  selectMany,
  selectNode,
  selectOutput,
} from '../../base/document/selection-store.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { leaveSubDag } from './sub-dag-navigation.ts';
import { canvasElement, keepFitted, middleAnchor, useFit, useReveal } from './viewport.ts';
import {
  acceptOutcome,
  askForTries,
  disconnectInputs,
  groupSelected,
  removeOutcome,
  removeSelected,
  selectedOutcome,
} from './gestures.ts';
import { openCard } from './open-card.ts';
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
import { closeMark, markStore } from '../paths/mark-store.ts';
import { findProblems, isOpenWarning } from '../problems/find-problems.ts';
import { showNextWarning } from '../problems/show-problem.ts';
import type { ProblemContext } from '../problems/context.ts';
import { useProblemContext } from '../problems/use-problem-context.ts';
import { nudge } from './nudge.ts';
import { useTidy } from './layout/tidy.ts';
import { walk, type WalkDirection } from './walk.ts';
import { useNoMiddlePaste } from './interactions/use-no-middle-paste.ts';
import { getFaults, leadTo } from '../drawing/use-faults.ts';

type CanvasRef = RefObject<HTMLDivElement | null>;

/** The focused node, which need not be selected, as after Tab. */
function focusedNode(region: HTMLElement | null): NodeId | undefined {
  const { activeElement } = document;
  if (activeElement === null || region?.contains(activeElement) !== true) return undefined;
  return activeElement.closest('.react-flow__node')?.getAttribute('data-id') ?? undefined;
}

function startConnecting(backend: Backend, node: NodeId): void {
  const outcome = selectedOutcome(backend) ?? getSketch(backend).card(node)?.outcomes[0];
  startPicking(backend, node, outcome?.output ?? {});
}

/** Runs an action on the selected node, or says that it needs one. */
const onSelected = (action: (node: NodeId) => void) => (): void => {
  const { selectedNode } = selectionStore.getState();
  if (selectedNode === undefined) showNote('Select a node first.');
  else action(selectedNode);
};

const openFails = onSelected((node) => openPanel(node, 'fails'));

/** After the last outcome comes the card itself. */
function walkOutcomes(backend: Backend, node: NodeId): void {
  const outcomes =
    getSketch(backend)
      .card(node)
      ?.outcomes.filter(({ label }) => label !== '') ?? [];
  const next = outcomes[outcomes.findIndex(({ id }) => id === selectedOutcome(backend)?.id) + 1];
  selectOutput(node, next?.id);
  if (outcomes.length === 0) showNote(`${node} has no outcomes. Press + to add one.`);
  else if (next === undefined) announce(`${node}.`);
  else
    announce(
      `Outcome ${next.label} of ${node}.${next.isOpen ? ' It has no line. Press Enter if that is intended.' : ''}`,
    );
}

function removeSelection(backend: Backend): void {
  const { selectedNode, nodes, edges } = selectionStore.getState();
  const outcome = selectedOutcome(backend);
  if (selectedNode !== undefined && outcome !== undefined)
    removeOutcome(backend, selectedNode, outcome);
  else void removeSelected(backend, nodes, edges);
}

function selectAll(): void {
  selectMany(new Set(outerCards(getScene()).flatMap(({ card }) => card?.id ?? [])), new Set());
}

function stepBack(backend: Backend): void {
  const { interaction, refusal } = interactionStore.getState();
  const { selectedNode, nodes, edges, openFunction } = selectionStore.getState();
  clearRefusal();
  if (interaction.kind !== 'idle') stopInteraction();
  else if (markStore.getState().name !== undefined) closeMark();
  else if (selectedNode !== undefined && selectedOutcome(backend) !== undefined)
    selectNode(selectedNode);
  else if (nodes.size + edges.size > 0 || openFunction !== undefined) clearSelection();
  else if (refusal === undefined) leaveSubDag();
}

function nextMark(backend: Backend, context: ProblemContext): void {
  const published = documentStore.getState().saved?.document;
  const marks = findProblems(getSketch(backend), published, context).filter(isOpenWarning);
  const { name, isAsked } = markStore.getState();
  // What is amber or grey comes first, since it stops a run.
  const [fault] = getFaults(backend);
  if (fault !== undefined) leadTo(fault);
  else if (marks.length === 0) showNote('Nothing is marked.');
  // A card that has opened by itself gets the focus first.
  else if (name !== undefined && !isAsked) markStore.setState({ isAsked: true });
  else showNextWarning(marks);
}

function renameSelected(): void {
  const { selectedNode } = selectionStore.getState();
  if (selectedNode !== undefined && selectedNode !== START)
    interact({ kind: 'renaming', node: selectedNode });
}

/** Opens what is selected: an outcome, a sub-DAG, a function's code, or else the card's panel. */
function enter(backend: Backend, focused: NodeId | undefined): void {
  const { selectedNode = focused } = selectionStore.getState();
  const [card, outcome] = [getSketch(backend).card(selectedNode), selectedOutcome(backend)];
  if (card !== undefined && outcome?.isOpen === true) acceptOutcome(card.id, outcome);
  else if (card !== undefined && outcome !== undefined) openPanel(card.id, `outcome:${outcome.id}`);
  else if (selectedNode === undefined) openWorkbench('focus');
  else openCard(backend, selectedNode);
}

/** Arrow-key navigation: selects and focuses the next node, and pans only if that node is out of view. */
function useWalk(region: CanvasRef) {
  const reveal = useReveal();
  return (direction: WalkDirection) => {
    const { selectedNode } = selectionStore.getState();
    const focused = focusedNode(region.current);
    const start = selectedNode ?? focused ?? getScene().cards[1]?.id ?? START;
    const isHere = selectedNode !== undefined || focused !== undefined;
    const there = isHere ? walk(getScene(), start, direction) : start;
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
  const [backend, context] = [useBackend(), useProblemContext()];
  const { zoomTo, screenToFlowPosition } = useReactFlow();
  const fit = useFit();
  const tidyAll = useTidy();
  const go = useWalk(region);
  function middle() {
    const { x = 0, y = 0 } = canvasElement()?.getBoundingClientRect() ?? {};
    const anchor = middleAnchor();
    return clearPlace(getScene(), screenToFlowPosition({ x: x + anchor.x, y: y + anchor.y }));
  }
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
      'nudge-right': () => nudge(backend, 1, 0),
      'nudge-left': () => nudge(backend, -1, 0),
      'nudge-up': () => nudge(backend, 0, -1),
      'nudge-down': () => nudge(backend, 0, 1),
      'quick-add': () => interact({ kind: 'adding', anchor: middleAnchor(), to: {} }),
      'add-note': () => startNote(middle()),
      menu: () => openMenuByKey(region.current, focusedNode(region.current)),
      connect: onSelected((node) => startConnecting(backend, node)),
      rename: renameSelected,
      disconnect: () => disconnectInputs(backend, selectionStore.getState().nodes),
      code: () => enter(backend, focusedNode(region.current)),
      'next-output': onSelected((node) => walkOutcomes(backend, node)),
      'add-output': onSelected((node) => openPanel(node, 'new-outcome')),
      'edit-port': onSelected((node) => openPanel(node, 'ports')),
      options: () =>
        selectionStore.getState().nodes.size > 1 ? askForTries(backend) : openFails(),
      mock: onSelected((node) => openPanel(node, 'mock')),
      'next-mark': () => nextMark(backend, context),
      remove: () => removeSelection(backend),
      'select-all': selectAll,
      duplicate: () => duplicateSelected(backend),
      group: () => groupSelected(backend),
      tidy: () => void tidyAll(),
      fit: () => fit(),
      'fit-selection': () => fit(selectionStore.getState().nodes),
      'actual-size': () => {
        keepFitted(false);
        void zoomTo(1);
      },
      escape: () => stepBack(backend),
    },
    () => region.current,
  );
  return null;
}
