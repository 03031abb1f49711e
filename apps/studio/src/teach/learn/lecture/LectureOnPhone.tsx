/** A follower's page of a lecture's item that is neither a lesson nor a round. */
import type { Lecture } from '@stormglass/lessons';
import { Frame, RouteLink } from '../Frame.tsx';
import { Prose } from '../prose/Prose.tsx';
import { usePlace } from '../state/place-store.ts';
import { SlidePicture } from './SlidePicture.tsx';
import { answer } from '../../../base/class/class-actions.ts';
import { useClass } from '../../../base/class/class-store.ts';
import { Answers } from '../player/Answers.tsx';
import { ledView, voteAt } from '../player/question-view.ts';
import { voteIdOf } from './outline.ts';
import styles from './Lecture.module.css';

export function LectureOnPhone({
  lecture,
  item: number,
}: {
  readonly lecture: Lecture;
  readonly item: number;
}) {
  const item = lecture.items[number - 1];
  const { step } = usePlace();
  const slide = item?.slides[step - 1];
  const state = useClass((all) => all);
  const view = ledView(voteAt(state, voteIdOf(lecture, number), step), state.mine);
  return (
    <Frame title={lecture.title}>
      <main className={styles['phone']} lang={lecture.language}>
        <h1>{item?.title ?? 'That was the lecture'}</h1>
        {slide && <Prose prose={slide.prose} />}
        {slide?.picture && (
          <SlidePicture
            slide={slide}
            isAnswerHidden={slide.answers !== undefined && view.status !== 'revealed'}
            isOnPhone
          />
        )}
        {slide?.answers && (
          <Answers
            label={item?.title ?? ''}
            answers={slide.answers}
            view={view}
            onChoose={answer}
          />
        )}
        {item && !slide && (
          <p lang="en">
            This part is on the projector. This page follows when the lecture continues.
          </p>
        )}
        {!item && (
          <RouteLink to={{}} lang="en">
            All lessons
          </RouteLink>
        )}
      </main>
    </Frame>
  );
}
