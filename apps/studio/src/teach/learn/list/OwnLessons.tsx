/** Adding and removing a teacher's own lessons. The server checks that a lesson is true. */
import type { UploadedLesson } from '@stormglass/contract';
import { isLectureText, type LessonProblem } from '@stormglass/lessons';
import { Plus } from 'lucide-react';
import { useRef, useState } from 'react';
import { announce } from '../../../base/class/announce.ts';
import { call } from '../../../base/class/api.ts';
import { readTextFile } from '../../../base/ui/read-text-file.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { type ListedLesson, loadLesson, refreshLectures, refreshList } from '../state/library.ts';
import { showNotice } from '../state/notice.ts';
import styles from './List.module.css';

const CHECK_TIMEOUT_MS = 120_000;

interface Outcome {
  readonly text: string;
  readonly problems?: readonly LessonProblem[] | undefined;
}

async function upload(file: File): Promise<Outcome> {
  const read = await readTextFile(file);
  if (!read.ok) return { text: `${file.name} ${read.reason}` };
  const refusal = `${file.name} was not added.`;
  const body = new Blob([read.text], { type: 'text/markdown' });
  const isLecture = isLectureText(read.text);
  const response = await call<UploadedLesson>(
    'POST',
    isLecture ? '/lectures' : '/lessons',
    body,
    CHECK_TIMEOUT_MS,
  );
  if (!response.ok) {
    const { problems, detail } = response.problem;
    return Array.isArray(problems) ? { text: refusal, problems } : { text: `${refusal} ${detail}` };
  }
  const { id, title, warnings } = response.value;
  await (isLecture ? refreshLectures() : Promise.all([loadLesson(id), refreshList()]));
  const text = `"${title}" is checked and in the list.`;
  return {
    text: warnings === undefined ? text : `${text} It could be better:`,
    problems: warnings,
  };
}

export function AddLesson() {
  const input = useRef<HTMLInputElement>(null);
  const [outcome, setOutcome] = useState<Outcome>({
    text: 'A lesson or a lecture is one Markdown file. The server plays it, and accepts it if all that it says is true.',
  });
  const add = async (field: HTMLInputElement) => {
    const file = field.files?.[0];
    if (file === undefined) return;
    setOutcome({ text: `Checking ${file.name}…` });
    const result = await upload(file);
    // The same file, once corrected, must count as a change.
    field.value = '';
    setOutcome(result);
    announce(result.text);
  };
  return (
    <section className={styles['add']} aria-label="Your own lessons">
      <TouchButton onClick={() => input.current?.click()}>
        <Plus size={16} />
        Add a lesson
      </TouchButton>
      <input
        ref={input}
        type="file"
        accept=".md,text/markdown,text/plain"
        hidden
        onChange={({ currentTarget }) => void add(currentTarget)}
      />
      <p>{outcome.text}</p>
      {outcome.problems && (
        <ul>
          {outcome.problems.map(({ line, detail }, index) => (
            <li key={index}>
              <b>Line {line}:</b> {detail}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

export function RemoveLesson({ lesson: { id, title } }: { readonly lesson: ListedLesson }) {
  const remove = async () => {
    if (!confirm(`Remove "${title}" from this server?`)) return;
    const response = await call('DELETE', `/lessons/${id}`);
    if (response.ok) await refreshList();
    else showNotice(response.problem.detail);
  };
  return (
    <TouchButton variant="plain" aria-label={`Remove ${title}`} onClick={() => remove()}>
      Remove
    </TouchButton>
  );
}
