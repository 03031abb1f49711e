/** Find races: the DAG against itself and the writers of its keys, with each find as a story. */
import {
  blindSpotsText,
  conclusionOf,
  type Experiment,
  searchCaveats,
  triedText,
} from '@stormglass/contract/lab';
import { LevelPicker } from '../../../base/run/form/LevelPicker.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { changeExperiment, changeView } from '../lab-store.ts';
import { LabHeadline } from '../LabHeadline.tsx';
import { useSpace } from '../open/use-space.ts';
import { ConclusionMark } from '../search/ConclusionMark.tsx';
import { Scope } from '../search/Scope.tsx';
import { AddRunButton } from '../setup/AnotherRun.tsx';
import { SetupButton } from '../setup/SetupButton.tsx';
import { AbsentKeys } from './AbsentKeys.tsx';
import type { RaceReport, Trial } from './race-finder.ts';
import { blindSpotsOf, racesHeadline } from './race-text.ts';
import { RaceCard } from './RaceCard.tsx';
import { useRaces } from './use-races.ts';
import styles from './Races.module.css';

function Rival({ trial, report }: { readonly trial: Trial; readonly report: RaceReport }) {
  const { pairing, result, find, problem } = trial;
  const isRetold = find !== undefined && report.races.every((one) => one.pairing !== pairing);
  const isEmpty = result !== undefined && conclusionOf(result) === 'nothing-concurrent';
  const hasVariants = report.trials.some(
    (one) => one !== trial && one.pairing.rival === pairing.rival,
  );
  const remark = pairing.remark ?? (hasVariants ? 'with the data as it is now' : undefined);
  return (
    <li>
      <ConclusionMark result={find ?? result} />
      <div>
        <b>Against {pairing.rival}</b>
        {remark !== undefined && <small>{remark}</small>}
        {isRetold && <small>The same race again.</small>}
        {result && (
          <small>
            {triedText(result)}
            {result.blindSpots && ', but not all in them was judged'}
          </small>
        )}
        {problem !== undefined && <Notice tone="danger">{problem}</Notice>}
        {(result && !isEmpty ? searchCaveats({ ...result, blindSpots: undefined }) : []).map(
          (text) => (
            <Notice key={text} tone="warning">
              {text}
            </Notice>
          ),
        )}
      </div>
    </li>
  );
}

function Tried({ report }: { readonly report: RaceReport }) {
  const hasSpace = useSpace() !== undefined;
  const result = report.trials.find((trial) => trial.result !== undefined)?.result;
  return (
    <aside
      className={styles['tried']}
      aria-label="What was tried"
      aria-busy={report.status === 'searching'}
    >
      <h3>Rivals</h3>
      <ul>
        {[...report.trials.entries()].map(([at, trial]) => (
          <Rival key={at} trial={trial} report={report} />
        ))}
      </ul>
      {report.omissions.map((text) => (
        <Notice key={text} tone="warning">
          {text}
        </Notice>
      ))}
      <small>
        {hasSpace
          ? 'A DAG or function is a rival if the history shows that it wrote a key that this DAG reads, writes or lists.'
          : 'Opened from a DAG, the Lab also tries the other writers of its keys.'}{' '}
        Each is tried alone.
      </small>
      <div className={styles['buttons']}>
        <AddRunButton />
        <SetupButton />
      </div>
      {result && <Scope result={result} />}
    </aside>
  );
}

export function RacesScreen({ experiment }: { readonly experiment: Experiment }) {
  const { report, stop, restart } = useRaces(experiment);
  const { status, races, firstFindMs } = report;
  const isSearching = status === 'searching';
  const blindSpots = blindSpotsOf(report);
  return (
    <main className={styles['screen']}>
      <LabHeadline
        sentence={[racesHeadline(report)]}
        detail={
          firstFindMs !== undefined && (
            <span className={styles['time']}>
              first find after {(firstFindMs / 1_000).toFixed(1)} s
            </span>
          )
        }
        isChanging={isSearching}
      />
      <div className={styles['races']}>
        <div className={styles['buttons']}>
          <LevelPicker value={experiment.level} onChange={(level) => changeExperiment({ level })} />
          <Button onPress={isSearching ? stop : restart}>
            {isSearching ? 'Stop' : 'Search again'}
          </Button>
        </div>
        {blindSpots.length > 0 && <Notice tone="warning">{blindSpotsText(blindSpots)}</Notice>}
        {races.map((race) => (
          <RaceCard
            key={`${race.pairing.rival} ${race.anomaly}`}
            race={race}
            isSearching={isSearching}
          />
        ))}
        {races.length === 0 && status === 'done' && <AbsentKeys experiment={experiment} />}
        {races.length === 0 && (
          <section className={styles['nothing']}>
            <h3>What counts as a race</h3>
            <p>
              Find races plays {experiment.dag.name} beside one rival at a time, at{' '}
              {levelWords(experiment.level)}. It looks for lost updates, lost writes, write skew,
              read skew, non-repeatable and non-monotonic reads, and effects without their cause.
            </p>
            <p>
              It does not know what your data means. To check a limit such as{' '}
              <code>keys.stock &gt;= 0</code>, state it as a rule.
            </p>
            <Button onPress={() => changeView({ mode: 'search' })}>State a rule</Button>
          </section>
        )}
      </div>
      <Tried report={report} />
    </main>
  );
}
