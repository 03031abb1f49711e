/** The result of the selected solution. An interleaving that breaks it plays event by event. */
import type { LessonWithTask } from '@stormglass/lessons';
import { useEffect, useState } from 'react';
import { Phrase } from '../prose/Prose.tsx';
import { eventMsOf } from '../stage/playback.ts';
import { type StoryProps, useWholeScript } from '../stage/Story.tsx';
import { useScene } from '../stage/use-scene.ts';
import { Remarks } from '../task/Remarks.tsx';
import { RuleResult } from '../task/RuleResult.tsx';
import type { Search } from '../task/search.ts';
import { failedRuleOf, ruleWords, searchWords } from '../task/task-words.ts';
import { SlidePictures } from './StorySlide.tsx';
import type { WallRow } from './wall-rows.ts';
import styles from './Wall.module.css';

interface WallStoryProps {
  readonly lesson: LessonWithTask;
  readonly row: WallRow;
  readonly search: Search;
}

export function WallStory({ lesson: { task }, row, search }: WallStoryProps) {
  const result = search.status === 'done' ? search.grade : search;
  const rule = search.status === 'done' ? failedRuleOf(task, search.grade) : undefined;
  return (
    <section className={styles['story']} aria-label="The selected solution">
      {'schedule' in result ? (
        <>
          <h2>{result.variant === undefined ? 'Fails in this order' : searchWords(search)}</h2>
          <Playing lines={result.schedule} level={result.level} />
          {rule && (
            <p data-broken>
              <Phrase prose={ruleWords(rule)} />
              <br />
              <RuleResult rule={rule} lines={result.schedule} level={result.level} />
            </p>
          )}
        </>
      ) : (
        <>
          <h2>{searchWords(search)}</h2>
          {'reason' in result && <p>{result.reason}</p>}
          {search.status === 'done' && <Remarks grade={search.grade} />}
          {rule && (
            <p>
              Nothing goes wrong, because nothing happens. <Phrase prose={ruleWords(rule)} />
            </p>
          )}
          {search.status === 'done' && row.why !== undefined && (
            <p>
              <Phrase prose={row.why} />
            </p>
          )}
        </>
      )}
    </section>
  );
}

function Playing(props: StoryProps) {
  const { scene, failure } = useScene(useWholeScript(props));
  const [index, setIndex] = useState(() =>
    matchMedia('(prefers-reduced-motion: reduce)').matches ? Infinity : 0,
  );
  const rows =
    scene?.rows.filter(({ head }) => head.run !== undefined || head.mark !== undefined) ?? [];
  const { length } = rows;
  const eventMs = scene ? eventMsOf(scene, rows[index]?.number ?? 0) : 0;
  useEffect(() => {
    const timer = index < length ? setTimeout(() => setIndex(index + 1), eventMs) : undefined;
    return () => clearTimeout(timer);
  }, [index, length, eventMs]);
  if (scene === undefined) return failure;
  const event = rows[index]?.number ?? scene.event;
  return (
    <>
      <SlidePictures scene={{ ...scene, event }} />
      <button type="button" className={styles['again']} onClick={() => setIndex(0)}>
        Play again
      </button>
    </>
  );
}
