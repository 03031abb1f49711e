/** A slide that the lecture draws itself: a text, a question, or the way to another screen. */
import type { Answer, TextSlide } from '@stormglass/lessons';
import { type ReactNode, useState } from 'react';
import { useClass } from '../../../base/class/class-store.ts';
import { ClassNotice } from '../../../base/class/ClassNotice.tsx';
import { Invitation } from '../../../base/class/invite/Invitation.tsx';
import { Ballot, Explanation } from '../present/Ballot.tsx';
import { DueButtons, Footer } from '../present/Footer.tsx';
import { Header } from '../present/Header.tsx';
import type { InLecture } from '../present/in-lecture.ts';
import { KeyList } from '../present/KeyList.tsx';
import { voteButtons, voteWords } from '../present/next-words.ts';
import { AnswerNotes } from '../present/Notes.tsx';
import { headlineOfPicture, originOf } from '../present/picture-words.tsx';
import { BACK_KEYS, NEXT_KEYS, useKeys } from '../present/use-keys.ts';
import { countHand, pressVoteKey, type Subject, useVote } from '../present/votes.ts';
import { SlidePicture } from './SlidePicture.tsx';
import frame from '../present/Presenter.module.css';
import styles from './Lecture.module.css';

interface OwnSlideProps {
  readonly lecture: InLecture;
  readonly title: string;
  readonly language: string | undefined;
  readonly question?:
    | { readonly subject: Subject; readonly answers: readonly Answer[] }
    | undefined;
  /** The filled button, and for the notes what it does. Empty: it goes to the next item. */
  readonly label?: string;
  readonly due?: string;
  readonly isBusy?: boolean;
  /** The lecture's title slide. */
  readonly isTitle?: boolean;
  /** If this slide has a picture, the children stand above it. */
  readonly slide?: TextSlide | undefined;
  readonly onMove: (direction: 1 | -1) => void;
  readonly onLeave: () => void;
  readonly children: ReactNode;
}

const NO_QUESTION: Subject = { lesson: '', step: 0 };
const modeOfKey: Readonly<Record<string, Mode>> = { b: 'blank', i: 'invitation', '?': 'keys' };

type Mode = 'blank' | 'invitation' | 'keys' | 'hands';

export function OwnSlide(props: OwnSlideProps) {
  const { lecture, question, slide, label = 'Continue', due = '', onMove } = props;
  const [mode, setMode] = useState<Mode>();
  const here = useClass(({ people }) => people?.here ?? 0);
  const vote = useVote(question?.subject ?? NO_QUESTION);
  const isAsking = question !== undefined && vote.status !== 'shown';
  const press = (key: string, isHeld = false) => {
    if (mode === 'blank') return setMode(undefined);
    if (mode === 'hands' && question && countHand(question.subject, key, question.answers.length))
      return;
    if (key === 'Escape') return mode === undefined ? props.onLeave() : setMode(undefined);
    if (key === 'n' || key === 'u') return lecture.press(key);
    if (Object.hasOwn(modeOfKey, key))
      return setMode(mode === modeOfKey[key] ? undefined : modeOfKey[key]);
    const isNext = NEXT_KEYS.includes(key);
    if (isNext && !isAsking) return onMove(1);
    if (BACK_KEYS.includes(key) && vote.status !== 'open') return onMove(-1);
    // A held key stops at the question, or it would reveal the answer before anybody has voted.
    const asked = isNext && !isHeld ? (vote.status === 'ready' ? 'q' : 'r') : key;
    if (question === undefined || !['q', 'r', 't', 'h'].includes(asked)) return;
    pressVoteKey(question.subject, asked);
    setMode(asked === 'h' && mode !== 'hands' ? 'hands' : undefined);
  };
  useKeys(lecture.notes, press);
  return (
    <div className={frame['presenter']} data-blank={mode === 'blank'}>
      <Header onPress={press}>
        <b className="ellipsis">{lecture.title}</b>
      </Header>
      <main lang={props.language} aria-busy={props.isBusy}>
        {mode === 'keys' ? (
          <div className={frame['slide']} data-keys>
            <h1>Keys</h1>
            <KeyList
              onPress={(key) => {
                setMode(undefined);
                press(key);
              }}
            />
          </div>
        ) : slide?.picture ? (
          <div className={frame['slide']} data-story>
            <div className={frame['head']}>
              <h1>{(!question && headlineOfPicture(slide.picture)) || props.title}</h1>
              <small>{originOf(slide.picture)}</small>
            </div>
            <div className={frame['words']}>
              <div>
                {question && !isAsking ? (
                  <Explanation answers={question.answers} />
                ) : (
                  props.children
                )}
              </div>
            </div>
            <SlidePicture slide={slide} isAnswerHidden={isAsking} />
          </div>
        ) : (
          <div
            className={`${frame['slide']} ${styles['text']}`}
            data-question={question && true}
            data-title={props.isTitle || undefined}
          >
            <h1>{props.title}</h1>
            <div>{props.children}</div>
            {question && !isAsking && <Explanation answers={question.answers} />}
            {question && (
              <Ballot answers={question.answers} vote={vote} isCounting={mode === 'hands'} />
            )}
          </div>
        )}
      </main>
      <Footer
        sentence={isAsking ? voteWords(vote, here) : due}
        ballot={
          slide?.picture &&
          question && (
            <Ballot
              answers={question.answers}
              vote={vote}
              isCounting={mode === 'hands'}
              isInFooter
            />
          )
        }
        notes={question && <AnswerNotes answers={question.answers} vote={vote} />}
      >
        <DueButtons
          buttons={isAsking ? voteButtons[vote.status] : [['ArrowRight', label]]}
          onPress={press}
        />
      </Footer>
      {mode === 'blank' && (
        <button
          type="button"
          className={frame['blank']}
          aria-label="Blank. Show the lecture again"
          onClick={() => press('b')}
        />
      )}
      {mode === 'invitation' && <Invitation size="full" onClose={() => setMode(undefined)} />}
      <ClassNotice />
    </div>
  );
}
