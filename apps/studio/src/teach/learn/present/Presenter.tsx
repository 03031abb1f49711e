/** A lesson on a projector. In a class, the followers go where this screen goes. */
import { hasTask, type Lesson } from '@stormglass/lessons';

import { useEffect, useLayoutEffect, useMemo } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { lead, stopLeading } from '../../../base/class/class-actions.ts';
import { classStore, mayPresent, useClass } from '../../../base/class/class-store.ts';
import { ClassNotice } from '../../../base/class/ClassNotice.tsx';
import { Invitation } from '../../../base/class/invite/Invitation.tsx';

import { usePageTitle } from '../../../base/ui/use-page-title.ts';
import { StepMarks, useMayPresent } from '../Frame.tsx';
import { type Script, scriptOf } from '../stage/script.ts';
import { digestOfLesson } from '../state/library.ts';
import { type Place, usePlace } from '../state/place-store.ts';
import { KeyList } from './KeyList.tsx';
import { Notes } from './Notes.tsx';
import { type Excerpt, hasStory, Presentation, stepOf } from './presentation.ts';
import { ListSlide, Slide } from './Slide.tsx';
import { useKeys } from './use-keys.ts';
import { useNotesWindow } from './use-notes-window.ts';
import { REVEALED, useVote, watchVotes } from './votes.ts';
import { Wall } from './Wall.tsx';
import { Header } from './Header.tsx';
import { useInLecture } from './in-lecture.ts';
import styles from './Presenter.module.css';

interface PresenterProps {
  readonly lesson: Lesson;
  /** Must not change between renders. */
  readonly onLeave: () => void;
  /** In a lecture. It must not change either. */
  readonly excerpt?: Excerpt | undefined;
  /** The lecture has come here from the item before, so the step begins at its first event. */
  readonly isBegun?: boolean;
}

function useLead(lesson: Lesson, place: Place, script: Script): void {
  const mayLead = useClass(mayPresent);
  const isMasked = script.maskIndex !== undefined;
  const {
    step,
    event,
    why,
    level = script.level,
    against = isMasked ? undefined : script.against,
  } = place;
  const revealed = lesson.steps[step - 1]?.answers === undefined ? undefined : 'reveal';
  const show = isMasked
    ? 'question'
    : place.show === 'cut' || place.show === 'caches'
      ? place.show
      : revealed;
  useLayoutEffect(() => {
    const digest = digestOfLesson(lesson);
    if (mayLead)
      lead({ lesson: { id: lesson.id, digest, step, event, level, against, show, why } });
  }, [mayLead, lesson, step, event, level, against, show, why]);
  // A lecture leads on with its next item.
  const isAlone = useInLecture() === undefined;
  useEffect(() => (isAlone ? stopLeading : undefined), [isAlone]);
}

export function Presenter({ lesson, onLeave, excerpt, isBegun = false }: PresenterProps) {
  const lecture = useInLecture();
  const presentation = useMemo(
    () => new Presentation(lesson, onLeave, excerpt),
    [lesson, onLeave, excerpt],
  );
  useLayoutEffect(() => {
    if (isBegun) presentation.begin();
  }, [presentation, isBegun]);
  useLayoutEffect(() => () => presentation.end(), [presentation]);
  const { mode, isBlank, isPlaying } = useStore(presentation.screen);
  const addressed = usePlace();
  const step = stepOf(lesson, addressed);
  const place = { ...addressed, step };
  const voted = useVote({ lesson: lesson.id, step });
  const vote = excerpt?.isTold ? REVEALED : voted;
  const isHidden = vote.status !== 'shown';
  const isTold = excerpt?.isTold === true;
  const script = useMemo(
    () => ({ ...scriptOf(lesson, step, isHidden), isTold }),
    [lesson, step, isHidden, isTold],
  );
  const [notes, openNotes] = useNotesWindow();
  const isAllowed = useMayPresent();
  const hasServer = useClass(mayPresent);
  const refuse = (refusal: string) => classStore.setState({ refusal });
  const press = (key: string, isHeld = false, isShifted = false) => {
    if (key === 'i' && !hasServer)
      refuse('An invitation needs a server. Start one with npm run class.');
    else if (lecture && (key === 'n' || key === 'u')) lecture.press(key);
    else if (key !== 'n') presentation.press(key, isHeld, isShifted);
    else if (!openNotes())
      refuse('The browser has blocked the notes. Allow pop-up windows for this page.');
  };
  const showSlide = () => presentation.screen.setState({ mode: 'slide' });
  usePageTitle((lecture ?? lesson).title);
  useKeys(lecture?.notes ?? notes, press);
  useLead(lesson, place, script);
  useEffect(() => (isAllowed ? watchVotes() : onLeave()), [isAllowed, onLeave]);
  return (
    <div className={styles['presenter']} data-blank={isBlank}>
      <Header onPress={press}>
        {lecture ? (
          <>
            <b>{lecture.title}</b>
            <span className="ellipsis">
              {lesson.number !== undefined && `Lesson ${lesson.number}, `}
              {lesson.title}
            </span>
          </>
        ) : (
          <>
            <span>Lesson {lesson.number}</span>
            <b className="ellipsis">{lesson.title}</b>
            <StepMarks step={step} count={lesson.steps.length} />
          </>
        )}
      </Header>
      {mode === 'keys' ? (
        <main>
          <div className={styles['slide']} data-keys>
            <h1>Keys</h1>
            <KeyList
              onPress={(key) => {
                showSlide();
                press(key);
              }}
            />
          </div>
        </main>
      ) : mode === 'wall' && hasTask(lesson) ? (
        <Wall lesson={lesson} presentation={presentation} />
      ) : hasStory(lesson, step) ? (
        <Slide
          lesson={lesson}
          place={place}
          script={script}
          vote={vote}
          isCounting={mode === 'hands'}
          isPlaying={isPlaying}
          excerpt={excerpt}
          onPress={press}
        />
      ) : (
        <ListSlide lesson={lesson} place={place} onPress={press} />
      )}
      {isBlank && (
        <button
          type="button"
          className={styles['blank']}
          aria-label="Blank. Show the lesson again"
          onClick={() => press('b')}
        />
      )}
      {mode === 'invitation' && <Invitation size="full" onClose={showSlide} />}
      {notes &&
        createPortal(
          <Notes lesson={lesson} step={step} vote={vote} onPress={press} />,
          notes.document.body,
        )}
      <ClassNotice />
    </div>
  );
}
