/** The same search at all levels, and the ways that it covers. Pressing a level shows its result. */
import { type Experiment, grainText, levelText, scopeOf } from '@stormglass/contract/lab';
import { levels } from '../../../base/text/levels.ts';
import { Select } from '../../../base/ui/Select.tsx';
import { changeExperiment } from '../lab-store.ts';
import { ConclusionMark } from './ConclusionMark.tsx';
import { Scope } from './Scope.tsx';
import type { Search } from './use-search.ts';
import styles from './Search.module.css';

const grains = [
  { id: 'both', label: 'Calls, then accesses' } as const,
  ...(['call', 'access'] as const).map((id) => ({ id, label: grainText[id] })),
];

export function LevelList({
  experiment,
  search,
}: {
  readonly experiment: Experiment;
  readonly search: Search;
}) {
  // Without a grain, only a level at which single accesses were searched gets a tick.
  const grain = experiment.grain ?? 'access';
  // Without a find, the scope stands in the main area, beside the verdict.
  const own = search.levels[experiment.level]?.result;
  const hasScopeBeside = own !== undefined && (own.smallest ?? own.failure) === undefined;
  const untried = search.status === 'searching' ? 'waits' : 'not tried';
  return (
    <section aria-label="Where it holds">
      <div className={styles['row']}>
        <h3>Where it holds</h3>
        {grain === 'call' && <small>among whole calls</small>}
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
                <ConclusionMark result={result} />
                {words}{' '}
                <span>
                  {result ? levelText(result) : problem === undefined ? untried : 'failed'}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
      {!hasScopeBeside && <Scope result={{ grain, scope: scopeOf(experiment) }} />}
      <div className={styles['row']}>
        <Select
          label="Size of a step"
          isLabelHidden
          size="small"
          choices={grains}
          value={experiment.grain ?? 'both'}
          onChange={(id) => changeExperiment({ grain: id === 'both' ? undefined : id })}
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
