/** Keys pressed while an input method composes text belong to it: no field, list or dialog sees them. */

/** Safari ends the composition before the Enter that accepts it, and tells only by this code. */
const COMPOSITION_KEY_CODE = 229;

/** Call it before anything else listens to keys. */
export function guardComposition(): void {
  window.addEventListener(
    'keydown',
    (event) => {
      if (!event.isComposing && event.keyCode !== COMPOSITION_KEY_CODE) return;
      // Ctrl+S would be left to the browser.
      if ((event.ctrlKey || event.metaKey) && event.code.startsWith('Key')) return;
      event.stopImmediatePropagation();
      // It would submit the field's form.
      if (event.key === 'Enter' && event.target instanceof HTMLInputElement) event.preventDefault();
    },
    { capture: true },
  );
}
