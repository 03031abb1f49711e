/**
 * The editor's marks: the problem that the server or a run reported, and errors found while typing.
 */
import { type Diagnostic, forceLinting, forEachDiagnostic, linter } from '@codemirror/lint';
import { type EditorState, StateEffect, StateField } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import type { FunctionBody } from '@stormglass/contract';
import type { SourceError } from '@stormglass/functions/check';
import type { Language } from '../../base/document/function-store.ts';
import { offsetOf, type SourceProblem } from './source-problem.ts';
import type { Python } from './use-python.ts';

const TYPING_PAUSE_MS = 400;
/** A longer source would hold up typing. Saving still checks its syntax. */
const CHECKED_LENGTH_MAX = 200_000;

export type Beside = Pick<FunctionBody, 'files' | 'env' | 'export' | 'form' | 'project'>;

interface Subject {
  readonly beside: Beside;
  readonly language: Language;
  readonly python: Python | undefined;
  readonly isAccepted: boolean;
  readonly isFunction: boolean;
  readonly problem: SourceProblem | undefined;
}

const setSubject = StateEffect.define<Subject>();
const subjectField = StateField.define<Subject | undefined>({
  create: () => undefined,
  update: (subject, { effects }) =>
    effects.find((effect) => effect.is(setSubject))?.value ?? subject,
});

/** Without a length, the mark is on one character, or at the end of the line. */
function diagnosticOf({ doc }: EditorState, error: SourceError, markClass = ''): Diagnostic {
  const { line, column, length = 1, message, meant } = error;
  const from = offsetOf(doc, line, column);
  const to = Math.min(from + length, doc.lineAt(from).to);
  const apply = (editor: EditorView, start: number, end: number) =>
    editor.dispatch({ changes: { from: start, to: end, insert: meant ?? '' } });
  const actions = meant === undefined ? [] : [{ name: `Use ${meant}`, apply }];
  return { from, to, severity: 'error', message, actions, markClass };
}

async function findSourceErrors(
  state: EditorState,
  subject: Subject,
): Promise<readonly SourceError[]> {
  if (state.readOnly || state.doc.length > CHECKED_LENGTH_MAX) return [];
  if (subject.language === 'python') {
    const isSyntaxKnown = subject.isAccepted || subject.problem !== undefined;
    return subject.python?.findSourceErrors(state.doc.toString(), isSyntaxKnown) ?? [];
  }
  // Loaded only now, because its parsers are large. Without a connection the editor works unchecked.
  const checks = await import('@stormglass/functions/check').catch(() => undefined);
  const check = subject.isFunction ? checks?.checkFunction : checks?.checkSyntax;
  return (
    check?.({ source: state.doc.toString(), language: subject.language, ...subject.beside }) ?? []
  );
}

/** The class of marks that were found while typing. */
const TYPED = 'cm-source-error';

async function lint(editor: EditorView): Promise<readonly Diagnostic[]> {
  const { state } = editor;
  const subject = state.field(subjectField);
  if (subject === undefined) return [];
  const found = await findSourceErrors(state, subject);
  // The first check waits longest for the parsers, and must not wipe a problem that has come meanwhile.
  const { problem } = editor.state.field(subjectField) ?? subject;
  const errors = found.filter(({ line, meant }) => line !== problem?.line || meant !== undefined);
  return [
    ...(problem === undefined ? [] : [diagnosticOf(state, problem)]),
    ...errors.map((error) => diagnosticOf(state, error, TYPED)),
  ];
}

export const diagnostics = [
  subjectField,
  linter(lint, {
    delay: TYPING_PAUSE_MS,
    needsRefresh: ({ startState, state }) =>
      startState.field(subjectField) !== state.field(subjectField),
  }),
];

export function checkAgainst(editor: EditorView, subject: Subject): void {
  editor.dispatch({ effects: setSubject.of(subject) });
  forceLinting(editor);
}

/** The first error in words, for those who cannot point at its mark. */
export function summaryOf(state: EditorState): string | undefined {
  const texts: string[] = [];
  forEachDiagnostic(state, ({ message, markClass }, from) => {
    if (markClass === TYPED) texts.push(`Line ${state.doc.lineAt(from).number}: ${message}`);
  });
  return texts.length > 1 ? `${texts[0]} (${texts.length - 1} more)` : texts[0];
}
