/** The order on a track for each run, or each branch of a lone run. Two levels fork a track. */
import { MAIN_RUN, type Move, type PlayResult, type Verdict } from '@stormglass/contract/lab';
import { topNodeOf } from '@stormglass/core';
import { type Track, Tracks } from '../../../base/step-picture/Tracks.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { branchesOf } from '../../../inspect/step/branches.ts';
import type { Comparison } from '../compare/comparison.ts';
import { changeView } from '../lab-store.ts';
import { timelineOfRun } from '../play/play-timeline.ts';
import type { Played } from '../play/use-played.ts';
import { Letter } from './Runs.tsx';
import { runOfMove, stopOf } from './step-words.ts';
import { useStopDrag } from './use-stop-drag.ts';
import { crosses, targetOf, type Trigger } from '../../../inspect/step/session/session-at.ts';

interface LabTracksProps {
  readonly played: Played;
  readonly comparison: Comparison | undefined;
  readonly followed: string | undefined;
  readonly verdict: Verdict | undefined;
  readonly onMove: (from: number, to: number) => void;
  readonly onSession: (trigger: Trigger, step: number) => void;
}

/** The labels of the tracks, and the track of a move. The last track is that of messages and faults. */
function lanesOf({ experiment, play, wholePlay }: Played) {
  const runs = wholePlay.runs.filter(
    ({ handles, status }) => handles === undefined || status !== 'planned',
  );
  const branches =
    runs.length === 1
      ? branchesOf(timelineOfRun(wholePlay, MAIN_RUN), experiment.dag.edges)
      : undefined;
  const called = play.steps.flatMap(({ move }) => ('node' in move ? topNodeOf(move.node) : []));
  // A branch goes through several nodes, so it has the name of the one that it has reached.
  const names = (branches?.names ?? []).map(
    (first, track) => called.findLast((node) => branches?.trackOf.get(node) === track) ?? first,
  );
  const labels =
    names.length > 1
      ? names.map((name) => (
          <span key={name} className="ellipsis" title={name}>
            {name}
          </span>
        ))
      : runs.map(({ name }) => <Letter key={name} play={wholePlay} run={name} />);
  const laneOf = (move: Move): number => {
    const at = runs.findIndex(({ name }) => name === runOfMove(move));
    if (at === -1) return labels.length;
    return (
      branches?.trackOf.get(
        topNodeOf('node' in move ? move.node : 'from' in move ? move.from : ''),
      ) ?? at
    );
  };
  const hasOthers = wholePlay.steps.some(({ move }) => laneOf(move) === labels.length);
  return { labels: hasOthers ? [...labels, 'cluster'] : labels, laneOf };
}

/** The trigger of a step that takes a session to another worker. */
function crossingIn(wholePlay: PlayResult, index: number): Trigger | undefined {
  const { recordsFrom = 0, recordsTo = 0 } = wholePlay.steps[index] ?? {};
  return wholePlay.records
    .slice(recordsFrom, recordsTo)
    .filter((record) => record.kind === 'function.triggered')
    .find((trigger) => crosses(timelineOfRun(wholePlay, trigger.invocation), trigger));
}

export function LabTracks(props: LabTracksProps) {
  const { played, comparison, followed, verdict, onMove, onSession } = props;
  const { experiment, play, wholePlay } = played;
  const handlersOf = useStopDrag(onMove);
  const { labels, laneOf } = lanesOf(played);
  const lanes = wholePlay.steps.map(({ move }) => laneOf(move));
  const other = comparison?.sides[0];
  const forks = labels.map((_, lane) => {
    const step = comparison?.differences.find(
      (difference) => lanes[difference.step - 1] === lane,
    )?.step;
    return step && step - 1;
  });
  const tracks = labels.flatMap((label, lane): Track[] =>
    other === undefined || forks[lane] === undefined
      ? [{ label }]
      : [
          { label, note: `at ${levelWords(other.level)}` },
          { forksAt: forks[lane], note: `at ${levelWords(experiment.level)}` },
        ],
  );
  const stopsAt = (index: number) => {
    const lane = lanes[index] ?? 0;
    const track = lane + forks.slice(0, lane).filter((fork) => fork !== undefined).length;
    const crossing = crossingIn(wholePlay, index);
    const own = {
      ...stopOf(wholePlay, index, followed, verdict),
      sessionTo: crossing && targetOf(timelineOfRun(wholePlay, crossing.invocation), crossing),
    };
    if (other === undefined || index < (forks[lane] ?? Infinity)) return [{ ...own, track }];
    return [
      { ...stopOf(other.play, index, followed), track },
      { ...own, track: track + 1 },
    ];
  };
  return (
    <Tracks
      tracks={tracks}
      count={wholePlay.steps.length}
      stopsAt={stopsAt}
      current={play.steps.length - 1}
      isOpenEnded
      onSelect={(index) => changeView({ step: index + 1 })}
      handlersOf={handlersOf}
      onSession={(index) => {
        const crossing = crossingIn(wholePlay, index);
        changeView({ step: index + 1 });
        if (crossing !== undefined) onSession(crossing, index + 1);
      }}
    />
  );
}
