/**
 * A panel at the side that can be folded away and brought back at the width that it had.
 */
import { useRef, useState } from 'react';
import type { PanelImperativeHandle, PanelSize } from 'react-resizable-panels';

/** A panel is narrower only for a moment, while the window shrinks. At that width it would not open again. */
const SQUEEZED_WIDTH = 180;

interface SidePanelOptions {
  readonly isOpenAtStart: boolean;
  /** CSS pixels. */
  readonly width: number;
  /** Called when the user collapses or expands the panel. */
  readonly onToggle?: ((isOpen: boolean) => void) | undefined;
}

export function useSidePanel({ isOpenAtStart, width, onToggle }: SidePanelOptions) {
  const panelRef = useRef<PanelImperativeHandle>(null);
  const lastWidth = useRef(width);
  const [isOpen, setOpen] = useState(isOpenAtStart);
  const toggle = () => {
    const { current } = panelRef;
    const willOpen = current?.isCollapsed() === true;
    if (willOpen) current?.resize(lastWidth.current);
    else current?.collapse();
    onToggle?.(willOpen);
  };
  const widen = (wide: number) => {
    const { current } = panelRef;
    const isWide = (current?.getSize().inPixels ?? 0) >= wide - 1;
    current?.resize(isWide ? width : wide);
  };
  const fold = () => panelRef.current?.collapse();
  const unfold = () => {
    if (panelRef.current?.isCollapsed() === true) panelRef.current.resize(lastWidth.current);
  };
  const panel = {
    panelRef,
    collapsible: true,
    collapsedSize: 0,
    defaultSize: isOpenAtStart ? width : 0,
    groupResizeBehavior: 'preserve-pixel-size',
    onResize: ({ inPixels }: PanelSize) => {
      setOpen(inPixels > 0);
      if (inPixels >= SQUEEZED_WIDTH) lastWidth.current = inPixels;
    },
  } as const;
  return { isOpen, toggle, widen, fold, unfold, panel };
}
