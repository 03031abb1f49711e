/** The result of a step's run at one of two levels, for the top of its picture. Pure. */
import { dagOfRun, type Experiment, playedRuns, type PlayResult } from '@stormglass/contract/lab';
import { differenceOf } from '../../../base/caches-and-store/excerpt.ts';
import { letterOf } from '../play/actors.ts';
import { defaultRun } from '../play/play-timeline.ts';

/** The results of the run's last nodes; `undefined` until it has succeeded. */
function returnedBy(
  experiment: Experiment,
  { runs }: PlayResult,
  name: string,
): unknown[] | undefined {
  const run = runs.find((candidate) => candidate.name === name && candidate.status === 'succeeded');
  const { nodes, edges } = dagOfRun(
    experiment,
    playedRuns(experiment).find((candidate) => candidate.name === name),
  );
  return (
    run &&
    nodes
      .filter(({ id }) => Object.hasOwn(run.results, id) && edges.every(({ from }) => from !== id))
      .map(({ id }) => run.results[id])
  );
}

/** `undefined` unless the run has returned something. */
export function sideResult(
  experiment: Experiment,
  play: PlayResult,
  other: PlayResult,
): string | undefined {
  const run = defaultRun(play);
  const [own, rival] = [play, other].map((one) => returnedBy(experiment, one, run));
  if (own === undefined || own.every((value) => value === undefined || value === null))
    return undefined;
  return `${letterOf(play, run)} returns ${own.map((value, at) => differenceOf(value, rival?.[at])).join(', ')}`;
}
