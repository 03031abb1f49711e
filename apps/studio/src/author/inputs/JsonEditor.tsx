/** CodeMirror for one value. It grows with its text, and Tab moves on as in any field. */
import { closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap, placeholder as placeholderText } from '@codemirror/view';
import { editorTheme } from '../editor/editor-theme.ts';
import { hangingIndent } from '../editor/hanging-indent.ts';
import { useEditorView } from '../editor/use-editor-view.ts';
import styles from './Inputs.module.css';

interface JsonEditorProps {
  readonly label: string;
  /** The id of the element that has the field's hint or error. */
  readonly describedBy: string;
  readonly placeholder: string;
  readonly text: string;
  readonly onChange: (text: string) => void;
}

const behaviour: Extension = [
  EditorView.lineWrapping,
  hangingIndent,
  history(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  // JSON is one expression of JavaScript, whose parser is loaded anyway.
  javascriptLanguage.configure({ top: 'SingleExpression' }),
  keymap.of([...closeBracketsKeymap, ...historyKeymap, ...defaultKeymap]),
  editorTheme,
];

export function JsonEditor({ label, describedBy, placeholder, text, onChange }: JsonEditorProps) {
  const { host } = useEditorView(text, onChange, () => [
    behaviour,
    placeholderText(placeholder),
    EditorView.contentAttributes.of({
      'aria-label': label,
      'aria-describedby': describedBy,
      tabindex: '0',
    }),
  ]);
  return <div ref={host} className={styles['json']} />;
}
