/** One lesson, step by step: the text beside the stage, or both in one column. */
import { hasTask, type Lesson } from '@stormglass/lessons';
import { ChevronLeft, Eye } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { announce } from '../../../base/class/announce.ts';
import { goAside } from '../../../base/class/aside.ts';
import { reportStep } from '../../../base/class/class-actions.ts';
import { isWithPresenter, useClass } from '../../../base/class/class-store.ts';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { isPacked } from '../page-parts.ts';
import { Frame, LessonTools, useMayPresent } from '../Frame.tsx';
import { Phrase, Prose } from '../prose/Prose.tsx';
import { questionOf } from '../prose/question-of.ts';
import { Stage, StageButtons, StageReasons } from '../stage/Stage.tsx';
import { libraryStore } from '../state/library.ts';
import { INTRO, type Place, usePlace } from '../state/place-store.ts';
import { changeProgress, useProgress } from '../state/progress.ts';
import { navigate } from '../state/route.ts';
import { TaskStage, TaskText } from '../task/TaskStep.tsx';
import { useTask } from '../task/use-task.ts';
import { Answers } from './Answers.tsx';
import { Conclusion, Remember } from './Conclusion.tsx';
import { EarlierQuestion } from './EarlierQuestion.tsx';
import { useIsNarrow } from '../use-is-narrow.ts';
import { useNarration } from './use-narration.ts';
import { useQuestion } from './use-question.ts';
import { scriptOf } from '../stage/script.ts';
import { showsRule } from '../stage/use-scene.ts';
import styles from '../Player.module.css';

const TRIES_BEFORE_SHOW_ME = 3;

function lessonAfter({ id }: Lesson): string | undefined {
  const { list } = libraryStore.getState();
  return list.find((_, index) => list[index - 1]?.id === id)?.id;
}

function nextLabel(lesson: Lesson, step: number, isGivingUp: boolean): string {
  if (step < lesson.steps.length)
    return step + 1 === lesson.task?.step ? 'On to your turn' : 'Next';
  if (step === lesson.steps.length && !hasTask(lesson)) return 'To the summary';
  if (step === lesson.steps.length) return isGivingUp ? 'Show me' : 'Why does it hold?';
  if (isPacked) return 'Back to step 1';
  return lessonAfter(lesson) === undefined ? 'All lessons' : 'Next lesson';
}

