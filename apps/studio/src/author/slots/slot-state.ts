/**
 * The CodeMirror state of a slot. Its document has one reserved character for each chip, and a state field
 * holds the chips in their order. Pure.
 */
import {
  type ChangeSpec,
  EditorState,
  type Extension,
  StateEffect,
  StateField,
  type TransactionSpec,
} from '@codemirror/state';
import type { Chip } from '../../base/document/form-values.ts';
import { PADDING } from '../drawing/typed-text.ts';
import { CHIP, chipsBefore, type SlotText, type Span } from './slot-text.ts';

export type SlotContent = Omit<SlotText, 'isQuoted'>;

const setChips = StateEffect.define<readonly Chip[]>();

const countChips = (text: string): number => chipsBefore(text, text.length);

const chipsField = StateField.define<readonly Chip[]>({
  create: () => [],
  update(chips, { effects, changes, startState }) {
    for (const effect of effects) if (effect.is(setChips)) return effect.value;
    const before = startState.doc.toString();
    const removed = new Set<number>();
    // An input method can report a change that spans a chip and inserts it again. That chip stays.
    changes.iterChanges((from, to, _from, _to, inserted) => {
      const first = chipsBefore(before, from) + countChips(inserted.toString());
      for (let index = first; index < chipsBefore(before, to); index += 1) removed.add(index);
    });
    return removed.size === 0 ? chips : chips.filter((_, index) => !removed.has(index));
  },
});

/** Drops typed padding, and typed chip characters, for which there would be no chip. */
const dropReserved = EditorState.transactionFilter.of((transaction) => {
  if (transaction.effects.some((effect) => effect.is(setChips))) return transaction;
  const changes: ChangeSpec[] = [];
  transaction.changes.iterChanges((from, to, start, _end, inserted) => {
    let spareChips = countChips(transaction.startState.sliceDoc(from, to));
    for (const [offset, unit] of inserted.toString().split('').entries()) {
      if (unit === CHIP) spareChips -= 1;
      if (unit === PADDING || (unit === CHIP && spareChips < 0))
        changes.push({ from: start + offset, to: start + offset + 1 });
    }
  });
  return changes.length === 0 ? transaction : [transaction, { changes, sequential: true }];
});

export function slotStateOf({ text, chips }: SlotContent, extensions: Extension = []): EditorState {
  return EditorState.create({
    doc: text,
    // By default CodeMirror would turn a stored carriage return into a newline.
    extensions: [
      EditorState.lineSeparator.of('\n'),
      chipsField.init(() => chips),
      dropReserved,
      extensions,
    ],
  });
}

export const contentOf = (state: EditorState): SlotContent => ({
  text: state.doc.toString(),
  chips: state.field(chipsField),
});

export const selectionOf = ({ selection: { main } }: EditorState): Span => [main.from, main.to];

/**
 * The transaction that gives the state this content. A form may rewrite the start of a text, as when a URL
 * gets its scheme, so by default the caret keeps its distance from the end.
 */
export function replacementOf(
  state: EditorState,
  { text, chips }: SlotContent,
  caretFromEnd?: number,
): TransactionSpec {
  const effects = setChips.of(chips);
  const isSameText = state.doc.toString() === text;
  if (isSameText && caretFromEnd === undefined) return { effects };
  const distance = caretFromEnd ?? state.doc.length - state.selection.main.to;
  return {
    effects,
    changes: isSameText ? [] : { from: 0, to: state.doc.length, insert: text },
    selection: { anchor: Math.max(0, text.length - distance) },
  };
}
