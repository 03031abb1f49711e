/** The page's one polite live region. */
import { throttle } from '../backend/throttle.ts';

const INTERVAL_MS = 2_000;

let region: HTMLElement | undefined;

/** Call early: screen readers only watch a region that was there before its text. */
export function openLiveRegion(): HTMLElement {
  if (region !== undefined) return region;
  region = document.createElement('div');
  region.className = 'visually-hidden';
  region.style.top = '0';
  region.setAttribute('aria-live', 'polite');
  region.setAttribute('aria-atomic', 'true');
  return document.body.appendChild(region);
}

const waiting = new Map<string, string>();

const speak = throttle(INTERVAL_MS, () => {
  openLiveRegion().textContent = [...waiting.values()].join(' ');
  waiting.clear();
});

/** Says at most one message in 2 s. A text that has to wait is replaced by a newer one of its topic. */
export function announce(text: string, topic = 'place'): void {
  waiting.set(topic, text);
  speak();
}
