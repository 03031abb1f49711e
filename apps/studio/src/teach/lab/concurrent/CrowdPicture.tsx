/** Many runs at one level: their code and results, two of their writes, and their stacks. */
import type { Experiment } from '@stormglass/contract/lab';
import { type ConsistencyLevel, canonicalJson, type Result } from '@stormglass/core';
import { type ReactNode, useState } from 'react';
import { StoreTile } from '../../../base/caches-and-store/Cards.tsx';
import { CodePane } from '../../../base/step-picture/CodePane.tsx';
import { Ending, Floors, Nothing } from '../../../base/caches-and-store/Floors.tsx';
import { type Stack, Stacks, UpdateCards } from '../../../base/step-picture/Race.tsx';
import { countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { shortValue } from '../../../base/text/short-value.ts';
import { Notice } from '../../../base/ui/Notice.tsx';
import { blockLinesOf, isBlockCall } from '../../../inspect/step/code/block-lines.tsx';
import { tagOf, useLines } from '../../../inspect/step/code/CallPane.tsx';
import { SentenceView } from '../../../inspect/step/SentenceView.tsx';
import type { CrowdSummary, CrowdUpdate } from './concurrent-runs.ts';
import { crowdStory, valueText } from './concurrent-text.ts';
import styles from '../Lab.module.css';

const RESULTS_MAX = 4;
/** With room for their names. */
const STACKS_MAX = { wide: 14, compact: 7 };

function Results({ endings }: Pick<CrowdSummary, 'endings'>) {
  const others = endings.slice(RESULTS_MAX);
  return (
    <ul className={styles['results']} aria-label="Results">
      {endings.slice(0, RESULTS_MAX).map(({ status, text, runs }) => (
        <li key={status + text} title={text}>
          <b>{runs.length}</b>{' '}
          {status === 'succeeded' ? (
            <>
              {runs.length === 1 ? 'returns' : 'return'}{' '}
              <code>{shortValue(text) || 'nothing'}</code>
            </>
          ) : (
            text
          )}
        </li>
      ))}
      {others.length > 0 && <li>and {countText(others.length, 'other result')}</li>}
    </ul>
  );
}

/** The runs that read one value, a counted one first. */
const groupsOf = (updates: readonly CrowdUpdate[]): CrowdUpdate[][] =>
  [...Map.groupBy(updates, ({ read }) => canonicalJson([read.value ?? null])).values()].map(
    (same) => same.toSorted((a, b) => Number(a.isLost) - Number(b.isLost)),
  );

interface CrowdPictureProps {
  readonly experiment: Experiment;
  readonly level: ConsistencyLevel;
  /** Absent while the runs are played. */
  readonly outcome: Result<CrowdSummary> | undefined;
  /** The choice of the level, where two stand side by side. */
  readonly title: ReactNode;
  readonly isCompact: boolean;
}

export function CrowdPicture({ experiment, level, outcome, title, isCompact }: CrowdPictureProps) {
  const summary = outcome?.ok ? outcome.value : undefined;
  const {
    updates = [],
    keys = [],
    lostUpdates = 0,
    restarted = 0,
    attemptsMax = 1,
    writer,
  } = summary ?? {};
  const [chosenId, choose] = useState<string>();
  const name = writer?.function ?? experiment.dag.nodes[0]?.function;
  const { lines, entry } = useLines(experiment.functions.find((fn) => fn.name === name));
  const program = { ...experiment.dag, functions: experiment.functions };
  const node = program.nodes.find((candidate) => candidate.function === name)?.id ?? '';
  const run = { name: program.name, program, timeline: undefined, isPast: () => false };
  const sentences = isBlockCall(program, node)
    ? blockLinesOf(run, { node: '', head: undefined, isNext: false }, tagOf)
    : undefined;
  const groups = groupsOf(updates);
  const largest = groups
    .toSorted((a, b) => b.length - a.length)
    .slice(0, STACKS_MAX[isCompact ? 'compact' : 'wide']);
  const allStacks = groups.map((group, at): Stack => ({
    id: `${at}`,
    from: valueText(group[0]?.read.value),
    to: valueText(group[0]?.put.value),
    members: group.map(({ number, isLost }) => ({
      name: `#${number}`,
      status: isLost ? 'lost' : 'counted',
    })),
  }));
  const stacks = allStacks.filter((_, at) => largest.some((group) => group === groups[at]));
  const chosen =
    stacks.find(({ id }) => id === chosenId) ??
    stacks.find(({ id }) => groups[Number(id)] === largest[0]);
  const [first, ...rest] = groups[Number(chosen?.id)] ?? [];
  const second =
    rest.find(({ put }) => put.worker !== first?.put.worker) ??
    rest[0] ??
    groups[Number(chosen?.id) + 1]?.[0];
  const pair = [first, second].flatMap((update) =>
    update
      ? {
          name: `#${update.number}`,
          worker: update.put.worker,
          read: valueText(update.read.value),
          wrote: valueText(update.put.value),
          readVersion: update.read.version,
          version: update.put.version,
        }
      : [],
  );
  const again = `${countText(restarted, 'run')} started again, with up to ${attemptsMax} attempts`;
  return (
    <Floors
      className={styles['crowd']}
      form={isCompact ? 'compact' : 'wide'}
      label={`At ${levelWords(level)}`}
      heading={
        <>
          {title}
          {summary && (
            <Ending tone={lostUpdates > 0 ? 'bad' : undefined}>
              {lostUpdates > 0
                ? countText(lostUpdates, 'lost update')
                : restarted > 0
                  ? again
                  : 'no lost update'}
            </Ending>
          )}
          <p className={styles['why']} aria-busy={outcome === undefined}>
            {summary ? (
              <SentenceView sentence={crowdStory({ level, summary })} />
            ) : (
              !outcome && 'Playing the runs…'
            )}
          </p>
        </>
      }
      pipes={pair.flatMap((_, at) => [
        { from: 'code', to: `cache-${at}` },
        { from: `cache-${at}`, to: `stack-${chosen?.id}` },
      ])}
      caches={
        pair.length > 0 ? (
          <UpdateCards updates={pair} hidesReads={isCompact} hasBadges />
        ) : (
          <Nothing>{summary && 'No run read a key and then put it.'}</Nothing>
        )
      }
      store={
        <div className={styles['stored']}>
          <div>
            {keys.slice(0, stacks.length > 0 ? 2 : 3).map(({ key, value, siblings }) => (
              <StoreTile
                key={key}
                name={key}
                note={siblings.length > 1 && `${siblings.length} siblings`}
                tone={siblings.length > 1 ? 'bad' : undefined}
                value={valueText(value)}
              />
            ))}
            {summary && keys.length + stacks.length === 0 && (
              <Nothing>No two runs wrote the same key.</Nothing>
            )}
          </div>
          {stacks.length > 0 && (
            <Stacks
              stacks={stacks}
              chosen={chosen?.id}
              onChoose={choose}
              rest={allStacks
                .filter((stack) => !stacks.includes(stack))
                .flatMap(({ members }) => members)}
            />
          )}
        </div>
      }
    >
      {outcome?.ok === false && <Notice tone="danger">{outcome.failure.detail}</Notice>}
      <CodePane
        anchor="code"
        name={sentences ? program.name : (name ?? program.name)}
        lines={sentences ?? lines.map((pieces, at) => ({ gutter: at + 1, pieces }))}
        view={
          sentences ? { shown: 1 } : { shown: writer?.line ?? entry?.[0] ?? 1, start: entry?.[0] }
        }
      />
      {summary && <Results endings={summary.endings} />}
    </Floors>
  );
}
