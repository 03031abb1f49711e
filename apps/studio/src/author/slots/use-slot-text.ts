/** Keeps a slot's editable element, its typed text and its stored value in step. */
import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { FormValue } from '../../base/document/form-values.ts';
import { newHost, readSlot, select, selectionIn, writeSlot } from './slot-dom.ts';
import { isSame, type SlotMode, type SlotText, textOfValue, valueOfText } from './slot-text.ts';

interface Typed {
  readonly slot: SlotText;
  /** The stored values with which the text stays. Any other, as after an undo, replaces it. */
  readonly values: readonly FormValue[];
}

export function useSlotText(box: RefObject<HTMLElement | null>, value: FormValue, mode: SlotMode) {
  const [typed, setTyped] = useState<Typed>();
  const [pool, setPool] = useState<readonly HTMLElement[]>([]);
  const owed = useRef<number>(undefined);
  const isComposing = useRef(false);
  const at = typed?.values.findLastIndex((candidate) => isSame(candidate, value)) ?? -1;
  if (typed !== undefined && at !== 0)
    setTyped(at === -1 ? undefined : { ...typed, values: typed.values.slice(at) });
  const slot = typed !== undefined && at >= 0 ? typed.slot : textOfValue(value, mode);
  if (pool.length < slot.chips.length)
    setPool(slot.chips.map((_, index) => pool[index] ?? newHost()));

  // The form may rewrite the start of a text, as when a URL gets its scheme, so a caret counts from the end.
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null || isComposing.current) return;
    const caret = document.activeElement === element ? selectionIn(element)?.[1] : undefined;
    const own = caret === undefined ? undefined : readSlot(element).text.length - caret;
    const rest = owed.current ?? own;
    const hasChanged = writeSlot(element, slot, pool);
    const offset = Math.max(0, slot.text.length - (rest ?? 0));
    if (owed.current !== undefined) element.focus();
    if (rest !== undefined && (hasChanged || owed.current !== undefined))
      select(element, [offset, offset]);
    owed.current = undefined;
  });

  return {
    slot,
    hosts: pool,
    /** Shows the text, and with a caret takes the focus. Returns the text's value. */
    show: (next: SlotText, caret?: number): FormValue => {
      const made = valueOfText(next, mode);
      owed.current = caret === undefined ? undefined : next.text.length - caret;
      setTyped({ slot: next, values: [...(typed?.values ?? [value]), made] });
      return made;
    },
    /** Spells the text as its value does. */
    settle: () => setTyped(undefined),
    setComposing: (is: boolean) => {
      isComposing.current = is;
    },
  };
}
