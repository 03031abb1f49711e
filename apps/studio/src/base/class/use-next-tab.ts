/** Lets something new wait at the next Tab, so that it is easy to reach and never takes the focus. */
import { useEffect, useRef } from 'react';

/** Returns the ref for the element whose first control the next Tab reaches, once for each `id`. */
export function useNextTab<T extends HTMLElement>(id: string | undefined) {
  const ref = useRef<T>(null);
  useEffect(() => {
    if (id === undefined) return undefined;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Tab' || event.shiftKey || document.querySelector('[role="dialog"]'))
        return;
      window.removeEventListener('keydown', onKeyDown);
      if (ref.current === null || ref.current.contains(document.activeElement)) return;
      event.preventDefault();
      ref.current.querySelector<HTMLElement>('input, button')?.focus();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [id]);
  return ref;
}
