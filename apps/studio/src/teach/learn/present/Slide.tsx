/** One step on the wall, with its question and its footer. */
import { hasTask, type Lesson, plainText } from '@stormglass/lessons';
import { useMemo } from 'react';
import { numberOf } from '../../../base/class/AnswerGroup.tsx';
import { isInClass, useClass } from '../../../base/class/class-store.ts';
import { Invitation } from '../../../base/class/invite/Invitation.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { Phrase } from '../prose/Prose.tsx';
import { hasNamedPicture, type Script } from '../stage/script.ts';
import { showsCut, showsRule, useScene } from '../stage/use-scene.ts';
import { INTRO, type Place } from '../state/place-store.ts';
import { shuffledTries } from '../task/shuffled-tries.ts';
import { Ballot, Explanation } from './Ballot.tsx';
import { DueButtons, Footer } from './Footer.tsx';
import { listButtons, nextStepWords, turnoutWords, voteButtons, voteWords } from './next-words.ts';
import { headlineOfPicture, originOf } from './picture-words.tsx';
import { isLongHeadline, longestTextOf, slideWordsOf } from './slide-words.ts';
import { ChosenDifference, SlidePictures } from './StorySlide.tsx';
import { type Vote } from './votes.ts';
import { AnswerNotes } from './Notes.tsx';
import { type Excerpt } from './presentation.ts';
import styles from './Presenter.module.css';

interface SlideProps {
  readonly lesson: Lesson;
  readonly place: Place;
  readonly script: Script;
  readonly vote: Vote;
  readonly isCounting: boolean;
  readonly isPlaying: boolean;
  readonly excerpt: Excerpt | undefined;
  readonly onPress: (key: string) => void;
}

export function Slide(props: SlideProps) {
  const { lesson, place, script, vote, isCounting, isPlaying, excerpt, onPress } = props;
  const { scene, failure } = useScene(script, place);
  const here = useClass(({ people }) => people?.here ?? 0);
  const hasClass = useClass(isInClass);
  const room = useMemo(() => longestTextOf(lesson, excerpt), [lesson, excerpt]);
  const step = lesson.steps[place.step - 1];
  if (step === undefined) return null;
  const intro = place.show === INTRO ? excerpt?.intro : undefined;
  const isTold = excerpt?.isTold === true;
  const answers = isTold || intro ? undefined : step.answers;
  const isAsking = answers !== undefined && vote.status !== 'shown';
  const isOver = scene?.script === script && !isPlaying && scene.event === scene.rows.length;
  const words = intro
    ? { headline: intro.title, prose: intro.prose }
    : slideWordsOf(step, isTold, isOver);
  const against = scene?.stories[1]?.level;
  const isLevelChosen =
    against !== undefined && ![script.against, excerpt?.against].includes(against);
  const coming = isPlaying || script.timing ? undefined : scene?.rows[scene.event]?.head;
  const lastNumber = numberOf((step.answers?.length ?? 1) - 1);
  const footerWords = () => {
    if (isCounting) return `1 to ${lastNumber} add a hand, Backspace takes one back. Esc ends.`;
    if (isAsking) return voteWords(vote, here);
    if (intro) return `Next: ${plainText(step.title)}`;
    if (coming !== undefined) return `Next: ${coming.text}`;
    if (place.isOwnLevelFirst && script.against)
      return `Next: the same story at ${levelWords(excerpt?.against ?? script.against)}`;
    if (excerpt === undefined) return nextStepWords(lesson, place.step);
    const next = lesson.steps[(excerpt.steps.find((candidate) => candidate > place.step) ?? 0) - 1];
    return next === undefined ? '' : `Next: ${plainText(next.title)}`;
  };
  const hasVoteHint = isCounting || vote.isRepeat || vote.status === 'closed';
  const voteAside = () => {
    if (hasVoteHint) return <p>{footerWords()}</p>;
    if (!hasClass || vote.status !== 'open') return undefined;
    return (
      <div className={styles['invitation']}>
        <Invitation size="small" />
      </div>
    );
  };
  return (
    <>
      <main lang={lesson.language} aria-busy={scene?.script !== script || isPlaying}>
        <div className={styles['slide']} data-story>
          <div className={styles['head']}>
            <h1 data-long={isLongHeadline(words.headline) || undefined}>
              {(!intro && !answers && headlineOfPicture(step.picture)) || (
                <Phrase prose={words.headline} />
              )}
            </h1>
            <small data-testid="turnout">
              {(isAsking && turnoutWords(vote, here)) || originOf(step.picture)}
            </small>
          </div>
          <div className={styles['words']} data-room={script.timing ? '' : room}>
            <div>
              {scene && isLevelChosen ? (
                <ChosenDifference scene={scene} />
              ) : answers && !isAsking ? (
                <Explanation answers={answers} />
              ) : (
                <Phrase prose={words.prose} />
              )}
              {/* These pictures have no heading that could take the hint. */}
              {isAsking && hasVoteHint && hasNamedPicture(script) && <b> {footerWords()}</b>}
            </div>
          </div>
          {failure !== undefined && <p role="alert">This story cannot be played. {failure}</p>}
          {scene === undefined && failure === undefined && <p>Starting the simulator…</p>}
          {scene && (
            <SlidePictures
              scene={scene}
              showsCut={!intro && showsCut(scene.script, place)}
              hasRule={showsRule(scene.script, place)}
              anomalies={lesson.where.map(({ claim }) => claim)}
              aside={isAsking ? voteAside() : undefined}
            />
          )}
        </div>
      </main>
      <Footer
        sentence={footerWords()}
        ballot={
          answers && <Ballot answers={answers} vote={vote} isCounting={isCounting} isInFooter />
        }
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
    step !== undefined && hasTask(lesson)
      ? shuffledTries(lesson).map(({ title }) => title)
      : lesson.remember;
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
