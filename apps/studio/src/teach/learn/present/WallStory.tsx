/** The result of the selected solution. A way that breaks it plays event by event. */
import type { Lesson } from '@stormglass/lessons';
import { useEffect, useState } from 'react';
import { Phrase } from '../prose/Prose.tsx';
import { EventTable } from '../stage/EventTable.tsx';
import { type StoryProps, useWholeScript } from '../stage/Story.tsx';
import { useScene } from '../stage/use-scene.ts';
import { Remarks } from '../task/Remarks.tsx';
import { RuleResult } from '../task/RuleResult.tsx';
import type { Search } from '../task/search.ts';
import { failedRuleOf, ruleWords, searchWords } from '../task/task-words.ts';
import { mainRows } from '../stage/main-rows.ts';
import type { WallRow } from './wall-rows.ts';
import styles from './Wall.module.css';

const EVENT_MS = 600;
const STORY_ROWS = 8;

interface WallStoryProps {
  readonly lesson: Lesson;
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
  const rows = mainRows(scene?.rows ?? [], STORY_ROWS);
  const { length } = rows;
  useEffect(() => {
    const timer = index < length ? setTimeout(() => setIndex(index + 1), EVENT_MS) : undefined;
    return () => clearTimeout(timer);
  }, [index, length]);
  if (scene === undefined) return failure;
  const event = rows[index]?.number ?? scene.event;
  const playFrom = (number: number) => setIndex(rows.findIndex((row) => row.number === number));
  return <EventTable scene={{ ...scene, event }} variant="slide" rows={rows} onEvent={playFrom} />;
}
