/** The size of an element in CSS pixels; zero until it has been measured. */
import { type RefCallback, useCallback, useState } from 'react';

export interface Box {
  readonly width: number;
  readonly height: number;
}

export function useBox(): readonly [Box, RefCallback<HTMLElement>] {
  const [box, setBox] = useState({ width: 0, height: 0 });
  const ref = useCallback((element: HTMLElement) => {
    const measure = () => setBox({ width: element.clientWidth, height: element.clientHeight });
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return [box, ref];
}
