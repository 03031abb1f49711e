/** Mounts CodeMirror, and keeps its text equal to a value of React's. */
import { isolateHistory } from '@codemirror/commands';
import { EditorState, type Extension, Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useLayoutEffect, useRef } from 'react';

/**
 * @param text replaces the editor's text if it differs, as one undo step
 * @param onChange absent for a read-only editor
 * @param extensions are read once, when the editor is mounted
 */
export function useEditorView(
  text: string,
  onChange: ((text: string) => void) | undefined,
  extensions: () => Extension,
) {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const report = useRef(onChange);
  const start = useRef({ text, extensions });
  useEffect(() => {
    report.current = onChange;
  });

  useEffect(() => {
    const { current: parent } = host;
    if (parent === null) return undefined;
    const editor = new EditorView({
      parent,
      doc: start.current.text,
      extensions: [
        start.current.extensions(),
        EditorState.readOnly.of(report.current === undefined),
        EditorView.updateListener.of((update) => {
          const isRemote = update.transactions.some((transaction) =>
            transaction.annotation(Transaction.remote),
          );
          if (update.docChanged && !isRemote) report.current?.(update.state.doc.toString());
        }),
      ],
    });
    view.current = editor;
    return () => editor.destroy();
  }, []);

  useLayoutEffect(() => {
    start.current.text = text;
    const { current: editor } = view;
    if (editor === undefined || editor.state.toText(text).eq(editor.state.doc)) return;
    editor.dispatch({
      changes: { from: 0, to: editor.state.doc.length, insert: text },
      annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
    });
  }, [text]);

  return { host, view };
}
