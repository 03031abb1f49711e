import { useSyncExternalStore } from 'react';

const query = () => matchMedia('(width < 900px)');

function subscribe(onChange: () => void): () => void {
  const narrow = query();
  narrow.addEventListener('change', onChange);
  return () => narrow.removeEventListener('change', onChange);
}

/** Whether Step's layout has one column. */
export const useIsNarrow = (): boolean => useSyncExternalStore(subscribe, () => query().matches);
