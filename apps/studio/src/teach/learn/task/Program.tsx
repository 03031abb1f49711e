/** A task's program, to read or to change. The lines that are fixed are grey. */
import { applySolution, type LessonWithTask, mayChangeLine, type Task } from '@stormglass/lessons';
import { type Ref, useState } from 'react';
import { levelsOfTask } from '../../../base/text/levels.ts';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { Phrase } from '../prose/Prose.tsx';
import { changeProgress, useProgress } from '../state/progress.ts';
import layout from '../Player.module.css';
import styles from './Task.module.css';

const NOTATION = [
  '`ann.look@A get key`: the run `ann` calls `look` on worker A, which reads `key`.',
  '`all key` reads all siblings: the concurrent values.',
  '`put key=1` writes; so do `put key=key+1` and `put key=1 if other=2`.',
  '`count key 1` adds to a counter. `flush` saves the writes so far.',
  '`ben after ann` waits for a run. `ben continues ann` also takes its session.',
  '`maybe …` happens at any time, or never. `warm A:key` leaves a copy on A. `late A` delays its updates.',
  `\`level\` is one of ${levelsOfTask()
    .map(({ level }) => `\`${level}\``)
    .join(', ')}.`,
];

const fixedLines = (task: Task) => task.program.filter((line) => !mayChangeLine(task, line));

/** The open lines with the solution applied. A solution that is refused stays as it is. */
function openLines(task: Task, solution: string): readonly string[] {
  const applied = applySolution(task, solution);
  if (applied.verdict !== 'allowed') return solution.split('\n');
  const fixed = fixedLines(task);
  const level = task.mayChange.includes('level') ? [`level ${applied.level}`] : [];
  return [...level, ...applied.lines.filter((line) => !fixed.includes(line))];
}

function FixedPart({ task }: { readonly task: Task }) {
  const lines = fixedLines(task);
  return (
    lines.length > 0 && (
      <div>
        <span>Fixed</span>
        <pre className={styles['fixed']}>{lines.join('\n')}</pre>
      </div>
    )
  );
}

function Notation() {
  return (
    <details className={styles['notation']}>
      <summary>What the lines mean</summary>
      <ul>
        {NOTATION.map((line) => (
          <li key={line}>
            <Phrase prose={line} />
          </li>
        ))}
      </ul>
    </details>
  );
}

export function ProgramListing({
  task,
  solution,
}: {
  readonly task: Task;
  readonly solution: string;
}) {
  const changed = solution.split('\n');
  return (
    <section className={layout['panel']}>
      <h2>The program{solution !== '' && ', with this change'}</h2>
      <div className={styles['program']}>
        <FixedPart task={task} />
        <div>
          <span>May change: {task.mayChange.join(', ')}</span>
          <pre>
            {openLines(task, solution).map((line, index) =>
              changed.includes(line) ? <ins key={index}>{line}</ins> : `${line}\n`,
            )}
          </pre>
        </div>
      </div>
      <Notation />
    </section>
  );
}

interface ProgramEditorProps {
  readonly lesson: LessonWithTask;
  /** A solution from a link. It replaces the own draft only once it is edited. */
  readonly shared: string | undefined;
  readonly field: Ref<HTMLTextAreaElement>;
  readonly onSearch: (text: string) => void;
}

export function ProgramEditor({ lesson, shared, field, onSearch }: ProgramEditorProps) {
  const { task } = lesson;
  const { draft } = useProgress(lesson);
  const textOf = (solution: string) => openLines(task, solution).join('\n');
  const [text, setText] = useState(() =>
    shared === undefined ? (draft ?? textOf('')) : textOf(shared),
  );
  const change = (value: string) => {
    setText(value);
    changeProgress(lesson, () => ({ draft: value }));
  };
  useCommandKeys({ run: () => onSearch(text) });
  return (
    <section className={layout['panel']}>
      <h2>{shared === undefined ? 'Write it yourself' : 'A shared solution'}</h2>
      <div className={styles['program']}>
        <FixedPart task={task} />
        <div>
          <label htmlFor="solution">Your solution may change: {task.mayChange.join(', ')}</label>
          <textarea
            id="solution"
            ref={field}
            value={text}
            rows={Math.min(text.split('\n').length + 2, 20)}
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            onChange={({ currentTarget }) => change(currentTarget.value)}
          />
        </div>
      </div>
      <div className={layout['row']}>
        <TouchButton variant="primary" title="Ctrl+Enter" onClick={() => onSearch(text)}>
          Search all orders
        </TouchButton>
        <TouchButton variant="plain" onClick={() => change(textOf(''))}>
          Reset
        </TouchButton>
      </div>
      <Notation />
    </section>
  );
}
