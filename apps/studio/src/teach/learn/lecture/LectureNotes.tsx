/** The teacher's window of a lecture: the clock, this item's notes, what the next press does, and the outline. */
import { type Lecture, minutesOf } from '@stormglass/lessons';
import { Check } from 'lucide-react';
import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { Aside } from '../present/Notes.tsx';
import { Prose } from '../prose/Prose.tsx';
import { restartClock, startedAtMs } from './clock.ts';
import { isPlayable, kindWordOf, type Capabilities, paceOf, startMinuteOf } from './outline.ts';
import notes from '../present/Notes.module.css';
import styles from './Lecture.module.css';

interface LectureNotesProps {
  readonly lecture: Lecture;
  readonly number: number;
  readonly capabilities: Capabilities;
  readonly due: string;
  readonly onJump: (number: number) => void;
  readonly children: ReactNode;
}

function Clock({ lecture, number }: Pick<LectureNotesProps, 'lecture' | 'number'>) {
  const [nowMs, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.max(0, Math.floor((nowMs - startedAtMs(lecture.id)) / 1_000));
  const [minutes, pace] = [minutesOf(lecture.items), paceOf(lecture, number, seconds / 60)];
  const restart = () => {
    restartClock(lecture.id, startMinuteOf(lecture, number));
    setNow(Date.now());
  };
  return (
    <header className={styles['clock']}>
      <strong role="timer">
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, '0')}
      </strong>{' '}
      <span>{minutes > 0 && `of ${minutes} minutes`}</span>{' '}
      {pace !== '' && <b data-late={pace.endsWith('late') || undefined}>{pace}</b>}
      <TouchButton
        variant="plain"
        title="Set the clock to the start of this item"
        onClick={restart}
      >
        Reset
      </TouchButton>
    </header>
  );
}

export function LectureNotes({
  lecture,
  number,
  capabilities,
  due,
  onJump,
  children,
}: LectureNotesProps) {
  const { items, parts } = lecture;
  const item = items[number - 1];
  return (
    <main className={notes['notes']}>
      <div lang={lecture.language}>
        <Clock lecture={lecture} number={number} />
        <h1>{item?.title}</h1>
        <div className={styles['say']}>
          <Prose prose={item?.notes ?? []} />
        </div>
        <p className={styles['due']}>
          <kbd>→</kbd> {due}
        </p>
        {children}
        <Aside />
      </div>
      <nav className={styles['outline']} aria-label="Outline" lang={lecture.language}>
        {items.map((entry, at) => (
          <Fragment key={at}>
            {entry.part !== items[at - 1]?.part && (
              <h2>
                {parts[entry.part]}{' '}
                {minutesOf(items) > 0 && (
                  <small>
                    {startMinuteOf(lecture, at + 1)} to{' '}
                    {minutesOf(items.filter(({ part }) => part <= entry.part))}
                  </small>
                )}
              </h2>
            )}
            <button
              type="button"
              disabled={!isPlayable(entry, capabilities)}
              aria-current={at + 1 === number ? 'step' : undefined}
              // A click takes no focus, so that Space still means "next".
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => onJump(at + 1)}
            >
              {at + 1 < number ? <Check size={13} aria-hidden /> : <i />} {entry.title}{' '}
              <small>{kindWordOf(entry, capabilities)}</small>
            </button>
          </Fragment>
        ))}
        <p>
          <kbd>U</kbd> skips an item, and <kbd>←</kbd> goes back. In Live and the Lab, <kbd>V</kbd>{' '}
          switches between the slide and the whole screen.
        </p>
      </nav>
    </main>
  );
}
