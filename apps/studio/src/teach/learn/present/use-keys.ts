/** Plain keys, pressed in the presenter's window or in that of the notes. */
import { useLayoutEffect, useRef } from 'react';
import { goesByCode, isForStep } from '../../../base/ui/commands.ts';

const TAKEN = /^(?:.|Arrow\w+|Page\w+|Escape|Backspace)$/u;

function nameOf(event: KeyboardEvent): string {
  const isPhysical = event.key !== '?' && goesByCode(event);
  const key = isPhysical
    ? event.code.replace(/^(?:Key|Digit)/u, '').replace('Period', '.')
    : event.key;
  if (key.toLowerCase() === 'p' && event.shiftKey) return 'Escape';
  return key.length === 1 ? key.toLowerCase() : key;
}

/** A slide's slider keeps only ↑ and ↓. Otherwise one touch of it would stop → and the clicker. */
const passesSlider = ({ target, key }: KeyboardEvent): boolean =>
  target instanceof HTMLInputElement &&
  target.type === 'range' &&
  !['ArrowUp', 'ArrowDown'].includes(key);

export const NEXT_KEYS = ['ArrowRight', 'PageDown', ' ', '.'];
export const BACK_KEYS = ['ArrowLeft', 'PageUp'];

/**
 * Letters arrive in lower case, and Shift+P as `Escape`. Only the keys that move repeat when held.
 * @param only takes these keys before the screen's own commands can, and leaves it the others
 */
export function useKeys(
  notes: Window | undefined,
  press: (key: string, isHeld: boolean, isShifted: boolean) => void,
  only?: readonly string[],
): void {
  const latest = useRef(press);
  useLayoutEffect(() => {
    latest.current = press;
  });
  useLayoutEffect(() => {
    const listen = (event: KeyboardEvent) => {
      const key = nameOf(event);
      const isOurs = isForStep(event) || (only === undefined && passesSlider(event));
      if (event.ctrlKey || event.metaKey || event.altKey || !isOurs || !TAKEN.test(key)) return;
      if (only?.includes(key) === false) return;
      event.preventDefault();
      if (!event.repeat || /^(?:Arrow|Page)/u.test(key))
        latest.current(key, event.repeat, event.shiftKey);
    };
    const listeners = new AbortController();
    for (const each of [window, notes])
      each?.addEventListener('keydown', listen, {
        signal: listeners.signal,
        capture: only !== undefined,
      });
    return () => listeners.abort();
  }, [notes, only]);
}
