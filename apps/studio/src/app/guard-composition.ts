/** Hides key presses from the page's handlers while an input method (IME) is composing text. */

/** Safari ends a composition before the Enter that accepts it; only this key code marks that Enter. */
const COMPOSITION_KEY_CODE = 229;

/** Must be called before any other key listener is added. */
export function guardComposition(): void {
  window.addEventListener(
    'keydown',
    (event) => {
      if (!event.isComposing && event.keyCode !== COMPOSITION_KEY_CODE) return;
      // Let shortcuts through, or the browser would handle Ctrl+S itself.
      if ((event.ctrlKey || event.metaKey) && event.code.startsWith('Key')) return;
      event.stopImmediatePropagation();
      // Enter would otherwise submit the field's form.
      if (event.key === 'Enter' && event.target instanceof HTMLInputElement) event.preventDefault();
    },
    { capture: true },
  );
}
