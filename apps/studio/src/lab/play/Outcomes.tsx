/** The end of a play: the result or failure of each run, and the rule's verdict. */
import { type Verdict, verdictText } from '@stormglass/contract/lab';
import type { Result } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { simulator } from '../../backend/simulator/simulator.ts';
import { Section, Texts } from '../../step/panel/Section.tsx';
import { Notice } from '../../ui/Notice.tsx';
import { Witnesses } from '../search/Witnesses.tsx';
import { dagOfRun } from '../setup/run-dag.ts';
import { linesOf } from './play-actions.ts';
import type { Played } from './use-played.ts';

export function RunOutcomes({ played: { experiment, play } }: { readonly played: Played }) {
  return play.runs.map(({ name, status, results, error, attempts }) => {
    const suffix = `${play.runs.length > 1 ? ` of ${name}` : ''}${attempts > 1 ? `, after ${attempts} attempts` : ''}`;
    if (status === 'failed')
      return (
        <Texts key={name} title={`Failure${suffix}`} texts={[[error?.node ?? '', error?.detail]]} />
      );
    if (status !== 'succeeded') return null;
    const { nodes, edges } = dagOfRun(
      experiment,
      experiment.runs.find((run) => run.name === name),
    );
    const sinks = nodes.filter(({ id }) => edges.every(({ from }) => from !== id));
    return (
      <Texts
        key={name}
        title={`Result${suffix}`}
        texts={sinks.map(({ id }) => [id, JSON.stringify(results[id] ?? null)])}
      />
    );
  });
}

const tones = { holds: 'info', broken: 'danger', unjudged: 'warning', failed: 'warning' } as const;

export function RuleVerdict({ played: { experiment, play } }: { readonly played: Played }) {
  const [judged, setJudged] = useState<{ play: Played['play']; verdict: Result<Verdict> }>();
  useEffect(() => {
    if (experiment.rule === undefined) return;
    void simulator
      .judge({ ...experiment, schedule: linesOf(play).join('\n') })
      .then((verdict) => setJudged({ play, verdict }));
  }, [experiment, play]);
  if (experiment.rule === undefined) return null;
  const verdict = judged?.play === play ? judged.verdict : undefined;
  return (
    <>
      <Section title={experiment.rule.title || 'The rule'}>
        {verdict?.ok === true ? (
          <Notice tone={tones[verdict.value.status]} data-testid="verdict">
            {verdictText(verdict.value)}
          </Notice>
        ) : (
          <Notice tone={verdict === undefined ? 'info' : 'warning'}>
            {verdict?.failure.detail ?? 'Checking the rule…'}
          </Notice>
        )}
      </Section>
      {verdict?.ok === true && <Witnesses verdict={verdict.value} />}
    </>
  );
}
