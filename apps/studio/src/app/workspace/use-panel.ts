/** The card whose panel is open, and the panel's width. */
import { type MouseEvent, useEffect, useState } from 'react';
import { useFromSketch } from '../../author/drawing/use-drawing.ts';
import { START } from '../../base/blocks/drawing.ts';
import { panelStore } from '../../base/document/panel-store.ts';
import { selectionStore, useSelectedNode } from '../../base/document/selection-store.ts';
import { closeWorkbench } from '../../base/document/workbench-store.ts';
import { useWindowWidth } from './use-window-width.ts';

/** All widths are in CSS pixels. */
const NARROW = 398;
const WIDTH_MIN = 320;
/** Beside the form, there is the column of fields. */
const wideIn = (room: number): number => Math.min(640, Math.max(520, Math.round(room * 0.445)));
/** The panel always leaves this much of the window. */
const REST_MIN = 300;

export function usePanel(hasWorkbench: boolean) {
  const selected = useSelectedNode() ?? '';
  const id = useFromSketch(({ drawing: { cardById, ownerOf } }) =>
    selected === START || cardById.has(selected) ? selected : ownerOf.get(selected),
  );
  const [isHidden, setHidden] = useState(false);
  useEffect(() => {
    const stops = [
      selectionStore.subscribe(({ selectedNode }) => selectedNode ?? setHidden(false)),
      panelStore.subscribe(({ asked }) => asked !== undefined && setHidden(false)),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
  // A panel that opens, closes or widens under a pressed pointer would move what that is dragging.
  const [held, setHeld] = useState<{ readonly card: string | undefined }>();
  const wanted = isHidden || hasWorkbench ? undefined : id;
  const card = held === undefined ? wanted : held.card;
  function holdStill() {
    const lifted = new AbortController();
    setHeld({ card });
    const release = () => {
      lifted.abort();
      // The click must still find what was pressed.
      setTimeout(() => setHeld(undefined));
    };
    for (const type of ['pointerup', 'pointercancel', 'contextmenu', 'dragend', 'blur'])
      window.addEventListener(type, release, { signal: lifted.signal, capture: type !== 'blur' });
  }

  const room = useWindowWidth();
  const size = useFromSketch((sketch) =>
    sketch.drawing.hasBlocks || sketch.card(card)?.kind === 'wait' ? 'wide' : 'narrow',
  );
  const usual = size === 'wide' ? wideIn(room) : NARROW;
  const [chosen, setChosen] = useState<Partial<Record<typeof size, number | undefined>>>({});
  const width = Math.max(WIDTH_MIN, Math.min(chosen[size] ?? usual, room - REST_MIN));
  const resize = (pixels: number | undefined) => setChosen({ ...chosen, [size]: pixels });
  return {
    card,
    hasCard: id !== undefined,
    width,
    resize,
    holdStill,
    widen: () => resize(width > usual ? undefined : Math.max(usual + 160, wideIn(room))),
    toggle() {
      setHidden(card !== undefined);
      closeWorkbench();
    },
  };
}

const DOUBLE_CLICK_MS = 500;

/**
 * A click on a node opens the panel, which moves the node from under the pointer. A small cover takes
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
