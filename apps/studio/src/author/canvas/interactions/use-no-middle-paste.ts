/** Suppresses Linux's middle-click paste outside text fields, because that button pans the canvas. */
import { useEffect } from 'react';
import { isTyping } from '../../../base/ui/commands.ts';

const MIDDLE_BUTTON = 1;
/** A paste within this time of the button's release is attributed to the button. */
const PASTE_DELAY_MAX_MS = 1_000;

export function useNoMiddlePaste(): void {
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    let ignoredUntilMs = 0;
    const onPress = ({ button, target }: PointerEvent) => {
      ignoredUntilMs = button === MIDDLE_BUTTON && !isTyping(target) ? Infinity : 0;
    };
    const onRelease = () => {
      ignoredUntilMs = Math.min(ignoredUntilMs, performance.now() + PASTE_DELAY_MAX_MS);
    };
    const onKey = () => {
      if (ignoredUntilMs !== Infinity) ignoredUntilMs = 0;
    };
    const onPaste = (event: ClipboardEvent) => {
      if (performance.now() > ignoredUntilMs) return;
      event.preventDefault();
      event.stopPropagation();
    };
    window.addEventListener('pointerdown', onPress, options);
    window.addEventListener('pointerup', onRelease, options);
    window.addEventListener('keydown', onKey, options);
    window.addEventListener('paste', onPaste, options);
    return () => listening.abort();
  }, []);
}
