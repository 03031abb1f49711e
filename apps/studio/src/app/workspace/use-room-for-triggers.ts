/** While the address shows a DAG's triggers, the inspector is open and wide, and the library gives way. */
import { listTriggers } from '@stormglass/client';
import type { DagName } from '@stormglass/core';
import { useEffect, useEffectEvent } from 'react';
import { useRoute } from 'wouter';
import { clearSelection } from '../../base/document/selection-store.ts';
import type { useSidePanel } from './use-side-panel.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useDocument } from '../../base/document/document-store.ts';

type SidePanel = ReturnType<typeof useSidePanel>;

const WIDTH_MAX = 610;
const WINDOW_SHARE = 0.5;

export const useIsTriggersShown = (): boolean => useRoute('/d/:dag/triggers')[0];

/** Without any, the code that draws them need not load. */
export function useHasTriggers(dag: DagName): boolean {
  const backend = useBackend();
  const { value: published = [] } = useRequest(['triggers'], () => listTriggers(backend));
  const { triggers: changes = [] } = useDocument();
  return changes.length > 0 || published.some((trigger) => trigger.dag === dag);
}

export function useRoomForTriggers(library: SidePanel, inspector: SidePanel): void {
  const isShown = useIsTriggersShown();
  const makeRoom = useEffectEvent(() => {
    const panels = [inspector, library].map(({ panel }) => panel.panelRef.current);
    const widths = panels.map((panel) => panel?.getSize().inPixels ?? 0);
    clearSelection();
    library.fold();
    panels[0]?.resize(Math.min(WIDTH_MAX, window.innerWidth * WINDOW_SHARE));
    return () => {
      // The references are empty if the whole editor has gone.
      for (const [at, { panel }] of [inspector, library].entries())
        panel.panelRef.current?.resize(widths[at] ?? 0);
    };
  });
  useEffect(() => (isShown ? makeRoom() : undefined), [isShown]);
}
