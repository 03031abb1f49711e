/** Keeps an element as high as it has been, so that a node does not jump from run to run. */
import { type RefCallback, useCallback } from 'react';

/** Zooming the canvas changes the size of the text, and the height is then measured anew. */
export function useSteadyHeight(isOn: boolean): RefCallback<HTMLElement> {
  return useCallback(
    (element: HTMLElement) => {
      if (!isOn) return undefined;
      let fontSize = '';
      let frame = 0;
      const hold = () => {
        const now = getComputedStyle(element).fontSize;
        if (now !== fontSize) element.style.minHeight = '';
        fontSize = now;
        element.style.minHeight = getComputedStyle(element).height;
      };
      // A change of size inside the callback would be reported as a loop.
      const observer = new ResizeObserver(() => {
        cancelAnimationFrame(frame);
        frame = requestAnimationFrame(hold);
      });
      // The first line shrinks with the text, while the held element cannot.
      for (const one of [element, element.firstElementChild]) if (one) observer.observe(one);
      return () => {
        observer.disconnect();
        cancelAnimationFrame(frame);
        element.style.minHeight = '';
      };
    },
    [isOn],
  );
}
