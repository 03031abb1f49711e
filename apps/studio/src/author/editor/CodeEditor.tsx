/**
 * CodeMirror for one function. Loaded when code is first shown; it keeps its own undo while the text is open.
 */
import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { lintGutter, lintKeymap } from '@codemirror/lint';
import { Compartment, type Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { useEffect, useId, useState } from 'react';
import type { Language } from '../../base/document/function-store.ts';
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
import { changedLines } from './changed-lines.ts';
import { completeFields, type KnownValues, knownValues } from './field-completion.ts';
import { useEditorView } from './use-editor-view.ts';
import { type Python, usePython } from './use-python.ts';
import styles from './CodeEditor.module.css';

export interface CodeEditorProps {
  /** Names the text for screen readers. */
  readonly label: string;
  /** A value that differs from the editor's text replaces that text, as one undo step. */
  readonly source: string;
  readonly language: Language;
  /** Whether the server has accepted this text. */
  readonly isAccepted?: boolean;
  readonly problem: SourceProblem | undefined;
  /** Also marks unknown names and `cloud` methods. Other code is checked only for its syntax. */
  readonly isFunction?: boolean;
  /** The function's files and environment, for those marks. */
  readonly beside?: Beside | undefined;
  /** The values of the parameters in a run, whose fields are completed. */
  readonly values?: KnownValues | undefined;
  /** The line to which the cursor goes, counted from 1. */
  readonly line?: number | undefined;
  /** The numbers of the lines to tint. */
  readonly changed?: readonly number[] | undefined;
  /** Gets a function that focuses the editor, and returns what to do when the editor goes. */
  readonly onMount?: ((focus: () => void) => () => void) | undefined;
  /** Omit for a read-only editor. */
  readonly onChange?: (source: string) => void;
}

const COMPLETIONS = [
  completeCloud,
  completeFields,
  completeParameters,
  completeLocals,
  completeLanguage,
];

function languageOf(language: Language, python: Python | undefined, source: string): Extension {
  const isPython = language === 'python';
  return [
    isPython
      ? (python?.extensionFor(source) ?? [])
      : [javascript({ typescript: language === 'typescript' }), hoverTypes],
    autocompletion({
      override: isPython ? (python?.completions ?? []) : COMPLETIONS,
      icons: false,
    }),
  ];
}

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

const languageSlot = new Compartment();
const contextSlot = new Compartment();

export function CodeEditor(props: CodeEditorProps) {
  const { label, source, language, problem, isFunction = false, beside, onChange } = props;
  const { files, env, export: exported, form, project } = beside ?? {};
  const { values, changed, line, onMount, isAccepted = false } = props;
  const python = usePython(language);
  const [summary, setSummary] = useState<string>();
  const hintId = useId();
  const { host, view } = useEditorView(source, onChange, () => [
    behaviour,
    languageSlot.of(languageOf(language, python, source)),
    contextSlot.of([]),
    // An explicit tab index lets accessibility checks see the scroll area as focusable.
    EditorView.contentAttributes.of({
      'aria-label': label,
      'aria-describedby': hintId,
      tabindex: '0',
    }),
    EditorView.updateListener.of(({ state }) => setSummary(summaryOf(state))),
  ]);

  useEffect(() => onMount?.(() => view.current?.focus()), [view, onMount]);

  useEffect(() => {
    const extension = languageOf(language, python, view.current?.state.doc.toString() ?? '');
    view.current?.dispatch({ effects: languageSlot.reconfigure(extension) });
  }, [view, language, python]);

  useEffect(() => {
    const context = [knownValues.of(values ?? new Map()), changedLines(changed ?? [])];
    view.current?.dispatch({ effects: contextSlot.reconfigure(context) });
  }, [view, values, changed]);

  useEffect(() => {
    const { current: editor } = view;
    if (editor === undefined) return;
    checkAgainst(editor, {
      language,
      python,
      isAccepted,
      isFunction,
      problem,
      beside: { files, env, export: exported, form, project },
    });
  }, [
    view,
    language,
    python,
    isAccepted,
    isFunction,
    problem,
    files,
    env,
    exported,
    form,
    project,
  ]);

  useEffect(() => {
    const { current: editor } = view;
    if (editor === undefined || problem === undefined) return;
    const at = offsetOf(editor.state.doc, problem.line, problem.column);
    editor.dispatch({ effects: EditorView.scrollIntoView(at, { y: 'center' }) });
  }, [view, problem]);

  useEffect(() => {
    const { current: editor } = view;
    if (editor === undefined || line === undefined) return;
    const anchor = offsetOf(editor.state.doc, Math.floor(line), 1);
    editor.dispatch({
      selection: { anchor },
      effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
    });
  }, [view, line]);

  return (
    <div className={styles['frame']}>
      <div ref={host} />
      <p role="status" className={styles['sourceError']} data-testid="code-mistake">
        {summary}
      </p>
      <p id={hintId} className={styles['hint']}>
        {onChange === undefined ? 'Read-only.' : 'Tab indents. Esc, then Tab leaves the editor.'}
      </p>
    </div>
  );
}
