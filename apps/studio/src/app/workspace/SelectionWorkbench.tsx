/** The workbench of the selected node, or of a function opened from the library. Loaded when it opens. */
import type { DagName } from '@stormglass/core';
import { type KeyboardEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useStripView } from '../../author/canvas/use-strip-view.ts';
import { Workbench } from '../../author/workbench/Workbench.tsx';
import { useRun } from '../../base/backend/run-store.ts';
import { useDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { levelOf } from '../../base/document/document.ts';
import { clearSelection, selectionStore } from '../../base/document/selection-store.ts';
import { closeWorkbench } from '../../base/document/workbench-store.ts';
import styles from './Workspace.module.css';

function close(): void {
  const { selectedNode, openFunction } = selectionStore.getState();
  if (selectedNode === undefined) clearSelection();
  else closeWorkbench();
  const opener =
    selectedNode === undefined
      ? `[data-testid="library-item-${CSS.escape(openFunction ?? '')}"]`
      : `.react-flow__node[data-id="${CSS.escape(selectedNode)}"]`;
  document.querySelector<HTMLElement>(opener)?.focus({ preventScroll: true });
}

export function SelectionWorkbench({ dag }: { readonly dag: DagName }) {
  const { selectedNode, openFunction } = useStore(selectionStore);
  const { nodes, edges, consistency } = useDocument();
  const level = levelOf({ consistency });
  const isPublished = useOpenDocument((open) => open.saved !== undefined);
  const chosen = useRun((run) => run.chosen);
  // While the canvas follows traffic, the inputs stay those of the run that it showed at first.
  const [first] = useState(useRun((run) => run.invocation));
  useStripView(selectedNode);

  // In the code the first Esc releases the Tab key, and the second closes.
  const wasEscape = useRef(false);
  function onKeyDown({ key, target, currentTarget, defaultPrevented }: KeyboardEvent) {
    const isSecond = wasEscape.current;
    wasEscape.current = key === 'Escape' && !defaultPrevented;
    // Events of dialogs and menus arrive here too, from outside the element.
    if (!wasEscape.current || !(target instanceof Element) || !currentTarget.contains(target))
      return;
    if (isSecond || target.closest('[data-testid="code-editor"] .cm-content') === null) close();
  }

  const node = nodes.find(({ id }) => id === selectedNode);
  const name = node?.function ?? openFunction;
  if (name === undefined) return null;
  return (
    <div className={styles['side']} role="presentation" data-region onKeyDown={onKeyDown}>
      <Workbench
        key={node?.id}
        name={name}
        place={node && { dag, isPublished, node, edges, level }}
        invocation={node && (chosen ?? first)}
        onClose={close}
      />
    </div>
  );
}
