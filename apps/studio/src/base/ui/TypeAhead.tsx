/**
 * The fallback for a lazily loaded field that takes the focus. Keys typed while it loads would otherwise be
 * lost or act as shortcuts; they are held, and typed into the field when it is there.
 */
import { useEffect } from 'react';
import { isTyping } from './commands.ts';

const held: string[] = [];
/** One fallback may follow another, as when a dialog's content loads and then its window. */
let fallbacks = 0;

function hold(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey } = event;
  const isText = /^.$/u.test(key) && (!(ctrlKey || metaKey) || event.getModifierState('AltGraph'));
  if (!event.isTrusted || !(isText || ['Backspace', 'Enter', 'Escape'].includes(key))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  held.push(key);
}

function release(): void {
  held.length = 0;
  window.removeEventListener('keydown', hold, true);
  window.removeEventListener('pointerdown', release, true);
}

function replay(key: string, target: Element): void {
  // Nothing but Escape may reach a button: Enter would confirm a dialog that nobody has read.
  if (key !== 'Escape' && !isTyping(target)) return;
  if (key === 'Enter' || key === 'Escape') {
    const event = new KeyboardEvent('keydown', { key, code: key, bubbles: true, cancelable: true });
    if (target.dispatchEvent(event) && key === 'Enter') target.closest('form')?.requestSubmit();
    return;
  }
  document.execCommand(key === 'Backspace' ? 'delete' : 'insertText', false, key);
}

/** One key in each task, so that the field has rendered the previous one. Later keys queue up behind. */
function replayNext(): void {
  if (fallbacks > 0) return;
  const key = held.shift();
  if (key !== undefined) replay(key, document.activeElement ?? document.body);
  if (held.length === 0) release();
  else setTimeout(replayNext);
}

export function TypeAhead() {
  useEffect(() => {
    fallbacks += 1;
    window.addEventListener('keydown', hold, true);
    window.addEventListener('pointerdown', release, true);
    return () => {
      fallbacks -= 1;
      setTimeout(replayNext);
    };
  }, []);
  return null;
}
