/**
 * The first click into the code may widen the editor, which moves the text. The rest of a double or triple
 * click then still selects the word or the line of that first click.
 */
import { EditorView } from '@codemirror/view';

const leftAtFirstClick = new WeakMap<EditorView, number>();

export const steadyDoubleClick = EditorView.domEventHandlers({
  mousedown: ({ detail }, editor) => {
    const { left } = editor.dom.getBoundingClientRect();
    if (detail < 2) leftAtFirstClick.set(editor, left);
    if ((leftAtFirstClick.get(editor) ?? left) === left) return false;
    const { state } = editor;
    const { head } = state.selection.main;
    const range = detail === 2 ? state.wordAt(head) : state.doc.lineAt(head);
    if (range !== null) editor.dispatch({ selection: { anchor: range.from, head: range.to } });
    return true;
  },
});
