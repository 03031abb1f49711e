/** The concurrent runs at one level: a tile for each run, the keys that they share, and why they end so. */
import type { ConsistencyLevel, Result } from '@stormglass/core';
import { LevelPicker } from '../../../base/run/form/LevelPicker.tsx';
import { SentenceView } from '../../../inspect/step/SentenceView.tsx';
import { countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { shortValue } from '../../../base/text/short-value.ts';
import { Notice } from '../../../base/ui/Notice.tsx';
import type { CrowdSummary, Ending } from './concurrent-runs.ts';
import { crowdStory, valueText } from './concurrent-text.ts';
import styles from './Concurrent.module.css';

/** More endings than these could not be told apart by their looks. */
const LOOKS = ['solid', 'dashed', 'soft'] as const;
const KEYS_MAX = 3;

interface CrowdPaneProps {
  readonly level: ConsistencyLevel;
  /** Absent while the runs are played. */
  readonly outcome: Result<CrowdSummary> | undefined;
  /** The results of both panes, so that one result has one look. Empty if they are too many. */
  readonly results: readonly string[];
  readonly onLevel: (level: ConsistencyLevel) => void;
}

export function resultsWithLooks(summaries: readonly CrowdSummary[]): readonly string[] {
  const texts = summaries
    .flatMap(({ endings }) => endings)
    .flatMap(({ status, text }) => (status === 'succeeded' ? [text] : []));
  const distinct = [...new Set(texts)];
  return distinct.length > LOOKS.length ? [] : distinct;
}

function Tiles({ summary, results }: { summary: CrowdSummary; results: readonly string[] }) {
  const { endings, lostUpdates } = summary;
  const lookOf = ({ status, text }: Ending) =>
    status === 'succeeded' ? (LOOKS[results.indexOf(text)] ?? 'solid') : 'failed';
  const isNamed = ({ status }: Ending) => status !== 'succeeded' || results.length > 0;
  const others = endings.filter((ending) => !isNamed(ending));
  const place = ({ text }: Ending) =>
    results.includes(text) ? results.indexOf(text) : LOOKS.length;
  const sorted = endings.toSorted((a, b) => place(a) - place(b));
  return (
    <>
      <div className={styles['tiles']} aria-hidden>
        {sorted.flatMap((ending) =>
          ending.runs.map(({ name, isLost }) => (
            <i
              key={name}
              data-look={isLost ? 'lost' : lookOf(ending)}
              title={`${name}: ${ending.text}`}
            />
          )),
        )}
      </div>
      <ul className={styles['legend']} aria-label="Results">
        {sorted.filter(isNamed).map((ending) => (
          <li key={`${ending.status} ${ending.text}`}>
            <i data-look={lookOf(ending)} /> <b>{ending.runs.length}</b>{' '}
            {ending.status === 'succeeded' ? <code>{shortValue(ending.text)}</code> : ending.text}
          </li>
        ))}
        {others.length > 0 && (
          <li>
            <i data-look="solid" /> {countText(others.length, 'distinct result')}
          </li>
        )}
        {lostUpdates > 0 && (
          <li>
            <i data-look="lost" /> {countText(lostUpdates, 'lost update')} among them
          </li>
        )}
      </ul>
    </>
  );
}

export function CrowdPane({ level, outcome, results, onLevel }: CrowdPaneProps) {
  const summary = outcome?.ok === true ? outcome.value : undefined;
  return (
    <section className={styles['pane']} aria-label={`At ${levelWords(level)}`} aria-busy={!outcome}>
      <header>
        <LevelPicker value={level} onChange={onLevel} />
      </header>
      {outcome === undefined && <p className={styles['quiet']}>Playing the runs…</p>}
      {outcome?.ok === false && <Notice tone="danger">{outcome.failure.detail}</Notice>}
      {summary !== undefined && (
        <>
          <Tiles summary={summary} results={results} />
          {summary.keys.slice(0, KEYS_MAX).map(({ key, value, siblings }) => (
            <p key={key} className={styles['key']}>
              <code>{key}</code> <b>{valueText(value)}</b>
              <span>
                {siblings.length > 1 ? `${siblings.length} values, side by side` : 'one value'}
              </span>
            </p>
          ))}
          <p className={styles['story']}>
            <SentenceView sentence={crowdStory({ level, summary })} />
          </p>
          <dl className={styles['facts']}>
            <dt>Lost updates</dt>
            <dd>{summary.lostUpdates}</dd>
            <dt>Runs that started again</dt>
            <dd>{summary.restarted}</dd>
            <dt>Most attempts of a run</dt>
            <dd>{summary.attemptsMax}</dd>
          </dl>
        </>
      )}
    </section>
  );
}
