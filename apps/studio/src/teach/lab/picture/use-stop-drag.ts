/** Drags a stop along its track. Steps count from 1. */
import { type ComponentProps, useRef, useState } from 'react';

const DRAG_PX_MIN = 5;

/** The step whose stop is nearest to a point. The dragged stop counts with the place that it has left. */
function stepAt(dragged: HTMLElement, x: number): number {
  const left =
    (dragged.parentElement?.getBoundingClientRect().left ?? 0) -
    (dragged.parentElement?.scrollLeft ?? 0);
  const distance = (stop: HTMLElement) =>
    Math.abs(left + stop.offsetLeft + stop.offsetWidth / 2 - x);
  const stops = [...(dragged.parentElement?.querySelectorAll<HTMLElement>('[data-step]') ?? [])];
  return Number(stops.toSorted((a, b) => distance(a) - distance(b))[0]?.dataset['step']);
}

export function useStopDrag(onMove: (from: number, to: number) => void) {
  const [drag, setDrag] = useState<{
    readonly index: number;
    readonly startPx: number;
    readonly offsetPx: number;
  }>();
  const hasDropped = useRef(false);
  const isMoving = Math.abs(drag?.offsetPx ?? 0) >= DRAG_PX_MIN;
  return (index: number): ComponentProps<'button'> => ({
    style:
      isMoving && drag?.index === index
        ? { translate: `${drag.offsetPx}px`, zIndex: 1, cursor: 'grabbing' }
        : {},
    onPointerDown: ({ button, currentTarget, pointerId, pointerType, clientX }) => {
      hasDropped.current = false;
      // A finger scrolls the tracks.
      if (button !== 0 || pointerType === 'touch') return;
      currentTarget.setPointerCapture(pointerId);
      setDrag({ index, startPx: clientX, offsetPx: 0 });
    },
    onPointerMove: ({ clientX }) => drag && setDrag({ ...drag, offsetPx: clientX - drag.startPx }),
    onPointerUp: ({ currentTarget, clientX }) => {
      const isDragged = drag !== undefined && Math.abs(clientX - drag.startPx) >= DRAG_PX_MIN;
      const to = isDragged ? stepAt(currentTarget, clientX) : index + 1;
      hasDropped.current = to !== index + 1;
      if (hasDropped.current) onMove(index + 1, to);
    },
    // A drop ends in a click, which would select the step that now has the stop's old number.
    onClickCapture: (event) => hasDropped.current && event.stopPropagation(),
    onLostPointerCapture: () => setDrag(undefined),
  });
}
