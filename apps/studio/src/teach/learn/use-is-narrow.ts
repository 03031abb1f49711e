import { useSyncExternalStore } from 'react';

const narrow = matchMedia('(width < 50em)');

function subscribe(onChange: () => void): () => void {
  narrow.addEventListener('change', onChange);
  return () => narrow.removeEventListener('change', onChange);
}

/** Whether the page has one column: on a phone, or with large text. */
export const useIsNarrow = (): boolean => useSyncExternalStore(subscribe, () => narrow.matches);
