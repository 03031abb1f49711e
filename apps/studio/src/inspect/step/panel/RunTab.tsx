/** The run as a whole: how it ended, what came out and what came in. */
import { RunCursor, type Timeline } from '@stormglass/contract';
import { memo } from 'react';
import { causesText } from '../../../base/text/causes-text.ts';
import { countText, durationText } from '../../../base/text/format-amount.ts';
import { StateMark } from '../../../base/run/marks/StateMark.tsx';
import { runFailureOf } from '../../../base/text/run-failure.ts';
import { shownDurationUs } from '../../../base/backend/run-store.ts';
import { sinkResultsOf } from '../../../base/text/sink-results.ts';
import { statusWords } from '../../../base/text/status-words.ts';
import type { SteppedRun } from '../use-stepped-run.ts';
import { Texts } from './Section.tsx';
import styles from './Panel.module.css';

function RunTabView({
  run: { trace, status },
  timeline,
}: {
  readonly run: SteppedRun;
  readonly timeline: Timeline;
}) {
  const { summary, nodes } = new RunCursor().seek(timeline.ownRecords);
  const failure = runFailureOf(summary, status, nodes);
  const durationUs = shownDurationUs({ summary, outcome: status });
  const behind = status?.behind ?? 0;
  const facts = [
    status && new Date(status.startedAt).toLocaleString('en-GB'),
    countText(summary?.attempt ?? 1, 'attempt'),
    behind > 0 && `${countText(behind, 'version')} behind`,
  ];
  return (
    <>
      <section>
        <p className={styles['why']}>
          <StateMark status={trace.status} /> <b>{statusWords[trace.status]}</b>{' '}
          {durationUs !== undefined && durationText(durationUs)}
        </p>
        <p className={styles['rule']}>{facts.filter(Boolean).join(' · ')}</p>
      </section>
      {failure === undefined ? (
        <Texts
          title="Result"
          texts={sinkResultsOf(status, nodes).map(({ node = '', text = 'nothing' }) => [
            node,
            text,
          ])}
        />
      ) : (
        <Texts
          title="Failure"
          texts={[
            ['', failure.detail],
            ['Details', causesText(failure.thrown)],
            ['Stack', failure.thrown?.stack],
          ]}
        />
      )}
      <Texts
        title="Inputs"
        texts={Object.entries(status?.arguments ?? {}).map(([name, value]) => [
          name,
          JSON.stringify(value, undefined, 2),
        ])}
      />
    </>
  );
}

export const RunTab = memo(RunTabView);
