/** The result or the failure of each run that has ended. */
import { blindSpotsText, dagOfRun, playedRuns } from '@stormglass/contract/lab';
import { Texts } from '../../../inspect/step/panel/Section.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { letterOf } from '../play/actors.ts';
import type { Played } from '../play/use-played.ts';

export function RunOutcomes({ played: { experiment, play } }: { readonly played: Played }) {
  const outcomes = play.runs.map(({ name, status, results, error, attempts }) => {
    const suffix = `${play.runs.length > 1 ? ` of ${letterOf(play, name)}` : ''}${attempts > 1 ? `, after ${attempts} attempts` : ''}`;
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
