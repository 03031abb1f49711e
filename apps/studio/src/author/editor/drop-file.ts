/** A file dropped into the code. CodeMirror alone would silently replace what is not UTF-8. */
import { EditorView } from '@codemirror/view';
import { offerBundle } from '../bundles/bundle-store.ts';
import { showNote } from '../canvas/interaction-store.ts';
import { readPasted } from '../canvas/read-pasted.ts';
import { readTextFile } from '../../base/ui/read-text-file.ts';

async function insertFiles(editor: EditorView, files: readonly File[]): Promise<void> {
  for (const file of files) {
    const read = await readTextFile(file);
    if (read.ok && readPasted(read.text).kind === 'bundle') offerBundle([file]);
    else if (read.ok) editor.dispatch(editor.state.replaceSelection(read.text));
    else showNote(`${file.name} ${read.reason}`);
  }
}

export const dropFile = EditorView.domEventHandlers({
  drop: (event, editor) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0 || editor.state.readOnly) return false;
    editor.dispatch({ selection: { anchor: editor.posAtCoords(event, false) } });
    void insertFiles(editor, files);
    return true;
  },
});
