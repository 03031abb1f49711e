/** One step on the wall, with its question and its footer. */
import { type Lesson, plainText } from '@stormglass/lessons';
import { numberOf } from '../../../base/class/AnswerGroup.tsx';
import { useClass } from '../../../base/class/class-store.ts';

import { Phrase } from '../prose/Prose.tsx';
import { questionOf } from '../prose/question-of.ts';
import type { Script } from '../stage/script.ts';
import { showsRule, useScene } from '../stage/use-scene.ts';
import type { Place } from '../state/place-store.ts';
import { shuffledTries } from '../task/shuffled-tries.ts';
import { Ballot, Explanation } from './Ballot.tsx';
import { DueButtons, Footer } from './Footer.tsx';
import { listButtons, nextStepWords, voteButtons, voteWords } from './next-words.ts';
import { SlidePictures, Words } from './StorySlide.tsx';
import { type Vote } from './votes.ts';
import { AnswerNotes } from './Notes.tsx';
import type { Excerpt } from './presentation.ts';
import styles from './Presenter.module.css';

/** A longer question would take a second line from the picture; the text below has it too. */
const HEADING_LENGTH_MAX = 36;

interface SlideProps {
  readonly lesson: Lesson;
  readonly place: Place;
  readonly script: Script;
  readonly vote: Vote;
  readonly isCounting: boolean;
  readonly excerpt: Excerpt | undefined;
  readonly onPress: (key: string) => void;
}

export function Slide({ lesson, place, script, vote, isCounting, excerpt, onPress }: SlideProps) {
  const { scene, failure } = useScene(script, place);
  const here = useClass(({ people }) => people?.here ?? 0);
  const step = lesson.steps[place.step - 1];
  if (step === undefined) return null;
  const isMasked = script.maskIndex !== undefined;
  const question = step.answers && questionOf(step);
  const hasRule = showsRule(script, place);
  const showsCut = !isMasked && !hasRule && place.show === 'cut';
  const isCompared = (scene?.stories.length ?? 1) > 1 && !hasRule;
  // The rule, the cut and another level need the room of the answers, unless that level is the answer.
  const answers =
    hasRule || showsCut || (isCompared && script.against === undefined) ? undefined : step.answers;
  const coming = script.timing ? undefined : scene?.rows[scene.event]?.head;
  const lastNumber = numberOf((step.answers?.length ?? 1) - 1);
  const isAsking = isMasked && (coming === undefined || vote.status !== 'ready');
  const footerWords = () => {
    if (isCounting) return `1 to ${lastNumber} add a hand, Backspace takes one back. Esc ends.`;
    if (isAsking) return voteWords(vote, here);
    if (coming !== undefined) return `Next: ${coming.text}`;
    if (excerpt === undefined) return nextStepWords(lesson, place.step);
    const next = lesson.steps[(excerpt.steps.find((candidate) => candidate > place.step) ?? 0) - 1];
    return next === undefined ? '' : `Next: ${plainText(next.title)}`;
  };
  return (
    <>
      <main lang={lesson.language} aria-busy={scene?.script !== script}>
        <div className={styles['slide']}>
          <div className={styles['head']}>
            <h1>
              {question !== undefined && question.length <= HEADING_LENGTH_MAX ? (
                question
              ) : (
                <Phrase prose={step.title} />
              )}
            </h1>
            {/* The cut has its own sentence. */}
            {scene && !showsCut && (
              <div>
                {answers && vote.status === 'shown' && coming === undefined ? (
                  <Explanation answers={answers} vote={vote} />
                ) : (
                  <Words step={step} scene={scene} />
                )}
              </div>
            )}
          </div>
          {failure !== undefined && <p role="alert">This story cannot be played. {failure}</p>}
          {scene === undefined && failure === undefined && <p>Starting the simulator…</p>}
          {scene && (
            <SlidePictures
              scene={scene}
              showsCut={showsCut}
              hasRule={hasRule}
              anomalies={lesson.where.map(({ claim }) => claim)}
            />
          )}
          {answers && <Ballot answers={answers} vote={vote} isCounting={isCounting} />}
        </div>
      </main>
      <Footer
        sentence={footerWords()}
        notes={step.answers && <AnswerNotes answers={step.answers} vote={vote} />}
      >
        <DueButtons buttons={voteButtons[isAsking ? vote.status : 'shown']} onPress={onPress} />
      </Footer>
    </>
  );
}

/** The task with its tries, or after the last step the things to remember. */
export function ListSlide({
  lesson,
  place,
  onPress,
}: Pick<SlideProps, 'lesson' | 'place' | 'onPress'>) {
  const step = lesson.steps[place.step - 1];
  const items =
    step === undefined ? lesson.remember : shuffledTries(lesson).map(({ title }) => title);
  return (
    <>
      <main lang={lesson.language}>
        <div className={styles['slide']}>
          <h1>
            <Phrase prose={step?.title ?? 'Remember'} />
          </h1>
          <ul className={styles['list']}>
            {items.map((item, index) => (
              <li key={index}>
                <Phrase prose={item} />
              </li>
            ))}
          </ul>
          <div className={styles['sentence']}>
            <Phrase prose={step?.prose ?? lesson.goal} />
          </div>
        </div>
      </main>
      <Footer sentence={nextStepWords(lesson, place.step)}>
        <DueButtons buttons={listButtons(lesson, place.step)} onPress={onPress} />
      </Footer>
    </>
  );
}
