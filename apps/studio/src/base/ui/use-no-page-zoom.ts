/** Prevents a pinch over the region from zooming the whole page. */
import { type RefObject, useEffect } from 'react';

/** Browsers report a pinch on a touchpad as Ctrl + wheel. */
function preventPinch(event: WheelEvent): void {
  if (event.ctrlKey) event.preventDefault();
}

export function useNoPageZoom(region: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const { current } = region;
    // React's own wheel listeners are passive, and cannot prevent anything.
    current?.addEventListener('wheel', preventPinch, { passive: false });
    return () => current?.removeEventListener('wheel', preventPinch);
  }, [region]);
}
