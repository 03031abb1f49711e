/** One race: its story, the accesses in their order, and the levels that prevent it. */
import {
  conclusionOf,
  ruleAgainst,
  type SearchResult,
  setupSentences,
  withWay,
} from '@stormglass/contract/lab';
import { Play } from 'lucide-react';
import { memo } from 'react';
import { SentenceView } from '../../../inspect/step/SentenceView.tsx';
import { capital } from '../../../base/text/phrases.ts';
import { levels } from '../../../base/text/levels.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { type LabMode, labStore, openExperiment } from '../lab-store.ts';
import { ConclusionMark } from '../search/ConclusionMark.tsx';
import { LessonLink } from '../search/LessonLink.tsx';
import type { Race } from './race-finder.ts';
import { RaceEvents } from './RaceEvents.tsx';
import { anomalyTitle, preventionText, remedyText } from './race-text.ts';
import styles from './Races.module.css';

/** A race opens as an experiment of its own, so that Back returns to all of them. */
function openRace({ anomaly, pairing, way, story }: Race, mode: LabMode): void {
  const view = { mode, step: way.verdict.step, key: story.keys.at(-1) };
  openExperiment(
    { ...withWay(pairing.experiment, way), rule: ruleAgainst(anomaly), view },
    { isTrusted: true, origin: { ...labStore.getState().open?.origin, report: undefined } },
  );
}

function levelNote(result: SearchResult): string {
  const conclusion = conclusionOf(result);
  if (conclusion === 'broken') return 'happens';
  if (conclusion === 'holds') return 'prevents it';
  return conclusion === 'not-found' ? `not in ${result.tried} tries` : 'no verdict';
}

function RaceCardView({
  race,
  isSearching,
}: {
  readonly race: Race;
  readonly isSearching: boolean;
}) {
  const { story, pairing, anomaly, way } = race;
  const find = { anomaly, witnesses: way.verdict.witnesses };
  return (
    <article
      className={styles['race']}
      aria-label={`${anomalyTitle(find)} against ${pairing.rival}`}
    >
      <header>
        <p>
          <b>{anomalyTitle(find)}</b> against {pairing.rival}
        </p>
        <h3>
          <SentenceView sentence={story.title} />
        </h3>
        <h4>{preventionText(race, isSearching)}</h4>
        <div className={styles['buttons']}>
          <Button variant="primary" onPress={() => openRace(race, 'play')}>
            <Play size={13} fill="currentColor" aria-hidden /> Play it
          </Button>
          <Button onPress={() => openRace(race, 'search')}>Open in Search</Button>
        </div>
      </header>
      <div>
        <RaceEvents story={story} />
        <p>
          <SentenceView sentence={story.ending} />
        </p>
        {race.way.setup && <small>{setupSentences(race.way.setup).join(' ')}</small>}
        {pairing.remark !== undefined && <small>{capital(`played ${pairing.remark}.`)}</small>}
      </div>
      <div>
        <ul className={styles['levels']} aria-label="Levels">
          {levels.map(({ level, words }) => {
            const result = race.levels[level];
            return (
              <li key={level}>
                <ConclusionMark result={result} />
                {words}{' '}
                <span>{result ? levelNote(result) : isSearching ? 'waits' : 'not tried'}</span>
              </li>
            );
          })}
        </ul>
        <p>{remedyText(find)}</p>
        <LessonLink verdict={race.way.verdict} resultAt={(level) => race.levels[level]} />
      </div>
    </article>
  );
}

export const RaceCard = memo(RaceCardView);
