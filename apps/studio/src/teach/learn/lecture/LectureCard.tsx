/** A lecture in the list of lessons, with its parts. */
import type { LectureSummary } from '@stormglass/contract';
import { Play, Presentation } from 'lucide-react';
import { call } from '../../../base/class/api.ts';
import { saveFile } from '../../../base/ui/save-file.ts';
import { buttonLook, TouchButton } from '../../../base/ui/TouchButton.tsx';
import { RouteLink } from '../Frame.tsx';
import { refreshLectures } from '../state/library.ts';
import { showNotice } from '../state/notice.ts';
import { Rail } from './Rail.tsx';
import { leftItemOf } from './clock.ts';
import styles from './Lecture.module.css';

export function LectureCard({ lecture }: { readonly lecture: LectureSummary }) {
  const { id, title, goal, minutes, parts, isBuiltIn } = lecture;
  const save = async () => {
    const response = await call<{ readonly text: string }>('GET', `/lectures/${id}`);
    if (!response.ok) return showNotice(response.problem.detail);
    saveFile(`${id}.md`, response.value.text, 'text/markdown');
    if (isBuiltIn)
      showNotice(
        'Edit the file, give it another name after "lecture:", and bring it back with "Add a lesson".',
      );
  };
  const remove = async () => {
    if (!confirm(`Remove "${title}" from this server?`)) return;
    const response = await call('DELETE', `/lectures/${id}`);
    if (response.ok) await refreshLectures();
    else showNotice(response.problem.detail);
  };
  return (
    <section className={styles['card']} aria-label={title}>
      <header>
        <span>
          <Presentation size={22} aria-hidden />
        </span>
        <div>
          <h2>
            {title} <small>A lecture{minutes > 0 && ` of ${minutes} minutes`}</small>
          </h2>
          <p>{goal}</p>
        </div>
        {!isBuiltIn && (
          <TouchButton variant="plain" aria-label={`Remove ${title}`} onClick={() => remove()}>
            Remove
          </TouchButton>
        )}
        <TouchButton variant="plain" onClick={() => save()}>
          {isBuiltIn ? 'Make your own' : 'Save as a file'}
        </TouchButton>
        {leftItemOf(id) > 1 && (
          <RouteLink
            to={{ id, item: leftItemOf(id) }}
            place={{ step: 0 }}
            {...buttonLook('outline')}
          >
            Resume
          </RouteLink>
        )}
        <RouteLink to={{ id, item: 1 }} place={{ step: 0 }} {...buttonLook('primary')}>
          <Play size={15} aria-hidden /> Present
        </RouteLink>
      </header>
      <Rail parts={parts} />
    </section>
  );
}
