/** The picture of a step's story, and the words below it. */
import type { Claim, Step } from '@stormglass/lessons';
import { levelWords } from '../../../base/text/levels.ts';
import { Phrase } from '../prose/Prose.tsx';
import { EventTable } from '../stage/EventTable.tsx';
import { isDifferent, reasonOf } from '../stage/rows.ts';
import { StoryPicture } from '../stage/StoryPicture.tsx';
import type { Scene } from '../stage/use-scene.ts';
import styles from './Presenter.module.css';

interface SlidePicturesProps {
  readonly scene: Scene;
  readonly anomalies?: readonly Claim[];
  readonly showsCut?: boolean;
  /** Whether something else takes a part of the width. */
  readonly isNarrow: boolean;
}

export function SlidePictures({
  scene,
  anomalies = [],
  showsCut = false,
  isNarrow,
}: SlidePicturesProps) {
  const isCompared = scene.stories.length > 1;
  const isSmall = isNarrow || isCompared;
  const isTiny = isNarrow && isCompared;
  const room = {
    panes: isSmall ? 1 : 2,
    lines: isTiny ? 1 : 2,
    caches: isTiny ? 1 : isSmall ? 2 : 3,
    keys: isTiny ? 1 : 2,
    isSlide: true,
  };
  return (
    <div className={styles['picture']} data-compared={isCompared || undefined}>
      {scene.stories.map((story, side) => (
        <StoryPicture
          key={side}
          scene={scene}
          story={story}
          side={side}
          anomalies={anomalies}
          showsCut={showsCut}
          room={room}
        />
      ))}
      <div className="visually-hidden">
        <EventTable scene={scene} variant="plain" />
      </div>
    </div>
  );
}

export function StorySlide({ step, ...pictures }: SlidePicturesProps & { readonly step: Step }) {
  return (
    <>
      <SlidePictures {...pictures} />
      {/* The cut has its own sentence. */}
      {pictures.showsCut !== true && (
        <div className={styles['sentence']}>
          <Words step={step} scene={pictures.scene} />
        </div>
      )}
    </>
  );
}

/** The step's own text says how the story ends, so it waits for the last event. */
function Words({
  step,
  scene: { rows, event, stories, script },
}: {
  readonly step: Step;
  readonly scene: Scene;
}) {
  const head = rows[event - 1]?.head;
  if (head !== undefined && event < rows.length) {
    return (
      <>
        <b>
          {head.text}
          {head.value && `: ${head.value}`}.
        </b>{' '}
        {head.event?.caption ?? reasonOf(head)}
      </>
    );
  }
  const against = stories[1]?.level;
  if (against === undefined || against === script.against) return <Phrase prose={step.prose} />;
  const row = rows.find(isDifferent);
  if (row === undefined) return `No difference at ${levelWords(against)}.`;
  return (
    <>
      <b>First difference: {row.head.text}.</b> {reasonOf(row.cells[1])}
    </>
  );
}
