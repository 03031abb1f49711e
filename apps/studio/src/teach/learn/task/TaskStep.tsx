/** The two halves of a task: tries and hints in the text, program and counterexample on the stage. */
import { type LessonWithTask, plainText } from '@stormglass/lessons';
import { Lightbulb, Pencil } from 'lucide-react';
import { useMemo } from 'react';
import { announce } from '../../../base/class/announce.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { useIsNarrow } from '../use-is-narrow.ts';
import { Phrase } from '../prose/Prose.tsx';
import { StoryStage } from '../stage/Story.tsx';
import { changeProgress, useProgress } from '../state/progress.ts';
import { ProgramEditor, ProgramListing } from './Program.tsx';
import { shuffledTries } from './shuffled-tries.ts';
import { SolutionCard } from './SolutionCard.tsx';
import { ruleWords } from './task-words.ts';
import { submitLastTry, type TaskWork } from './use-task.ts';
import cards from '../Cards.module.css';
import layout from '../Player.module.css';
import styles from './Task.module.css';

interface TaskProps {
  readonly lesson: LessonWithTask;
  readonly task: TaskWork;
}

export function TaskText({ lesson, task }: TaskProps) {
  const offered = useMemo(() => shuffledTries(lesson), [lesson]);
  const { tries, hintsShown } = useProgress(lesson);
  const nextHint = lesson.hints[hintsShown];
  const showHint = () => {
    if (nextHint === undefined) return;
    changeProgress(lesson, () => ({ hintsShown: hintsShown + 1 }));
    submitLastTry(lesson);
    announce(plainText(nextHint));
  };
  const toggleWriting = () => task.select({ isWriting: !task.isWriting });
  return (
    <>
      <p className={layout['soft']}>
        Which change holds in <strong>every</strong> order of events?
      </p>
      <ul className={cards['cards']} aria-label="Tries">
        {offered.map((each) => {
          const isOpen = !task.isWriting && task.solution === each.solution;
          const toggle = () =>
            isOpen ? task.select({ isWriting: false }) : void task.attempt(each.solution, false);
          return (
            <li key={each.hash}>
              <SolutionCard
                {...each}
                lesson={lesson}
                search={task.searchOf(each.solution)}
                isOpen={isOpen}
                onPress={toggle}
                onContinue={() => void task.attempt(each.solution, false)}
              />
            </li>
          );
        })}
      </ul>
      {hintsShown > 0 && (
        <ol className={styles['hints']} aria-label="Hints" lang={lesson.language}>
          {lesson.hints.slice(0, hintsShown).map((hint, index) => (
            <li key={index}>
              <Phrase prose={hint} />
            </li>
          ))}
        </ol>
      )}
      <div className={layout['row']}>
        <TouchButton variant="plain" aria-expanded={task.isWriting} onClick={toggleWriting}>
          <Pencil size={16} />
          Write it yourself
        </TouchButton>
        {tries.length > 0 && (
          <TouchButton variant="plain" aria-disabled={nextHint === undefined} onClick={showHint}>
            <Lightbulb size={16} />
            {nextHint === undefined
              ? 'No more hints'
              : `Hint ${hintsShown + 1} of ${lesson.hints.length}`}
          </TouchButton>
        )}
      </div>
    </>
  );
}

export function TaskStage({ lesson, task }: TaskProps) {
  const { isWriting, solution, shared, editor } = task;
  const isNarrow = useIsNarrow();
  const search = task.searchOf(solution);
  const grade = search?.status === 'done' ? search.grade : undefined;
  const story = !isNarrow && grade?.verdict === 'broken' && (
    <div className={styles['story']}>
      <StoryStage key={solution} lines={grade.schedule} level={grade.level} />
    </div>
  );
  if (story && !isWriting) return story;
  return (
    <>
      <section className={layout['panel']}>
        <h2>The rules</h2>
        <ul className={styles['rules']}>
          {lesson.task.rules.map((rule) => (
            <li key={rule.text}>
              <Phrase prose={ruleWords(rule)} />
            </li>
          ))}
        </ul>
        {lesson.task.variants.length > 0 && (
          <p className={layout['small']}>
            A solution must also work in these variants:{' '}
            <span lang={lesson.language}>
              {lesson.task.variants.map(({ title }) => title).join('; ')}
            </span>
            .
          </p>
        )}
      </section>
      {isWriting ? (
        <ProgramEditor
          key={shared}
          lesson={lesson}
          shared={shared}
          field={editor}
          onSearch={(text) => void task.attempt(text, true)}
        />
      ) : (
        <ProgramListing task={lesson.task} solution={solution ?? ''} />
      )}
      {isWriting && solution !== undefined && (
        <SolutionCard
          lesson={lesson}
          title="Your solution"
          solution={solution}
          search={search}
          isOpen
          onPress={() => task.select({ isWriting })}
          onContinue={() => void task.attempt(solution, true)}
        />
      )}
      {story}
    </>
  );
}
