/** A search without a find: how much it tried, and what it left out. */
import { type Experiment, grainText, type SearchResult, triedText } from '@stormglass/contract/lab';
import { Button } from '../../../base/ui/Button.tsx';
import { changeExperiment, changeView } from '../lab-store.ts';
import { Scope } from './Scope.tsx';
import styles from './Search.module.css';

interface NoFindProps {
  readonly experiment: Experiment;
  readonly result: SearchResult;
  readonly isSearching: boolean;
}

export function NoFind({
  experiment: { mayCrash = false, caches },
  result,
  isSearching,
}: NoFindProps) {
  const { status, grain, tried, ways, retried } = result;
  const isGoingOn = isSearching && status === 'searching';
  return (
    <div className={styles['message']}>
      <h3>{triedText(result)}</h3>
      <span className={styles['progress']}>
        <span style={{ width: `${(100 * tried) / ways}%` }} />
      </span>
      <p>
        {grainText[grain]}
        {mayCrash && ', and one worker may crash'}.
        {status !== 'complete' &&
          ' The ways are drawn at random, so one that was not tried may still break the rule.'}
        {retried > 0 &&
          ` In ${retried} ${retried === 1 ? 'way' : 'ways'} a run restarts. Its discarded attempt breaks no rule.`}
      </p>
      <Scope result={result} />
      {!isGoingOn && (
        <>
          <h3>Search further</h3>
          <ul className={styles['gaps']}>
            {grain === 'call' && (
              <li>
                Races inside a call, such as a write between two of its reads
                <Button onPress={() => changeExperiment({ grain: 'access' })}>
                  Try each access
                </Button>
              </li>
            )}
            {!mayCrash && (
              <li>
                A worker that crashes
                <Button onPress={() => changeExperiment({ mayCrash: true })}>
                  Try with a crash
                </Button>
              </li>
            )}
            <li>
              Lost messages and evictions
              <Button onPress={() => changeView({ mode: 'play' })}>Go to Play</Button>
            </li>
            {Object.keys(caches).length > 0 && (
              <li>
                Other contents of the caches at the start
                <Button onPress={() => changeExperiment({ caches: {} })}>Vary the caches</Button>
              </li>
            )}
            <li>
              {result.isConcurrent ? 'Other rivals, such as' : 'Anything beside it, such as'} a
              second run of the DAG
              <Button onPress={() => changeView({ mode: 'races' })}>Find races</Button>
            </li>
          </ul>
        </>
      )}
    </div>
  );
}
