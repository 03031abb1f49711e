/** The wall of solutions. Each text is searched again here, because a phone may report any verdict. */
import type { SolutionDetail } from '@stormglass/contract';
import type { LessonWithTask } from '@stormglass/lessons';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useClass } from '../../../base/class/class-store.ts';
import { StateMark } from '../../../base/run/marks/StateMark.tsx';
import { grade } from '../engine/engine-client.ts';
import { Phrase } from '../prose/Prose.tsx';
import { nextLimitOf, type Search } from '../task/search.ts';
import { shuffledTries } from '../task/shuffled-tries.ts';
import { searchPhrase } from '../task/task-words.ts';
import { Footer } from './Footer.tsx';
import type { Presentation } from './presentation.ts';
import { usePolled } from './use-polled.ts';
import { hintWords, markOf, promptOf, type WallRow, wallRowsOf } from './wall-rows.ts';
import { WallStory } from './WallStory.tsx';
import frame from './Presenter.module.css';
import styles from './Wall.module.css';

/** Searches the solutions one at a time, always the first that has no result yet. */
function useSearches(lesson: LessonWithTask, solutions: readonly string[]) {
  const [searches, setSearches] = useState<ReadonlyMap<string, Search>>(new Map());
  const [limits, setLimits] = useState<ReadonlyMap<string, number | undefined>>(new Map());
  const next = solutions.find((solution) => !searches.has(solution));
  const interleavingsMax = limits.get(next ?? '');
  useEffect(() => {
    if (next === undefined) return undefined;
    const wanted = new AbortController();
    const keep = (search: Search) => setSearches((all) => new Map(all).set(next, search));
    grade(lesson, next, { signal: wanted.signal, interleavingsMax }).then(
      (result) => keep({ status: 'done', grade: result }),
      (error: unknown) =>
        wanted.signal.aborted || keep({ status: 'failed', reason: String(error) }),
    );
    return () => wanted.abort();
  }, [lesson, next, interleavingsMax]);
  return {
    searchOf: (solution: string): Search => searches.get(solution) ?? { status: 'running' },
    proceed: (solution: string) => {
      setLimits(new Map(limits).set(solution, nextLimitOf(searches.get(solution))));
      setSearches((all) => new Map([...all].filter(([each]) => each !== solution)));
    },
  };
}

interface WallProps {
  readonly lesson: LessonWithTask;
  readonly presentation: Presentation;
}

export function Wall({ lesson, presentation }: WallProps) {
  const solutions = usePolled<SolutionDetail>(`/lessons/${lesson.id}/solutions`) ?? [];
  const submissions = solutions.filter(({ hasLeft }) => hasLeft !== true);
  const here = useClass(({ people }) => people?.here ?? 0);
  const [chosen, choose] = useState<string>();
  const [showsNames, setShowsNames] = useState(false);
  const hasPhones = here > 0 || submissions.length > 0;
  const rows = hasPhones
    ? wallRowsOf(lesson, submissions)
    : shuffledTries(lesson).map((each): WallRow => ({ ...each, names: [], triedFirstBy: [] }));
  const index = Math.max(
    0,
    rows.findIndex(({ solution }) => solution === chosen),
  );
  const selected = rows[index];
  // The first row stays selected when another one overtakes it.
  if (hasPhones && selected?.solution !== chosen) choose(selected?.solution);
  const { searchOf, proceed } = useSearches(
    lesson,
    [selected, ...rows].flatMap((row) => row?.solution ?? []),
  );
  useLayoutEffect(() =>
    presentation.onWallMove((offset) => choose((rows[index + offset] ?? selected)?.solution)),
  );
  const thinking = Math.max(0, here - submissions.length);
  const showsFirst = submissions.some(({ firstSolution }) => firstSolution !== undefined);
  const hints = hintWords(submissions);
  return (
    <>
      <main>
        <div className={frame['slide']}>
          <h1>{hasPhones ? 'What you have tried' : 'What you could try'}</h1>
          <div className={styles['wall']}>
            <div>
              <ul aria-label="Solutions">
                {rows.map((row) => (
                  <Solution
                    key={row.solution}
                    row={row}
                    search={searchOf(row.solution)}
                    isSelected={row === selected}
                    showsNames={showsNames}
                    showsFirst={showsFirst}
                    onSelect={() => choose(row.solution)}
                  />
                ))}
              </ul>
              {thinking === 0 && hints !== '' && <p>{hints}</p>}
              {thinking > 0 && (
                <p className={styles['row']}>
                  <b>{thinking}</b>{' '}
                  <span>
                    still thinking <small>{hints}</small>
                  </span>
                </p>
              )}
            </div>
            {selected && (
              <WallStory
                key={selected.solution}
                lesson={lesson}
                row={selected}
                search={searchOf(selected.solution)}
              />
            )}
          </div>
        </div>
      </main>
      <Footer sentence={promptOf(selected)}>
        {selected && nextLimitOf(searchOf(selected.solution)) !== undefined && (
          <button type="button" onClick={() => proceed(selected.solution)}>
            Continue
          </button>
        )}
        {hasPhones && (
          <button type="button" onClick={() => setShowsNames(!showsNames)}>
            {showsNames ? 'Hide names' : 'Show names'}
          </button>
        )}
      </Footer>
    </>
  );
}

interface SolutionProps {
  readonly row: WallRow;
  readonly search: Search;
  readonly isSelected: boolean;
  readonly showsNames: boolean;
  readonly showsFirst: boolean;
  readonly onSelect: () => void;
}

function Solution({
  row: { title, solution, names, triedFirstBy },
  search,
  isSelected,
  showsNames,
  showsFirst,
  onSelect,
}: SolutionProps) {
  const item = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isSelected) item.current?.scrollIntoView({ block: 'nearest' });
  }, [isSelected]);
  const movedOn = triedFirstBy
    .filter((name) => !names.includes(name))
    .map((name) => `${name} (first)`);
  const status = markOf(search);
  return (
    <li ref={item}>
      <button
        type="button"
        className={styles['row']}
        data-status={status}
        aria-pressed={isSelected}
        onClick={onSelect}
      >
        {showsFirst ? (
          <>
            <b>
              {triedFirstBy.length} <small>first</small>
            </b>{' '}
            <b>
              {names.length} <small>now</small>
            </b>
          </>
        ) : (
          names.length > 0 && <b>{names.length}</b>
        )}{' '}
        <span>
          {title === undefined ? (
            <code>
              {isSelected
                ? solution || 'no change'
                : solution.replaceAll('\n', '; ') || 'no change'}
            </code>
          ) : (
            <Phrase prose={title} />
          )}{' '}
          <small>{searchPhrase(search)}</small>{' '}
          {showsNames && <small>{[...names, ...movedOn].join(', ')}</small>}
        </span>
        <StateMark status={status} />
      </button>
    </li>
  );
}
