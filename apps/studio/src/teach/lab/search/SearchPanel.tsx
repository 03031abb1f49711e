/** A search beyond its headline: the find with its odds, the levels, the scope, and the warnings. */
import {
  conclusionOf,
  type Experiment,
  levelText,
  playedRuns,
  ruleAgainst,
  type SearchResult,
  setupSentences,
  triedText,
  withInterleaving,
} from '@stormglass/contract/lab';
import { preventionText, type RaceReport, remedyText } from '@stormglass/lab/races';
import { levels } from '../../../base/text/levels.ts';
import { capital } from '../../../base/text/phrases.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { SentenceView } from '../../../inspect/step/SentenceView.tsx';
import { changeExperiment, openInterleaving, recast } from '../lab-store.ts';
import { saveExperimentFile } from '../link/experiment-file.ts';
import { AbsentKeys } from '../races/AbsentKeys.tsx';
import { ConclusionMark } from './ConclusionMark.tsx';
import type { Find, LabSearch } from './lab-search.ts';
import { LessonLink } from './LessonLink.tsx';
import { Odds } from './Odds.tsx';
import { Scope } from './Scope.tsx';
import { searchHeadline, warningsOf } from './search-words.ts';
import { Witnesses } from './Witnesses.tsx';
import styles from './Search.module.css';

function saveAsTest(experiment: Experiment, find: Find | undefined): void {
  const found = find ? withInterleaving(find.experiment, find.interleaving) : experiment;
  const rule = find?.race ? ruleAgainst(find.race.anomaly) : found.rule;
  saveExperimentFile(
    { ...found, rule, view: { mode: 'search' } },
    `${experiment.dag.name}.test.json`,
  );
}

function Story({
  find: { title, race, interleaving, levels: results },
  isSearching,
}: {
  readonly find: Find;
  readonly isSearching: boolean;
}) {
  return (
    <>
      {race && (
        <>
          <h2>{title}</h2>
          <p>
            <SentenceView sentence={race.story.title} />{' '}
            <SentenceView sentence={race.story.ending} />
          </p>
          <p>
            <b>{preventionText(race, isSearching)}</b>{' '}
            {remedyText({ anomaly: race.anomaly, witnesses: interleaving.verdict.witnesses })}
          </p>
          {race.pairing.remark !== undefined && (
            <small>{capital(`played ${race.pairing.remark}.`)}</small>
          )}
        </>
      )}
      {interleaving.setup && <small>{setupSentences(interleaving.setup).join(' ')}</small>}
      <LessonLink verdict={interleaving.verdict} resultAt={(level) => results[level]} />
    </>
  );
}

/** A search that has stopped at its first find has no odds. */
const resultText = (result: SearchResult): string =>
  result.status === 'searching' && result.broken > 0 ? 'happens' : levelText(result);

function Levels({
  results,
  untried,
}: {
  readonly results: LabSearch['levels'];
  readonly untried: string;
}) {
  return (
    <section aria-label="Where it holds">
      <h2>All orders, at each level</h2>
      <ul className={styles['results']}>
        {levels.map(({ level, words }) => (
          <li key={level}>
            <ConclusionMark result={results[level]} /> {words}{' '}
            <span>{results[level] ? resultText(results[level]) : untried}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Rivals({ report: { trials } }: { readonly report: RaceReport }) {
  return (
    <section aria-label="Rivals">
      <h2>Rivals, each tried alone</h2>
      <ul className={styles['results']}>
        {trials.map(({ pairing: { rival, remark }, result, find }, at) => (
          <li key={at}>
            <ConclusionMark result={find ?? result} /> {capital(rival)}
            {remark && `, ${remark}`} <span>{find ? 'a race' : result && triedText(result)}</span>
          </li>
        ))}
      </ul>
      <small>
        Opened from a DAG, the Lab also tries the other writers of its keys. To check a limit such
        as <code>keys.stock &gt;= 0</code>, write a rule.
      </small>
    </section>
  );
}

/** The gaps of a search without a find, each with the change that closes it. */
function gapsOf(
  { mayCrash, caches }: Experiment,
  { grain }: SearchResult,
): [string, Partial<Experiment>][] {
  const gaps: [string, Partial<Experiment>, boolean][] = [
    ['Try each access', { grain: 'access' }, grain === 'call'],
    ['Try with a crash', { mayCrash: true }, mayCrash !== true],
    ['Vary the caches', { caches: {} }, Object.keys(caches).length > 0],
  ];
  return gaps.filter(([, , isOpen]) => isOpen).map(([title, change]) => [title, change]);
}

interface SearchPanelProps {
  readonly search: LabSearch;
  /** The find that is on the screen, or else the first. */
  readonly find: Find | undefined;
  readonly onSearch: () => void;
}

export function SearchPanel({ search, find, onSearch }: SearchPanelProps) {
  const { experiment, report, kind, status } = search;
  const results = find?.levels ?? search.levels;
  const result = results[experiment.level] ?? report?.trials.find((trial) => trial.result)?.result;
  const isFruitless =
    find?.experiment.level !== experiment.level &&
    result !== undefined &&
    conclusionOf(result) !== 'searching';
  const play = (lines: readonly string[]) => {
    if (find !== undefined) recast(find.experiment);
    openInterleaving(lines, {}, { setup: find?.interleaving.setup });
  };
  const searchWith = (change: Partial<Experiment>) => {
    changeExperiment(change);
    onSearch();
  };
  return (
    <>
      <section className={styles['summary']}>
        {find?.race === undefined && <h2>{searchHeadline(search)}</h2>}
        {find && <Story find={find} isSearching={status === 'searching'} />}
        {warningsOf(search).map((text) => (
          <Notice key={text} tone="warning">
            {text}
          </Notice>
        ))}
        {report?.status === 'done' && find === undefined && <AbsentKeys experiment={experiment} />}
        <div>
          {(kind === 'rule' || find) && (
            <Button size="small" onPress={() => saveAsTest(experiment, find)}>
              Save as a test
            </Button>
          )}
          {find?.race && (
            <Button
              size="small"
              onPress={() => searchWith({ rule: find.race && ruleAgainst(find.race.anomaly) })}
            >
              Count the odds
            </Button>
          )}
          {isFruitless &&
            gapsOf(experiment, result).map(([title, change]) => (
              <Button key={title} size="small" onPress={() => searchWith(change)}>
                {title}
              </Button>
            ))}
        </div>
      </section>
      {find && <Witnesses verdict={find.interleaving.verdict} experiment={find.experiment} />}
      {Object.keys(results).length > 0 && (
        <Levels results={results} untried={status === 'searching' ? 'waits' : 'not tried'} />
      )}
      {find &&
        (find.race === undefined || find.levels[find.experiment.level]?.status !== 'searching') && (
          <Odds
            interleaving={find.interleaving}
            cast={{ runs: playedRuns(find.experiment) }}
            onPlay={play}
          />
        )}
      {report && <Rivals report={report} />}
      {result && (
        <section aria-label="Scope">
          <h2>{triedText(result)}</h2>
          <Scope result={result} />
        </section>
      )}
    </>
  );
}
