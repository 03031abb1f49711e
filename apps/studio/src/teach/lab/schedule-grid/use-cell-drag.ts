/** Drags a cell along its lane. Steps count from 1. */
import { type MouseEvent, type PointerEvent, useRef, useState } from 'react';

const DRAG_PX_MIN = 5;

interface Drag {
  readonly from: number;
  readonly to: number;
  readonly startPx: number;
  readonly offsetPx: number;
}

/** The middle of each step's column. A dragged cell leaves its slot where it is. */
const middlesAround = (cell: Element): number[] =>
  Array.from(cell.closest('section')?.querySelectorAll('button[data-step]') ?? [], (one) => {
    const { left = 0, width = 0 } = one.parentElement?.getBoundingClientRect() ?? {};
    return left + width / 2;
  });

export function useCellDrag(onMove: ((from: number, to: number) => void) | undefined) {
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
      const middles = middlesAround(currentTarget);
      const own = middles[from - 1] ?? 0;
      const x = Math.max(
        middles[0] ?? 0,
        Math.min(middles.at(-1) ?? 0, own + clientX - drag.startPx),
      );
      const distances = middles.map((middle) => Math.abs(middle - x));
      setDrag({ ...drag, to: 1 + distances.indexOf(Math.min(...distances)), offsetPx: x - own });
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
