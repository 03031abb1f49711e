/** While the address shows a DAG's triggers, the inspector is open and wide, and the library gives way. */
import { useEffect, useEffectEvent } from 'react';
import { useRoute } from 'wouter';
import { clearSelection } from '../document/selection-store.ts';
import type { useSidePanel } from './use-side-panel.ts';

type SidePanel = ReturnType<typeof useSidePanel>;

const WIDTH_MAX = 610;
const WINDOW_SHARE = 0.5;
/** In a narrower window the canvas would be too small to use beside the triggers. */
const SIDE_BY_SIDE_MIN = 800;

export const useIsTriggersShown = (): boolean => useRoute('/d/:dag/triggers')[0];

export function useRoomForTriggers(library: SidePanel, inspector: SidePanel): void {
  const isShown = useIsTriggersShown();
  const makeRoom = useEffectEvent(() => {
    const panels = [inspector, library].map(({ panel }) => panel.panelRef.current);
    const widths = panels.map((panel) => panel?.getSize().inPixels ?? 0);
    const { innerWidth } = window;
    clearSelection();
    library.fold();
    panels[0]?.resize(
      innerWidth < SIDE_BY_SIDE_MIN ? innerWidth : Math.min(WIDTH_MAX, innerWidth * WINDOW_SHARE),
    );
    return () => {
      // The references are empty if the whole editor has gone.
      for (const [at, { panel }] of [inspector, library].entries())
        panel.panelRef.current?.resize(widths[at] ?? 0);
    };
  });
  useEffect(() => (isShown ? makeRoom() : undefined), [isShown]);
}
