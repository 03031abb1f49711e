/** The picture of a step's story on a slide. */
import type { Claim } from '@stormglass/lessons';
import type { ReactNode } from 'react';
import { levelWords } from '../../../base/text/levels.ts';
import { EventTable } from '../stage/EventTable.tsx';
import { NamedPicture } from '../stage/NamedPicture.tsx';
import { hasNamedPicture } from '../stage/script.ts';
import { isDifferent, reasonOf } from '../stage/rows.ts';
import { StoryPicture } from '../stage/StoryPicture.tsx';
import type { Scene } from '../stage/scene.ts';
import { MeasuredBeside, Timing, TimingDials } from '../stage/late-parts.tsx';
import styles from './Presenter.module.css';

interface SlidePicturesProps {
  readonly scene: Scene;
  readonly anomalies?: readonly Claim[];
  readonly showsCut?: boolean;
  /** Stands at the end of the stage's heading. */
  readonly aside?: ReactNode;
  readonly hasRule?: boolean;
}

export function SlidePictures({
  scene,
  anomalies = [],
  showsCut = false,
  aside,
  hasRule = false,
}: SlidePicturesProps) {
  const [{ timing }, [first]] = [scene.script, scene.stories];
  if (timing !== undefined && first !== undefined)
    return (
      <div className={styles['picture']} data-times>
        <Timing block={timing} script={scene.script} story={first} />
        {(timing.tripMs ?? timing.reads) !== undefined && (
          <div data-dials>
            <TimingDials block={timing} />
            <MeasuredBeside block={timing} />
          </div>
        )}
      </div>
    );
  // A second level replays in place of the first.
  const side = scene.stories.length - 1;
  const story = scene.stories[side];
  return (
    <div className={styles['picture']}>
      {hasNamedPicture(scene.script) ? (
        <NamedPicture scene={scene} />
      ) : (
        story && (
          <StoryPicture
            {...{ scene, story, side, anomalies, showsCut, aside }}
            rule={hasRule ? {} : undefined}
            isSlide
          />
        )
      )}
      {story && (
        <div className="visually-hidden">
          <EventTable scene={scene} variant="plain" />
        </div>
      )}
    </div>
  );
}

/** Replaces the step's text at a level that the presenter has chosen, which that text is not about. */
export function ChosenDifference({ scene: { rows, stories } }: { readonly scene: Scene }) {
  const against = stories[1]?.level;
  if (against === undefined) return null;
  const row = rows.find(isDifferent);
  if (row === undefined) return `No difference at ${levelWords(against)}.`;
  return (
    <>
      <b>First difference: {row.head.text}.</b> {reasonOf(row.cells[1])}
    </>
  );
}
