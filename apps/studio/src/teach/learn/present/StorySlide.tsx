/** The picture of a step's story, and the words below it. */
import type { Step } from '@stormglass/lessons';
import { levelWords } from '../../../base/text/levels.ts';
import { Phrase } from '../prose/Prose.tsx';
import { cutOf } from '../stage/cut.ts';
import { CutPicture } from '../stage/CutPicture.tsx';
import { EventTable } from '../stage/EventTable.tsx';
import { eventsOf, isDifferent, reasonOf } from '../stage/rows.ts';
import type { Scene } from '../stage/use-scene.ts';
import { versionsViewOf } from '../stage/versions-view.ts';
import { Versions } from '../stage/Versions.tsx';
import { Lanes } from './Lanes.tsx';
import { mainRows } from '../stage/main-rows.ts';
import styles from './Presenter.module.css';

const TABLE_ROWS = 6;

interface StorySlideProps {
  readonly step: Step;
  readonly scene: Scene;
  readonly showsCut: boolean;
  /** Whether the answers take a part of the width. */
  readonly isNarrow: boolean;
}

export function StorySlide({ step, scene, showsCut, isNarrow }: StorySlideProps) {
  const { stories, rows, event } = scene;
  const cuts = stories.flatMap((story, side) => {
    const cut = showsCut ? cutOf(story, eventsOf(rows.slice(0, event), side)) : undefined;
    return cut === undefined ? [] : { level: story.level, cut };
  });
  if (cuts.length > 0) {
    return (
      <div className={styles['cuts']}>
        {cuts.map(({ level, cut }) => (
          <figure key={level}>
            {cuts.length > 1 && <h2>{levelWords(level)}</h2>}
            <div>
              <CutPicture cut={cut} />
            </div>
            <figcaption className={styles['sentence']}>{cut.sentence}</figcaption>
          </figure>
        ))}
      </div>
    );
  }
  const [story, other] = stories;
  const versions = other === undefined ? versionsViewOf(scene, 0) : undefined;
  return (
    <>
      <div className={styles['picture']} data-versions={versions?.kind}>
        {versions ? (
          <Versions view={versions} />
        ) : story !== undefined && other === undefined ? (
          <Lanes
            scene={scene}
            story={story}
            width={isNarrow ? 760 : rows.length < 6 ? 1_080 : 1_220}
          />
        ) : (
          <EventTable scene={scene} variant="slide" rows={mainRows(rows, TABLE_ROWS, event)} />
        )}
      </div>
      <div className={styles['sentence']}>
        <Words step={step} scene={scene} />
      </div>
    </>
  );
}

/** The step's own text says how the story ends, so it waits for the last event. */
function Words({
  step,
  scene: { rows, event, stories, script },
}: Pick<StorySlideProps, 'step' | 'scene'>) {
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
      <b>First difference: event {row.number}.</b> {reasonOf(row.cells[1])}
    </>
  );
}
