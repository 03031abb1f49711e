/** Keeps a slot's editor, its typed text and its stored value in step. */
import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { FormValue } from '../../base/document/form-values.ts';
import { SlotEditor } from './slot-editor.ts';
import { isSame, type SlotMode, type SlotText, textOfValue, valueOfText } from './slot-text.ts';

interface Typed {
  readonly slot: SlotText;
  /** The stored values with which the text stays. Any other, as after an undo, replaces it. */
  readonly values: readonly FormValue[];
}

export function useSlotText(box: RefObject<HTMLElement | null>, value: FormValue, mode: SlotMode) {
  const [editor] = useState(() => new SlotEditor());
  const [typed, setTyped] = useState<Typed>();
  const caretFromEnd = useRef<number>(undefined);
  const at = typed?.values.findLastIndex((candidate) => isSame(candidate, value)) ?? -1;
  if (typed !== undefined && at !== 0)
    setTyped(at === -1 ? undefined : { ...typed, values: typed.values.slice(at) });
  const slot = typed !== undefined && at >= 0 ? typed.slot : textOfValue(value, mode);

  useLayoutEffect(() => (box.current ? editor.mount(box.current) : undefined), [box, editor]);
  useLayoutEffect(() => {
    editor.show(slot, caretFromEnd.current);
    caretFromEnd.current = undefined;
  });

  return {
    slot,
    editor,
    /** Shows the text, and with a caret takes the focus. Returns the text's value. */
    show: (next: SlotText, caret?: number): FormValue => {
      const made = valueOfText(next, mode);
      caretFromEnd.current = caret === undefined ? undefined : next.text.length - caret;
      setTyped({ slot: next, values: [...(typed?.values ?? [value]), made] });
      return made;
    },
    /** Spells the text as its value does. */
    settle: () => setTyped(undefined),
  };
}
