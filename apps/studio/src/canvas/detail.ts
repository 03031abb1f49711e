/**
 * The level of detail at which nodes are drawn.
 */
export type Detail = 'near' | 'far' | 'farthest';

/** Below this zoom, chips are unreadable and are replaced by counts. */
const FAR_ZOOM = 0.75;
const FARTHEST_ZOOM = 0.4;

export function detailAt(zoom: number): Detail {
  if (zoom < FARTHEST_ZOOM) return 'farthest';
  return zoom < FAR_ZOOM ? 'far' : 'near';
}

/** `--zoom` is quantised, so that a zoom gesture does not lay out every node on every frame. */
const STEPS = 50;
/** Below this zoom, text is no longer enlarged to stay legible. */
const PRINT_ZOOM_MIN = 0.25;

export function setPrintZoom(element: HTMLElement | null, zoom: number): void {
  const step = Math.floor(Math.min(1, Math.max(PRINT_ZOOM_MIN, zoom)) * STEPS) / STEPS;
  const text = String(step);
  if (element === null || element.style.getPropertyValue('--zoom') === text) return;
  element.style.setProperty('--zoom', text);
}
