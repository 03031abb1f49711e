/** Lets a row of the panel answer `openPanel`. */
import { type RefObject, useDeferredValue, useEffect, useEffectEvent } from 'react';
import { useStore } from 'zustand';
import { forgetAskedRow, panelStore } from '../../base/document/panel-store.ts';

const FIELDS = ':is(input, textarea, [contenteditable]):not(:disabled)';
const CONTROLS = `${FIELDS}, :is(button, a, [tabindex="0"]):not(:disabled, [tabindex="-1"])`;

/**
 * Focuses the first field, or else the first control, as soon as the box has been drawn.
 * @param caret with `all`, typing replaces the text
 */
export function focusIn(box: RefObject<HTMLElement | null>, caret: 'all' | 'end' = 'all'): void {
  const focus = () => {
    const { current } = box;
    const control =
      current?.querySelector<HTMLElement>(FIELDS) ?? current?.querySelector<HTMLElement>(CONTROLS);
    current?.scrollIntoView({ block: 'nearest' });
    control?.focus();
    if (control instanceof HTMLInputElement && control.type === 'text')
      control.setSelectionRange(caret === 'all' ? 0 : control.value.length, control.value.length);
    return Boolean(control);
  };
  if (!focus()) requestAnimationFrame(focus);
}

/** @param then `leave` lets a row inside this one answer too */
export function useAskedRow(
  rows: string | readonly string[] | undefined,
  act: (row: string) => void,
  then: 'forget' | 'leave' = 'forget',
): void {
  const asked = useStore(panelStore, (state) =>
    [rows].flat().includes(state.asked) ? state.asked : undefined,
  );
  const answer = useEffectEvent((row: string) => {
    if (then === 'forget') forgetAskedRow();
    act(row);
  });
  useEffect(() => {
    if (asked !== undefined) answer(asked);
  }, [asked]);
}

/** A request that no row answers goes to the first field of the box. */
export function useAnyAskedRow(box: RefObject<HTMLElement | null>): void {
  const asked = useStore(panelStore, (state) => state.asked);
  // A fold opens first, and then its rows answer. React renders that before a deferred value, however late.
  const haveFoldsOpened = useDeferredValue(asked ?? '', '') === asked;
  useEffect(() => {
    if (asked === undefined) return undefined;
    const answer = () => {
      forgetAskedRow();
      focusIn(box);
    };
    if (asked === 'first') return answer();
    if (!haveFoldsOpened) return undefined;
    let frame = requestAnimationFrame(() => (frame = requestAnimationFrame(answer)));
    return () => cancelAnimationFrame(frame);
  }, [asked, haveFoldsOpened, box]);
}
