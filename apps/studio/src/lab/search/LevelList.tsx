/** The same search at all levels, and the ways that it covers. Pressing a level shows its result. */
import { type Experiment, grainText, levelText } from '@stormglass/contract/lab';
import { Check, CircleDashed, OctagonAlert } from 'lucide-react';
import { levels } from '../../text/levels.ts';
import { Select } from '../../ui/Select.tsx';
import { changeExperiment } from '../lab-store.ts';
import type { LevelSearch, Search } from './use-search.ts';
import styles from './Search.module.css';

const grains = (['call', 'access'] as const).map((id) => ({ id, label: grainText[id] }));

function LevelMark({ result }: { readonly result: LevelSearch['result'] }) {
  if ((result?.broken ?? 0) > 0)
    return <OctagonAlert size={15} color="var(--mark-conflict)" aria-label="Broken:" />;
  if (result?.status === 'complete' && result.unjudged === 0)
    return <Check size={15} color="var(--success-ink)" aria-hidden />;
  return <CircleDashed size={15} color="var(--ink-tertiary)" aria-hidden />;
}

export function LevelList({
  experiment,
  search,
}: {
  readonly experiment: Experiment;
  readonly search: Search;
}) {
  const searchedGrain =
    search.levels[experiment.level]?.result?.grain ?? experiment.grain ?? 'call';
  const untried = search.status === 'searching' ? 'waits' : 'not tried';
  return (
    <section aria-label="Where it holds">
      <div className={styles['row']}>
        <h3>Where it holds</h3>
        {searchedGrain === 'call' && <small>among whole calls</small>}
      </div>
      <ul className={styles['levels']}>
        {levels.map(({ level, words }) => {
          const { result, problem } = search.levels[level] ?? {};
          return (
            <li key={level}>
              <button
                type="button"
                aria-pressed={level === experiment.level}
                title={problem}
                onClick={() => changeExperiment({ level })}
              >
                <LevelMark result={result} />
                {words}{' '}
                <span>
                  {result ? levelText(result) : problem === undefined ? untried : 'failed'}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
      <div className={styles['row']}>
        <Select
          label="Size of a step"
          isLabelHidden
          size="small"
          choices={grains}
          value={searchedGrain}
          onChange={(grain) => changeExperiment({ grain })}
        />
        <label className={styles['crash']}>
          <input
            type="checkbox"
            checked={experiment.mayCrash === true}
            onChange={({ target }) => changeExperiment({ mayCrash: target.checked })}
          />
          One crash
        </label>
      </div>
    </section>
  );
}
