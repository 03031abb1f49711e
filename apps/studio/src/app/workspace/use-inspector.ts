/** The inspector is open while it has something to show: a selected node that has run, or the triggers. */
import { type MouseEvent, useEffect, useEffectEvent } from 'react';
import { useStore } from 'zustand';
import { isViewFitted, useReveal } from '../../author/canvas/viewport.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import type { useSidePanel } from './use-side-panel.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { keepInspector, useIsInspectorAsked } from '../../base/document/inspector-tab-store.ts';
import { runOfNode } from '../../base/document/use-node-run.ts';
import { openWaitsOf } from '../../base/run/waits/open-waits.ts';

/** A node that the shown run has not reached has nothing to tell, unless the user asks. */
export function useIsInspectorWanted(): boolean {
  const { selectedNode, output } = useStore(selectionStore);
  const hasRun = useRun((run) => {
    if (selectedNode === undefined) return false;
    const { startedAt, skipped, result, error, timedOut } = runOfNode(run, selectedNode) ?? {};
    // A wait calls nothing, and so has no start.
    const isOpenWait = openWaitsOf(run, selectedNode).length > 0;
    return isOpenWait || (startedAt ?? skipped ?? result ?? error ?? timedOut) !== undefined;
  });
  // Once open it stays, or each new run would close it for a moment.
  useEffect(() => {
    if (hasRun) keepInspector();
  }, [hasRun, selectedNode]);
  return useIsInspectorAsked() || hasRun || output !== undefined;
}

/** @param layout changes whenever the panels return to their first widths */
export function useInspector(
  inspector: ReturnType<typeof useSidePanel>,
  isWanted: boolean,
  layout: unknown,
): void {
  const reveal = useReveal();
  const follow = useEffectEvent(() => (isWanted ? inspector.unfold() : inspector.fold()));
  useEffect(() => follow(), [isWanted, layout]);
  // A fitted view makes room by itself. In any other, the panel may have covered the node.
  useEffect(() => {
    const { selectedNode } = selectionStore.getState();
    const isDragged = document.querySelector('.react-flow__node.dragging') !== null;
    if (inspector.isOpen && selectedNode !== undefined && !isViewFitted() && !isDragged)
      reveal(selectedNode);
  }, [inspector.isOpen, reveal]);
}

const DOUBLE_CLICK_MS = 500;

/**
 * A click on a node opens the inspector, which moves the node from under the pointer. A small cover takes
 * the second click of a double click, and passes it on to where the first one went.
 */
export function awaitDoubleClick({ target, detail, clientX, clientY }: MouseEvent): void {
  if (detail !== 1 || !(target instanceof Element) || !target.closest('.react-flow__node')) return;
  const cover = document.createElement('div');
  cover.style.cssText = `position:fixed;z-index:99;left:${clientX - 4}px;top:${clientY - 4}px;padding:4px`;
  cover.addEventListener('mousedown', (event) => event.preventDefault());
  cover.addEventListener('dblclick', (event) => {
    cover.remove();
    target.dispatchEvent(new globalThis.MouseEvent('dblclick', event));
  });
  document.body.append(cover);
  setTimeout(() => cover.remove(), DOUBLE_CLICK_MS);
}
