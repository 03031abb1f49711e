import { useSyncExternalStore } from 'react';

/** In a narrower window the panel stands below the canvas, as the style sheets have it. */
export const PHONE_WIDTH = 700;

function onResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}

/** In CSS pixels. */
export const useWindowWidth = (): number => useSyncExternalStore(onResize, () => window.innerWidth);
