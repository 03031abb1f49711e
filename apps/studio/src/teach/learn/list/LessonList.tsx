/** The list of lessons, with minutes and a tick for those that are done. */
import { Check, Coffee } from 'lucide-react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { isInClass, mayPresent, useClass } from '../../../base/class/class-store.ts';
import { Frame, RouteLink } from '../Frame.tsx';
import { Phrase } from '../prose/Prose.tsx';
import { libraryStore, type ListedLesson, refreshLectures } from '../state/library.ts';
import { progressOf } from '../state/progress.ts';
import { AddLesson, RemoveLesson } from './OwnLessons.tsx';
import { LectureCard } from '../lecture/LectureCard.tsx';
import styles from './List.module.css';

const isDoneWith = ({ id, digest, isDone }: ListedLesson): boolean =>
  isDone === true || progressOf(id, digest).isDone;

export function LessonList() {
  const { list, lectures } = useStore(libraryStore);
  const isTeacher = useClass(mayPresent);
  useEffect(() => {
    if (isTeacher) void refreshLectures();
  }, [isTeacher]);
  const doneCount = list.filter(isDoneWith).length;
  return (
    <Frame>
      <main className={styles['page']}>
        <h1>Lessons</h1>
        <p className={styles['lead']}>
          Short stories about caches and consistency. Predict what happens, see it happen, then
          repair it. A search through every order of events checks your answer.
        </p>
        <p className={styles['note']}>
          {doneCount} of {list.length} done. Your progress stays in this browser.
        </p>
        {isTeacher && lectures.map((lecture) => <LectureCard key={lecture.id} lecture={lecture} />)}
        <BuyCard />
        <ol className={styles['cards']} aria-label="Lessons">
          {list.map((lesson) => (
            <li key={lesson.id}>
              <Card lesson={lesson} />
              {isTeacher && !lesson.isBuiltIn && <RemoveLesson lesson={lesson} />}
            </li>
          ))}
        </ol>
        {isTeacher && <AddLesson />}
      </main>
    </Frame>
  );
}

/** Leads a presenter to the wall, and a follower to an open round. */
function BuyCard() {
  const isTeacher = useClass((state) => isInClass(state) && mayPresent(state));
  const isOpen = useClass(({ rounds }) => rounds?.current?.status === 'open');
  if (!isTeacher && !isOpen) return null;
  return (
    <RouteLink
      to={{ isBuying: true, view: isTeacher ? 'present' : undefined }}
      className={`${styles['card']} ${styles['buy']}`}
    >
      <span className={styles['number']}>
        <Coffee size={18} />
      </span>
      <b>Everybody buys a tea</b>
      <span className={styles['goal']}>
        {isTeacher
          ? 'Each phone runs the shop once, and the wall shows whose update was lost.'
          : 'A round is open.'}
      </span>
    </RouteLink>
  );
}

interface CardProps {
  readonly lesson: ListedLesson;
}

function Card({ lesson }: CardProps) {
  const { id, digest, number, title, minutes, isBuiltIn } = lesson;
  const { step } = progressOf(id, digest);
  const isDone = isDoneWith(lesson);

  const loaded = useStore(libraryStore).loaded.get(id);
  return (
    <RouteLink
      to={{ id }}
      place={{ step: isDone ? 1 : step }}
      className={styles['card']}
      data-done={isDone}
    >
      <span className={styles['number']}>{number ?? '+'}</span>
      <b lang={loaded?.language}>{title}</b>
      <span className={styles['goal']} lang={loaded?.language}>
        {loaded && <Phrase prose={loaded.goal} />}
      </span>
      <span className={styles['note']}>
        {minutes} min{!isBuiltIn && ' · added for this class'}
        {isDone ? (
          <strong>
            <Check size={16} /> Done
          </strong>
        ) : (
          step > 1 && <strong>Continue at step {step}</strong>
        )}
      </span>
    </RouteLink>
  );
}
