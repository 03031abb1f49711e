/** Drags a cell along its lane. Steps count from 1. */
import { type MouseEvent, type PointerEvent, useRef, useState } from 'react';

const DRAG_PX_MIN = 5;

interface Drag {
  readonly from: number;
  readonly to: number;
  readonly startPx: number;
  readonly offsetPx: number;
}

export function useCellDrag(
  count: number,
  onMove: ((from: number, to: number) => void) | undefined,
) {
  const [drag, setDrag] = useState<Drag>();
  const hasDropped = useRef(false);
  const cancel = () => setDrag(undefined);
  const handlersOf = (from: number) => ({
    onPointerDown: ({ button, currentTarget, pointerId, clientX }: PointerEvent) => {
      if (button !== 0 || onMove === undefined) return;
      currentTarget.setPointerCapture(pointerId);
      setDrag({ from, to: from, startPx: clientX, offsetPx: 0 });
    },
    onPointerMove: ({ currentTarget, clientX }: PointerEvent) => {
      if (drag === undefined) return;
      const columnPx = currentTarget.parentElement?.getBoundingClientRect().width ?? 1;
      const columns = Math.max(
        1 - from,
        Math.min(count - from, (clientX - drag.startPx) / columnPx),
      );
      setDrag({ ...drag, to: from + Math.round(columns), offsetPx: columns * columnPx });
    },
    onPointerUp: () => {
      const to = drag?.to ?? from;
      hasDropped.current = to !== from;
      if (to !== from) onMove?.(from, to);
    },
    // A drop ends in a click, which would select the step that now has the cell's old number.
    onClickCapture: (event: MouseEvent) => {
      if (hasDropped.current && event.detail > 0) event.stopPropagation();
    },
    onLostPointerCapture: cancel,
  });
  return {
    drag: Math.abs(drag?.offsetPx ?? 0) < DRAG_PX_MIN ? undefined : drag,
    handlersOf,
    cancel,
  };
}
