/** The end of a play: the result or failure of each run, and the rule's verdict. */
import { blindSpotsText, type Verdict, verdictText } from '@stormglass/contract/lab';
import type { Result } from '@stormglass/core';
import { useEffect, useEffectEvent, useState } from 'react';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { Section, Texts } from '../../../inspect/step/panel/Section.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { Witnesses } from '../search/Witnesses.tsx';
import { dagOfRun, playedRuns } from '../run-dag.ts';
import { linesOf } from './play-actions.ts';
import type { Played } from './use-played.ts';

export function RunOutcomes({ played: { experiment, play } }: { readonly played: Played }) {
  const outcomes = play.runs.map(({ name, status, results, error, attempts }) => {
    const suffix = `${play.runs.length > 1 ? ` of ${name}` : ''}${attempts > 1 ? `, after ${attempts} attempts` : ''}`;
    if (status !== 'succeeded' && status !== 'failed') return null;
    if (status === 'failed')
      return (
        <Texts key={name} title={`Failure${suffix}`} texts={[[error?.node ?? '', error?.detail]]} />
      );
    const { nodes, edges } = dagOfRun(
      experiment,
      playedRuns(experiment).find((run) => run.name === name),
    );
    // A skipped node has no entry.
    const sinks = nodes.filter(
      ({ id }) => Object.hasOwn(results, id) && edges.every(({ from }) => from !== id),
    );
    return (
      <Texts
        key={name}
        title={`Result${suffix}`}
        texts={sinks.map(({ id }) => [id, JSON.stringify(results[id] ?? null)])}
      />
    );
  });
  return (
    <>
      {outcomes}
      {play.blindSpots?.includes('handler') === true && (
        <Notice tone="warning">{blindSpotsText(['handler'])}</Notice>
      )}
    </>
  );
}

const tones = { holds: 'info', broken: 'danger', unjudged: 'warning', failed: 'warning' } as const;

const toneOf = ({ status, blindSpots }: Verdict) =>
  status === 'holds' && blindSpots !== undefined ? 'warning' : tones[status];

/** Judges a whole way. A broken rule shows from the step that broke it, any other verdict at the end. */
export function RuleVerdict({ played: { experiment, play, way } }: { readonly played: Played }) {
  const [judged, setJudged] = useState<{ way: Played['way']; verdict: Result<Verdict> }>();
  const judge = useEffectEvent(
    (schedule: string) => experiment.rule && simulator.judge({ ...experiment, schedule }),
  );
  useEffect(() => {
    void judge(linesOf(way).join('\n'))?.then((verdict) => setJudged({ way, verdict }));
  }, [way]);
  const verdict = judged?.way === way ? judged.verdict : undefined;
  const isBroken =
    verdict?.ok === true &&
    verdict.value.status === 'broken' &&
    verdict.value.step <= play.steps.length;
  if (experiment.rule === undefined || !(play.isOver || isBroken)) return null;
  return (
    <>
      <Section title={experiment.rule.title || 'The rule'}>
        {verdict?.ok === true ? (
          <Notice tone={toneOf(verdict.value)} data-testid="verdict">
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
