/**
 * Widens the inspector while somebody works on its code. Nothing moves during a click: it widens when the
 * click into the code has ended, and narrows only for a click or the focus outside of it.
 */
import { useEffect, useRef, useState } from 'react';

/**
 * @param subject the node or function in the inspector
 * @returns properties for the inspector's element
 */
export function useWideForCode(subject: string | undefined) {
  const ref = useRef<HTMLElement>(null);
  const [wideFor, setWideFor] = useState<string>();
  const isPressed = useRef(false);
  if (wideFor !== undefined && wideFor !== subject) setWideFor(undefined);
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const narrowIfOutside = ({ target }: Event): void => {
      const { current: inspector } = ref;
      if (!(target instanceof Node) || inspector === null || inspector.contains(target)) return;
      // Menus and dialogs, the inspector's own among them, are outside of the root.
      if (inspector.closest('#root')?.contains(target) === true) setWideFor(undefined);
    };
    const onPress = (): void => {
      isPressed.current = true;
    };
    const onRelease = (): void => {
      isPressed.current = false;
    };
    document.addEventListener('focusin', narrowIfOutside, options);
    document.addEventListener('pointerdown', narrowIfOutside, options);
    document.addEventListener('mousedown', onPress, options);
    for (const type of ['mouseup', 'dragend']) document.addEventListener(type, onRelease, options);
    return () => listening.abort();
  }, []);
  const widenIfInCode = (): void => {
    const { activeElement: active } = document;
    if (active instanceof HTMLElement && active.isContentEditable) setWideFor(subject);
  };
  return {
    ref,
    'data-wide': wideFor !== undefined || undefined,
    onFocus: () => {
      if (!isPressed.current) widenIfInCode();
    },
    onClick: widenIfInCode,
    onKeyDownCapture: widenIfInCode,
  };
}