export function Player({ lesson }: { readonly lesson: Lesson }) {
  const { id, steps } = lesson;
  const place = usePlace();
  const { isDone, tries } = useProgress(lesson);
  const isNarrow = useIsNarrow();
  const isLed = useClass(isWithPresenter);
  const ledStep =
    useClass(({ lead }) => (lead?.at?.lesson?.id === id ? lead.at.lesson.step : 0)) ?? 0;
  const isRevealOpen = isDone || ledStep > steps.length || !hasTask(lesson);
  const number = Math.min(place.step, steps.length + (isRevealOpen ? 1 : 0));
  const step = steps[number - 1];
  const taskStep = lesson.task?.step ?? steps.length + 1;
  const isTask = hasTask(lesson) && number === taskStep;
  const question = useQuestion(lesson, number);
  const task = useTask(lesson);
  const isAnswerHidden = question !== undefined && question.view.status !== 'revealed';
  const isBeforeReveal = number === steps.length && !isRevealOpen;
  const isGivingUp = isBeforeReveal && tries.length >= TRIES_BEFORE_SHOW_ME;
  const taskLock = isBeforeReveal && !isGivingUp ? 'First find a change that holds.' : undefined;
  const reveal = question?.reveal;
  const lock = isAnswerHidden && reveal === undefined ? question.note : taskLock;

  const heading = useRef<HTMLHeadingElement>(null);
  const stageBox = useRef<HTMLDivElement>(null);
  const move = (to: Place) => {
    goAside();
    navigate({ id }, to);
  };
  const turnTo = (target: number) => {
    move({ step: target, why: place.why || undefined });
    // The focus stays on Next as long as there is nothing else to do.
    const isReadOnly = target < taskStep && steps[target - 1]?.answers === undefined;
    if (!isReadOnly || !document.activeElement?.closest('footer')) heading.current?.focus();
  };
  const back = () => number > 1 && turnTo(number - 1);
  const next = () => {
    if (reveal !== undefined) return reveal();
    if (lock === undefined) return turnTo(number + 1);
    announce(lock, 'question');
    document.querySelector('[role="radiogroup"]')?.scrollIntoView({ block: 'nearest' });
  };
  const pressNext = () => {
    if (isLed) return goAside();
    if (step === undefined)
      return navigate({ id: isPacked ? id : lessonAfter(lesson) }, { step: 1 });
    if (isGivingUp) changeProgress(lesson, () => ({ isDone: true }));
    next();
  };
  const isPresenter = useMayPresent();
  useCommandKeys({
    'next-step': () => step !== undefined && !isGivingUp && next(),
    'previous-step': back,
    present: () => isPresenter && navigate({ id, view: 'present' }),
    why: () =>
      move({
        ...place,
        step: number,
        why: !showsRule(scriptOf(lesson, number, isAnswerHidden), place),
        show: undefined,
      }),
  });
  useNarration(lesson, number, question);
  useLayoutEffect(() => {
    stageBox.current?.scrollTo(0, 0);
    for (let box = heading.current?.parentElement; box; box = box.parentElement) box.scrollTo(0, 0);
  }, [number]);
  useEffect(() => {
    changeProgress(lesson, () => ({ step: Math.min(number, lesson.steps.length) }));
    // Without a task, a lesson is done when its summary is reached.
    if (!hasTask(lesson) && number > lesson.steps.length)
      changeProgress(lesson, () => ({ isDone: true }));
    reportStep(number);
    return () => reportStep(undefined);
  }, [lesson, number]);

  const staged = { lesson, place: { ...place, step: number }, isAnswerHidden, onPlace: move };
  const hasStory = step !== undefined && !isTask;
  const stage =
    step === undefined ? (
      <Conclusion lesson={lesson} />
    ) : isTask ? (
      <TaskStage lesson={lesson} task={task} />
    ) : (
      <Stage {...staged} />
    );
  const isNoteInFooter = question === undefined || question.view.status === 'alone';
  return (
    <Frame
      lesson={lesson}
      step={number}
      actions={hasStory && !isNarrow && <StageButtons {...staged} />}
    >
      <main className={styles['player']}>
        <div className={styles['text']} tabIndex={0} role="region" aria-label="Lesson">
          {!isNarrow && step && (
            <p className={styles['place']}>
              {lesson.number !== undefined && `Lesson ${lesson.number} · `}Step {number} of{' '}
              {steps.length}
            </p>
          )}
          <h1 ref={heading} tabIndex={-1} lang={step && lesson.language}>
            <Phrase prose={step?.title ?? (hasTask(lesson) ? 'Why it holds' : 'Summary')} />
          </h1>
          <div className={styles['stack']} lang={lesson.language}>
            {isLed && place.show === INTRO ? (
              <p lang="en">The introduction is on the projector.</p>
            ) : (
              <Prose prose={step?.prose ?? lesson.reveal} />
            )}
          </div>
          {step === undefined && <Remember lesson={lesson} />}
          {isTask && <TaskText lesson={lesson} task={task} />}
          {isNarrow && stage}
          {step && question && (
            <Answers
              label={questionOf(step)}
              answers={question.answers}
              view={question.view}
              onChoose={question.choose}
            />
          )}
          {lock !== undefined && !isNoteInFooter && (
            <p id="lock" className={styles['soft']}>
              {lock}
            </p>
          )}
          {!isNarrow && !question && number < taskStep && (
            <EarlierQuestion lesson={lesson} step={number} />
          )}
          {hasStory && isNarrow && <StageButtons {...staged} />}
          {number === 1 && <About lesson={lesson} />}
          {hasStory && number > 1 && <StageReasons {...staged} />}
          {isNarrow && (number === 1 || step === undefined) && (
            <div className={styles['row']}>
              <LessonTools lesson={lesson} />
            </div>
          )}
        </div>
        <footer className={styles['footer']} data-voting={isLed && question?.tally !== undefined}>
          {question?.tally !== undefined && (
            <p>
              <span>
                Step {number} of {steps.length}
              </span>{' '}
              <span>{question.tally}</span>
            </p>
          )}
          {lock !== undefined && isNoteInFooter && !isLed && <p id="lock">{lock}</p>}
          <div>
            {!isLed && (
              <TouchButton aria-label="Back" aria-disabled={number === 1} onClick={back}>
                <ChevronLeft size={20} />
              </TouchButton>
            )}
            <TouchButton
              variant={isLed || isGivingUp ? 'outline' : 'primary'}
              {...(!isLed &&
                lock !== undefined && { 'aria-disabled': true, 'aria-describedby': 'lock' })}
              onClick={pressNext}
            >
              {isLed && <Eye size={18} />}
              {isLed
                ? 'Look around by myself'
                : reveal
                  ? 'Show the answer'
                  : nextLabel(lesson, number, isGivingUp)}
            </TouchButton>
          </div>
        </footer>
        {!isNarrow && (
          <div
            ref={stageBox}
            className={styles['stage']}
            tabIndex={0}
            role="region"
            aria-label="Stage"
          >
            {stage}
          </div>
        )}
      </main>
    </Frame>
  );
}

function About({ lesson: { people, goal, minutes, language } }: { readonly lesson: Lesson }) {
  return (
    <dl className={styles['about']}>
      {people !== undefined && (
        <>
          <dt>Who is who</dt>
          <dd lang={language}>
            <Phrase prose={people} />
          </dd>
        </>
      )}
      <dt>In {minutes} minutes</dt>
      <dd lang={language}>
        <Phrase prose={goal} />
      </dd>
    </dl>
  );
}
