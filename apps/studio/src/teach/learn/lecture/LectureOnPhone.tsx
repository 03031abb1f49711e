/** A follower's page of a lecture's item that is neither a lesson nor a round. */
import type { Lecture } from '@stormglass/lessons';
import { Frame, RouteLink } from '../Frame.tsx';
import { Prose } from '../prose/Prose.tsx';
import { usePlace } from '../state/place-store.ts';
import { SlidePicture } from './SlidePicture.tsx';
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
  return (
    <Frame title={lecture.title}>
      <main className={styles['phone']} lang={lecture.language}>
        <h1>{item?.title ?? 'That was the lecture'}</h1>
        {slide && <Prose prose={slide.prose} />}
        {slide?.picture && (
          <SlidePicture slide={slide} isAnswerHidden={slide.answers !== undefined} isOnPhone />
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
