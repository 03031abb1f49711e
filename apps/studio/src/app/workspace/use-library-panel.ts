/**
 * Whether the library is open: yes for an empty DAG or a wide window, otherwise collapsed in favour of the
 * canvas. The user's own choice overrides this and is remembered.
 */
import { useState } from 'react';
import { getDocument } from '../../base/document/document-store.ts';
import { useSidePanel } from './use-side-panel.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';

const STORAGE_KEY = 'stormglass.library';
/** From this window width, in CSS pixels, the library starts open. */
const ROOMY_WIDTH = 1_200;

export function useLibraryPanel(width: number) {
  const [isOpenAtStart] = useState(() => {
    const chosen = browserStorage.getItem(STORAGE_KEY);
    return chosen === null
      ? window.innerWidth >= ROOMY_WIDTH || getDocument().nodes.length === 0
      : chosen === 'open';
  });
  return useSidePanel({
    isOpenAtStart,
    width,
    onToggle: (isOpen) => browserStorage.setItem(STORAGE_KEY, isOpen ? 'open' : 'folded'),
  });
}
