/**
 * Whether the library is open: yes for an empty DAG or a wide window, unless the panel or the workbench
 * leaves the canvas too little room. The user's own choice overrides this. It is remembered, like the width.
 */
import { useState } from 'react';
import { useFromSketch } from '../../author/drawing/use-drawing.ts';
import { getDocument } from '../../base/document/document-store.ts';
import { NODE_WIDTH } from '../../base/graph/node-geometry.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';
import { PHONE_WIDTH, useWindowWidth } from './use-window-width.ts';

const STORAGE_KEY = 'stormglass.library';
const WIDTH_KEY = 'stormglass.library-width';

/** From this window width the library starts open. All widths are in CSS pixels. */
const ROOMY_WIDTH = 1_200;
const BESIDE_WORKBENCH_MIN = 1_000;
const OWN_WIDTH = { min: 184, usual: 208, max: 400 };
/** The margins of the canvas and the panel. */
const MARGINS = 32;
const CANVAS_WIDTH_MIN = 440;
/** Functions stand side by side, and below this zoom they are hard to read. */
const ZOOM_MIN = 0.75;

const withinLimits = (pixels: number): number =>
  Math.round(Math.max(OWN_WIDTH.min, Math.min(OWN_WIDTH.max, pixels)));

/** @param panelWidth 0 while the panel is closed */
export function useLibrary(panelWidth: number, hasWorkbench: boolean) {
  const width = useWindowWidth();
  const [isWanted, setWanted] = useState(() => {
    const chosen = browserStorage.getItem(STORAGE_KEY);
    return chosen === null
      ? width >= ROOMY_WIDTH || getDocument().nodes.length === 0
      : chosen === 'open';
  });
  const [ownWidth, setOwnWidth] = useState(() =>
    withinLimits(Number(browserStorage.getItem(WIDTH_KEY)) || OWN_WIDTH.usual),
  );
  const { drawn, hasCards } = useFromSketch(({ document, drawing }) => {
    const lefts = [...document.places.values()].map(({ x }) => x);
    return {
      drawn: drawing.hasBlocks ? 0 : Math.max(...lefts) - Math.min(...lefts) + NODE_WIDTH,
      hasCards: lefts.length > 0,
    };
  });
  const needed = Math.max(CANVAS_WIDTH_MIN, drawn * ZOOM_MIN);
  const roomBesidePanel = panelWidth > 0 ? width - MARGINS - panelWidth - needed : Infinity;
  const isShort =
    ownWidth > roomBesidePanel ||
    (hasWorkbench && width < BESIDE_WORKBENCH_MIN) ||
    (width < PHONE_WIDTH && hasCards);
  // Whoever opens it in spite of that keeps it, except where it covers the canvas.
  const [isInsisted, setInsisted] = useState(false);
  const [wasCovering, setCovering] = useState(false);
  const isCovering = width < PHONE_WIDTH && panelWidth > 0;
  if (isCovering !== wasCovering) {
    setCovering(isCovering);
    setInsisted(false);
  }
  const isOpen = isWanted && (!isShort || isInsisted);
  function toggle() {
    setWanted(!isOpen);
    setInsisted(!isOpen && isShort);
    browserStorage.setItem(STORAGE_KEY, isOpen ? 'folded' : 'open');
  }
  function resize(pixels = OWN_WIDTH.usual) {
    const next = withinLimits(pixels);
    setOwnWidth(next);
    // It must not fold under the pointer that drags it.
    if (next > roomBesidePanel) setInsisted(true);
    browserStorage.setItem(WIDTH_KEY, String(next));
  }
  return { isOpen, toggle, width: ownWidth, resize };
}
