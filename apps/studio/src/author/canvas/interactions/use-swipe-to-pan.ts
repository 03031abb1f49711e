/**
 * Pans with two fingers on a trackpad. A pinch and a mouse's wheel pass through to React Flow, which zooms.
 */
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect } from 'react';
import { keepFitted } from '../viewport.ts';
import { swipeDetector } from './swipe.ts';

export function useSwipeToPan(region: RefObject<HTMLElement | null>): void {
  const { getViewport, setViewport } = useReactFlow();
  useEffect(() => {
    const { current } = region;
    const isSwipe = swipeDetector();
    const pan = (event: WheelEvent) => {
      const { target } = event;
      const isOnPane = target instanceof Element && target.matches('.react-flow__renderer *');
      if (!isOnPane || target.closest('.nowheel') !== null || !isSwipe(event)) return;
      event.preventDefault();
      event.stopPropagation();
      keepFitted(false);
      const { x, y, zoom } = getViewport();
      void setViewport({ x: x - event.deltaX, y: y - event.deltaY, zoom });
    };
    current?.addEventListener('wheel', pan, { capture: true, passive: false });
    return () => current?.removeEventListener('wheel', pan, { capture: true });
  }, [region, getViewport, setViewport]);
}
