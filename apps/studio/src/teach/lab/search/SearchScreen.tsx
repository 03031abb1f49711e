/** The Lab's Search: a rule, the smallest way that breaks it, and the levels at which it holds. */
import {
  type Experiment,
  searchCaveats,
  searchText,
  triedText,
  withWay,
} from '@stormglass/contract/lab';
import { File, Play } from 'lucide-react';
import { levelWords } from '../../../base/text/levels.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { openWay } from '../lab-store.ts';
import { LabHeadline } from '../LabHeadline.tsx';
import { saveExperimentFile } from '../link/experiment-file.ts';
import { Find } from './Find.tsx';
import { LessonLink } from './LessonLink.tsx';
import { LevelList } from './LevelList.tsx';
import { NoFind } from './NoFind.tsx';
import { RuleEditor } from './RuleEditor.tsx';
import { RuleHelp } from './RuleHelp.tsx';
import { SideBySide } from './SideBySide.tsx';
import { type Search, useSearch } from './use-search.ts';
import { Witnesses } from './Witnesses.tsx';
import styles from './Search.module.css';

function sentenceOf({ rule, level }: Experiment, { status, levels }: Search): string {
  const { result, problem } = levels[level] ?? {};
  if (rule === undefined) return 'State a rule, and the Lab looks for a way to break it.';
  if (problem !== undefined) return 'The search could not go on.';
  if (result === undefined)
    return status === 'stopped' ? 'Stopped before the first way.' : 'Trying the first way…';
  return `${status === 'stopped' && result.status === 'searching' ? 'Stopped. ' : ''}${searchText(result)}`;
}

function SearchHeadline({
  experiment,
  search,
}: {
  readonly experiment: Experiment;
  readonly search: Search;
}) {
  const { result, durationMs = 0 } = search.levels[experiment.level] ?? {};
  const isUnfinished = result?.status === 'searching';
  const duration =
    result === undefined ? '' : `${(durationMs / 1_000).toFixed(1)} s in this page · `;
  return (
    <LabHeadline
      sentence={[sentenceOf(experiment, search)]}
      position={result === undefined || isUnfinished ? undefined : triedText(result)}
      detail={duration + levelWords(experiment.level)}
      isChanging={isUnfinished && search.status === 'searching'}
    />
  );
}

export function SearchScreen({ experiment }: { readonly experiment: Experiment }) {
  const search = useSearch(experiment);
  const { result, problem } = search.levels[experiment.level] ?? {};
  const { smallest, failure, status } = result ?? {};
  const way = smallest ?? failure;
  const followed =
    way?.verdict.witnesses.findLast(({ key }) => key !== undefined)?.key ?? experiment.view.key;
  const isSearching = search.status === 'searching';
  const hasRule = experiment.rule !== undefined;
  const save = () =>
    saveExperimentFile(
      {
        ...(way ? withWay(experiment, way) : experiment),
        view: { mode: 'search', key: followed },
      },
      `${experiment.dag.name}.test.json`,
    );
  const outcome = () => {
    if (!hasRule || problem !== undefined || failure !== undefined)
      return <RuleHelp hasOffers={!hasRule} />;
    if (smallest === undefined)
      return result && <NoFind experiment={experiment} result={result} isSearching={isSearching} />;
    return (
      <Find
        key={experiment.level + search.subject}
        experiment={experiment}
        way={smallest}
        followed={followed}
        isSettled={!isSearching || status !== 'searching'}
      />
    );
  };
  return (
    <main className={styles['search']}>
      <SearchHeadline experiment={experiment} search={search} />
      <div className={styles['side']}>
        <div className={styles['sections']}>
          <RuleEditor
            experiment={experiment}
            isSearching={isSearching}
            onRestart={search.restart}
          />
          {way && <Witnesses verdict={way.verdict} />}
          {hasRule && <LevelList experiment={experiment} search={search} />}
          {smallest && (
            <LessonLink
              verdict={smallest.verdict}
              resultAt={(level) => search.levels[level]?.result}
            />
          )}
        </div>
        <div className={styles['actions']}>
          <Button
            variant="primary"
            isDisabled={way === undefined}
            onPress={() =>
              way &&
              openWay(
                way.lines,
                { mode: 'play', step: way.verdict.step, key: followed },
                { setup: way.setup },
              )
            }
          >
            <Play size={13} fill="currentColor" aria-hidden /> Play it
          </Button>
          <Button isDisabled={result === undefined} onPress={save}>
            <File size={14} aria-hidden /> Save as a test
          </Button>
        </div>
      </div>
      <div className={styles['outcome']} aria-busy={isSearching}>
        <SideBySide experiment={experiment} />
        <div className={styles['notices']}>
          {problem !== undefined && <Notice tone="danger">{problem}</Notice>}
          {result &&
            searchCaveats(result).map((text) => (
              <Notice key={text} tone="warning">
                {text}
              </Notice>
            ))}
        </div>
        {outcome()}
      </div>
    </main>
  );
}
