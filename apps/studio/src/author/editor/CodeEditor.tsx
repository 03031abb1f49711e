/**
 * CodeMirror for one function. Loaded when code is first shown; it keeps its own undo while the text is open.
 */
import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
} from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentWithTab,
  isolateHistory,
} from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { lintGutter, lintKeymap } from '@codemirror/lint';
import { Compartment, EditorState, type Extension, Transaction } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import {
  completeCloud,
  completeLanguage,
  completeLocals,
  completeParameters,
} from './completion.ts';
import { editorTheme } from './editor-theme.ts';
import { hangingIndent } from './hanging-indent.ts';
import { hoverTypes } from './hover.ts';
import { type Beside, checkAgainst, diagnostics, summaryOf } from './diagnostics.ts';
import { steadyDoubleClick } from './steady-double-click.ts';
import { offsetOf, type SourceProblem } from './source-problem.ts';
import { dropFile } from './drop-file.ts';
import styles from './CodeEditor.module.css';

export interface CodeEditorProps {
  /** Names the text for screen readers. */
  readonly label: string;
  /** A value that differs from the editor's text replaces that text, as one undo step. */
  readonly source: string;
  readonly language: 'javascript' | 'typescript';
  readonly problem: SourceProblem | undefined;
  /** Also marks unknown names and `cloud` methods. Other code is checked only for its syntax. */
  readonly isFunction?: boolean;
  /** The function's files and environment, for those marks. */
  readonly beside?: Beside | undefined;
  /** Omit for a read-only editor. */
  readonly onChange?: (source: string) => void;
}

const languageOf = (language: CodeEditorProps['language']): Extension =>
  javascript({ typescript: language === 'typescript' });

/** How long after Esc the Tab key leaves the editor, unless another key is pressed first. */
const TAB_LEAVES_MS = 10_000;

const behaviour: Extension = [
  EditorView.lineWrapping,
  hangingIndent,
  lineNumbers(),
  highlightActiveLine(),
  highlightActiveLineGutter(),
  lintGutter(),
  diagnostics,
  steadyDoubleClick,
  history(),
  drawSelection(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  autocompletion({
    override: [completeCloud, completeParameters, completeLocals, completeLanguage],
    icons: false,
  }),
  hoverTypes,
  dropFile,
  // CodeMirror does not release Tab if Esc closed a list or cleared a selection, so do it here.
  EditorView.domEventObservers({
    keydown: ({ key }, editor) => {
      if (key === 'Escape') editor.setTabFocusMode(TAB_LEAVES_MS);
    },
  }),
  keymap.of([
    ...closeBracketsKeymap,
    ...completionKeymap,
    ...lintKeymap,
    ...historyKeymap,
    ...defaultKeymap,
    indentWithTab,
  ]),
  editorTheme,
];

export function CodeEditor(props: CodeEditorProps) {
  const { label, source, language, problem, isFunction = false, beside, onChange } = props;
  const { files, env } = beside ?? {};
  const [summary, setSummary] = useState<string>();
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const languageSlot = useRef(new Compartment());
  const report = useRef(onChange);
  const hintId = useId();
  const start = useRef({ label, source, language, hintId });
  useEffect(() => {
    report.current = onChange;
  });

  useEffect(() => {
    const { current: parent } = host;
    if (parent === null) return undefined;
    const editor = new EditorView({
      parent,
      state: EditorState.create({
        doc: start.current.source,
        extensions: [
          behaviour,
          EditorState.readOnly.of(report.current === undefined),
          languageSlot.current.of(languageOf(start.current.language)),
          // An explicit tab index lets accessibility checks see the scroll area as focusable.
          EditorView.contentAttributes.of({
            'aria-label': start.current.label,
            'aria-describedby': start.current.hintId,
            tabindex: '0',
          }),
          EditorView.updateListener.of((update) => {
            setSummary(summaryOf(update.state));
            const isRemote = update.transactions.some((one) => one.annotation(Transaction.remote));
            if (update.docChanged && !isRemote) report.current?.(update.state.doc.toString());
          }),
        ],
      }),
    });
    view.current = editor;
    return () => editor.destroy();
  }, []);

  useLayoutEffect(() => {
    const { current: editor } = view;
    if (editor === undefined || editor.state.toText(source).eq(editor.state.doc)) return;
    editor.dispatch({
      changes: { from: 0, to: editor.state.doc.length, insert: source },
      annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
    });
  }, [source]);

  useEffect(() => {
    view.current?.dispatch({ effects: languageSlot.current.reconfigure(languageOf(language)) });
  }, [language]);

  useEffect(() => {
    const { current: editor } = view;
    if (editor === undefined) return;
    checkAgainst(editor, { language, isFunction, problem, beside: { files, env } });
  }, [language, isFunction, problem, files, env]);

  useEffect(() => {
    const { current: editor } = view;
    if (editor === undefined || problem === undefined) return;
    const at = offsetOf(editor.state.doc, problem.line, problem.column);
    editor.dispatch({ effects: EditorView.scrollIntoView(at, { y: 'center' }) });
  }, [problem]);

  return (
    <div className={styles['frame']}>
      <div ref={host} />
      <p role="status" className={styles['mistake']} data-testid="code-mistake">
        {summary}
      </p>
      <p id={hintId} className={styles['hint']}>
        {onChange === undefined ? 'Read-only.' : 'Tab indents. Esc, then Tab leaves the editor.'}
      </p>
    </div>
  );
}
