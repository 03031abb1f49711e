/** Tints the lines that differ from the published code. */
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

const changed = Decoration.line({ class: 'cm-changedLine' });

/** @param lines counted from 1, in ascending order */
export const changedLines = (lines: readonly number[]): Extension =>
  EditorView.decorations.compute(['doc'], ({ doc }) =>
    Decoration.set(
      lines.filter((line) => line <= doc.lines).map((line) => changed.range(doc.line(line).from)),
    ),
  );
