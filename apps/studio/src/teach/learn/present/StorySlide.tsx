/** The picture of a step's story, and the words beside its title. */
import type { Claim, Step } from '@stormglass/lessons';
import { levelWords } from '../../../base/text/levels.ts';
import { Phrase } from '../prose/Prose.tsx';
import { EventTable } from '../stage/EventTable.tsx';
import { eventsOf, isDifferent, reasonOf } from '../stage/rows.ts';
import { StoryPicture } from '../stage/StoryPicture.tsx';
import type { Scene } from '../stage/use-scene.ts';
import { raceIn } from '../stage/race.ts';
import { MeasuredBeside, Timing, TimingDials } from '../stage/late-parts.tsx';
import styles from './Presenter.module.css';

interface SlidePicturesProps {
  readonly scene: Scene;
  readonly anomalies?: readonly Claim[];
  readonly showsCut?: boolean;
  /** Whether something else takes a part of the width. */
  readonly isNarrow?: boolean;
  readonly hasRule?: boolean;
}

export function SlidePictures({
  scene,
  anomalies = [],
  showsCut = false,
  isNarrow = false,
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
  const isCompared = scene.stories.length > 1 && !hasRule;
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
      {scene.stories.map(
        (story, side) =>
          (!hasRule || side === scene.stories.length - 1) && (
            <StoryPicture
              rule={hasRule ? {} : undefined}
              key={side}
              scene={scene}
              story={story}
              side={side}
              anomalies={anomalies}
              showsCut={showsCut}
              room={room}
            />
          ),
      )}
      <div className="visually-hidden">
        <EventTable scene={scene} variant="plain" />
      </div>
    </div>
  );
}

/** The step's own text says how the story ends, so it waits for the last event. */
export function Words({
  step,
  scene: { rows, event, stories, script },
}: {
  readonly step: Step;
  readonly scene: Scene;
}) {
  const head = rows[event - 1]?.head;
  if (head !== undefined && event < rows.length && script.timing === undefined) {
    const [story] = stories;
    const race = story && raceIn(story, eventsOf(rows.slice(0, event), 0));
    const isTold =
      race?.write === head.event &&
      script.isBeforeQuestion !== true &&
      script.maskIndex === undefined;
    const verdict = isTold ? race?.verdict : undefined;
    return (
      <>
        {' '}
        <b>
          {head.text}
          {head.value && `: ${head.value}`}.{verdict && ` ${verdict.title}.`}
        </b>{' '}
        {head.event?.caption ?? verdict?.text ?? reasonOf(head)}{' '}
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
