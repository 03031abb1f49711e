/** Measures the room that a vector has, so that it can wrap between workers or give way to a button. */
import { useLayoutEffect, useRef, useState } from 'react';

interface Room {
  readonly widthPx: number;
  /** The counts' font size. */
  readonly emPx: number;
}

/**
 * The width of the nearest element with `data-vector-room`; `undefined` until it is measured. The ref is for
 * an element inside it that has the counts' font size.
 */
export function useRoom() {
  const ref = useRef<HTMLSpanElement>(null);
  const [room, setRoom] = useState<Room>();
  useLayoutEffect(() => {
    const element = ref.current;
    const frame = element?.closest('[data-vector-room]');
    if (!element || !frame) return undefined;
    const measure = () => {
      const { paddingLeft, paddingRight } = getComputedStyle(frame);
      const widthPx =
        frame.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
      const emPx = Number.parseFloat(getComputedStyle(element).fontSize);
      if (frame.getClientRects().length === 0) return;
      setRoom((last) =>
        last?.widthPx === widthPx && last.emPx === emPx ? last : { widthPx, emPx },
      );
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(frame);
    return () => observer.disconnect();
  }, []);
  return [room, ref] as const;
}
