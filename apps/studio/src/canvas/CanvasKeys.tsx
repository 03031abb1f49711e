/**
 * The keyboard on the canvas: walking, adding, connecting, moving, deleting. Everything the pointer can do.
 */
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect } from 'react';
import type { NodeId } from '@stormglass/core';
import { type Backend, useBackend } from '../backend/backend.ts';
import { useCommandKeys } from '../ui/commands.ts';
import { getDocument } from '../document/document-store.ts';
import {
  clearSelection,
  selectionStore,
  selectMany,
  selectNode,
} from '../document/selection-store.ts';
import { openTab } from '../document/inspector-tab-store.ts';
import { functionStoreOf } from '../document/function-store.ts';
import { keepFitted, useFit, usePlaceInView, useReveal } from './viewport.ts';
import { disconnectInputs, removeSelected } from './gestures.ts';
import {
  announce,
  clearRefusal,
  interact,
  interactionStore,
  showNote,
  stopInteraction,
} from './interaction-store.ts';
import { targetsOf } from './interactions/link-targets.ts';
import { duplicateSelected, useClipboard } from './interactions/use-clipboard.ts';
import { usePickingKeys } from './interactions/use-picking-keys.ts';
import { nudge } from './nudge.ts';
import { useTidy } from './layout/tidy.ts';
import { walk, type WalkDirection } from './walk.ts';
import { useNoMiddlePaste } from './interactions/use-no-middle-paste.ts';

type CanvasRef = RefObject<HTMLDivElement | null>;

function focusNode(region: HTMLElement | null, node: NodeId): void {
  const element = region?.querySelector(`.react-flow__node[data-id="${CSS.escape(node)}"]`);
  if (element instanceof HTMLElement) element.focus({ preventScroll: true });
}

/** The focused node, which need not be selected, as after Tab. */
function focusedNode(region: HTMLElement | null): NodeId | undefined {
  const { activeElement } = document;
  if (activeElement === null || region?.contains(activeElement) !== true) return undefined;
  return activeElement.closest('.react-flow__node')?.getAttribute('data-id') ?? undefined;
}

function startConnecting(backend: Backend): void {
  const { selectedNode } = selectionStore.getState();
  const { functions } = functionStoreOf(backend).getState();
  if (selectedNode === undefined || functions === undefined) {
    showNote('Select the function whose result you want to connect.');
    return;
  }
  const targets = targetsOf(getDocument(), functions, selectedNode);
  if (targets.length === 0) {
    showNote(`Nothing here can take the result of ${selectedNode}.`);
    return;
  }
  interact({ kind: 'picking-target', from: selectedNode, targets, active: 0 });
  const places = targets.length === 1 ? '1 place fits' : `${targets.length} places fit`;
  announce(`Connecting from ${selectedNode}, result. ${places}.`);
}

function selectAll(): void {
  selectMany(new Set(getDocument().nodes.map(({ id }) => id)), new Set());
}

function stepBack(): void {
  clearRefusal();
  if (interactionStore.getState().interaction.kind === 'idle') clearSelection();
  else stopInteraction();
}

function renameSelected(): void {
  const { selectedNode } = selectionStore.getState();
  if (selectedNode !== undefined) interact({ kind: 'renaming', node: selectedNode });
}

/** Opens the code tab and focuses its editor. */
function enterCode(): void {
  openTab('code');
  requestAnimationFrame(() => {
    const code = document.querySelector('[data-testid="code-editor"] .cm-content');
    if (code instanceof HTMLElement) code.focus();
  });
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
    requestAnimationFrame(() => focusNode(region.current, next));
    reveal(next);
  };
}

/** Returns the focus to the selected node when the quick-add list or the rename field closes. */
function useFocusReturn(region: CanvasRef): void {
  useEffect(
    () =>
      interactionStore.subscribe(({ interaction }, before) => {
        const wasOpen =
          before.interaction.kind === 'adding' || before.interaction.kind === 'renaming';
        if (interaction.kind !== 'idle' || !wasOpen) return;
        requestAnimationFrame(() => {
          const { selectedNode } = selectionStore.getState();
          if (document.activeElement !== document.body) return;
          if (selectedNode !== undefined) focusNode(region.current, selectedNode);
        });
      }),
    [region],
  );
}

export function CanvasKeys({ region }: { readonly region: CanvasRef }) {
  const backend = useBackend();
  const { zoomTo } = useReactFlow();
  const fit = useFit();
  const tidyAll = useTidy();
  const go = useWalk(region);
  const { middle } = usePlaceInView();
  useFocusReturn(region);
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
      'quick-add': () => interact({ kind: 'adding', ...middle(), link: undefined }),
      connect: () => startConnecting(backend),
      rename: renameSelected,
      disconnect: () => disconnectInputs(selectionStore.getState().nodes),
      code: enterCode,
      remove: () =>
        removeSelected(selectionStore.getState().nodes, selectionStore.getState().edges),
      'select-all': selectAll,
      duplicate: () => duplicateSelected(backend),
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
