/** Undo in a slot is the document's. That of the browser knows only typed text, and would lose the chips. */
import { type RefObject, useEffect } from 'react';
import { redoGesture, undoGesture } from '../../base/document/document-store.ts';

/** The listeners are native, since React renders the chips in the box from outside it. */
export function useDocumentUndo(box: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal };
    function press(event: KeyboardEvent) {
      const { key, shiftKey, ctrlKey, metaKey, isComposing } = event;
      if (isComposing || !(ctrlKey || metaKey) || !/^[yz]$/iu.test(key)) return;
      event.preventDefault();
      event.stopPropagation();
      (shiftKey || key === 'y' ? redoGesture : undoGesture)();
    }
    // The browser has one history for the page, so an undo in another field can reach this one.
    function refuseHistory(event: InputEvent) {
      if (event.inputType.startsWith('history')) event.preventDefault();
    }
    box.current?.addEventListener('keydown', press, options);
    box.current?.addEventListener('beforeinput', refuseHistory, options);
    return () => listening.abort();
  }, [box]);
}
