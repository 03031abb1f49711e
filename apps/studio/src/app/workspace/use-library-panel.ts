/**
 * Whether the library is open: yes for an empty DAG or a wide window, otherwise collapsed in favour of the
 * canvas. The user's own choice overrides this and is remembered.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import { getDocument } from '../../base/document/document-store.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useSidePanel } from './use-side-panel.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';

const STORAGE_KEY = 'stormglass.library';
/** From this window width, in CSS pixels, the library stays open. */
const ROOMY_WIDTH = 1_600;

function chosen(): boolean | undefined {
  const text = browserStorage.getItem(STORAGE_KEY);
  return text === null ? undefined : text === 'open';
}

export function useLibraryPanel(width: number) {
  const isRunShown = useRun((run) => run.invocation !== undefined);
  const makesRoom = () => chosen() === undefined && window.innerWidth < ROOMY_WIDTH;
  const [isOpenAtStart] = useState(
    () => chosen() ?? (!makesRoom() || (!isRunShown && getDocument().nodes.length === 0)),
  );
  const library = useSidePanel({
    isOpenAtStart,
    width,
    onToggle: (isOpen) => browserStorage.setItem(STORAGE_KEY, isOpen ? 'open' : 'folded'),
  });
  const makeRoom = useEffectEvent(() => {
    if (makesRoom()) library.fold();
  });
  useEffect(() => {
    if (isRunShown || !isOpenAtStart) makeRoom();
  }, [isRunShown, isOpenAtStart]);
  return library;
}
