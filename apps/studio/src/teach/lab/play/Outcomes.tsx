/** The end of a play: the result or failure of each run, and the rule's verdict. */
import { type Verdict, verdictText } from '@stormglass/contract/lab';
import type { Result } from '@stormglass/core';
import { Fragment, useEffect, useEffectEvent, useState } from 'react';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { Section, Texts } from '../../../inspect/step/panel/Section.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { Witnesses } from '../search/Witnesses.tsx';
import { dagOfRun } from '../run-dag.ts';
import { linesOf } from './play-actions.ts';
import type { Played } from './use-played.ts';

export function RunOutcomes({ played: { experiment, play } }: { readonly played: Played }) {
  return play.runs.map(({ name, status, results, error, attempts }) => {
    const suffix = `${play.runs.length > 1 ? ` of ${name}` : ''}${attempts > 1 ? `, after ${attempts} attempts` : ''}`;
    if (status !== 'succeeded' && status !== 'failed') return null;
    const { nodes, edges, onFailure } = dagOfRun(
      experiment,
      experiment.runs.find((run) => run.name === name),
    );
    if (status === 'failed')
      return (
        <Fragment key={name}>
          <Texts title={`Failure${suffix}`} texts={[[error?.node ?? '', error?.detail]]} />
          {onFailure !== undefined && (
            <Notice tone="warning">
              The Lab does not play onFailure, so {onFailure.dag ?? onFailure.function} has not run.
            </Notice>
          )}
        </Fragment>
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
}

const tones = { holds: 'info', broken: 'danger', unjudged: 'warning', failed: 'warning' } as const;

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
