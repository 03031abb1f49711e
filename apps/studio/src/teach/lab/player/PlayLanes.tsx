/** Step's lanes with an open end: each choice is a dashed disc where it would happen. */
import { isMessageMove, type LabChoice, type PlayResult } from '@stormglass/contract/lab';
import { useMemo } from 'react';
import { Lanes } from '../../../inspect/step/lanes/Lanes.tsx';
import { type Drawing, MarkAt } from '../../../inspect/step/lanes/Marks.tsx';
import { bend } from '../../../inspect/step/lanes/viewport.ts';
import { landmarksOf, type Moves } from '../../../inspect/step/moves.ts';
import { sentenceText } from '../../../base/text/event-sentence.ts';
import { withLetter } from '../play/actors.ts';
import type { PlayScene } from '../play/play-scene.ts';
import { callsOfAllRuns, timelineOfRun } from '../play/play-timeline.ts';
import { DIGIT_MAX, moveSentence } from '../play/tray-entries.ts';
import type { Played } from '../play/use-played.ts';
import styles from '../play/Play.module.css';

/** The lanes grow by this many columns at a time, so that most steps leave the picture where it is. */
const COLUMNS_PER_GROWTH = 12;
const FREE_COLUMNS_MIN = 10;
const DISC_OFFSET = 48;
const DISC_PITCH = 30;
const LABEL_WIDTH = 110;

interface PlayLanesProps {
  readonly played: Played;
  readonly shown: PlayScene;
  readonly moves: Moves;
  readonly isPresenting: boolean;
  readonly onTake: (line: string) => void;
}

export function PlayLanes({
  played,
  shown: { scene, run, sentence },
  moves,
  isPresenting,
  onTake,
}: PlayLanesProps) {
  const {
    experiment: { workers, storages, runs, writes },
    play,
    wholePlay,
  } = played;
  const hasOthers = writes.length > 0;
  const hasRuns = runs.length > 0;
  const hasRequests = wholePlay.records.some(({ kind }) => kind === 'fetch.finished');
  const { timeline } = scene;
  const machines = useMemo(
    () => ({
      workers,
      storages,
      hasOthers,
      hasRequests,
      calls: hasRuns ? callsOfAllRuns(play, timeline) : undefined,
    }),
    [workers, storages, hasOthers, hasRequests, hasRuns, play, timeline],
  );
  const whole = timelineOfRun(wholePlay, run);
  const growths = Math.ceil((whole.steps.length + FREE_COLUMNS_MIN) / COLUMNS_PER_GROWTH);
  return (
    <Lanes
      scene={scene}
      moves={moves}
      landmarks={landmarksOf(whole)}
      isPresenting={isPresenting}
      openEnd={{
        machines,
        columns: Math.max(2, growths) * COLUMNS_PER_GROWTH,
        decidedColumns: whole.steps.length,
        slider: { min: 0, now: play.steps.length, max: wholePlay.steps.length, sentence },
      }}
    >
      {(drawing) => (
        <>
          <OutsideWrites {...drawing} />
          <Choices {...drawing} play={play} onTake={onTake} />
        </>
      )}
    </Lanes>
  );
}

/** A write from outside has an event only in storage. This marks it where its disc stood. */
function OutsideWrites({ scene: { timeline, followed }, layout, view }: Drawing) {
  return timeline.moments
    .filter(
      ({ record, step }) =>
        record.kind === 'storage.merged' && record.invocation === undefined && view.shows(step),
    )
    .map(({ index, step, key }) => (
      <MarkAt
        key={index}
        kind="write"
        x={view.xOf(step)}
        y={layout.outside.y}
        size={key === followed ? 15 : 8}
      />
    ));
}

interface ChoicesProps extends Drawing {
  readonly play: PlayResult;
  readonly onTake: (line: string) => void;
}

function Choices({ scene: { timeline }, layout, view, play, onTake }: ChoicesProps) {
  const edge = view.xOf(timeline.steps.length - 1);
  const yOf = ({ worker }: LabChoice): number =>
    (worker === undefined ? layout.outside : layout.laneAt(worker)).y;
  const sentX = ({ sentAtStep = 0 }: LabChoice): number => {
    const seq = play.steps[sentAtStep - 1]?.recordsTo ?? 0;
    return view.xOf(timeline.steps.findLastIndex(([{ record }]) => record.seq <= seq));
  };
  // Messages come first in their lane, so that their lines cross no other disc.
  const numbered = play.choices
    .slice(0, DIGIT_MAX)
    .map((choice, index) => ({
      choice,
      digit: index + 1,
      y: yOf(choice),
      isMessage: isMessageMove(choice.move),
    }))
    .toSorted((a, b) => Number(b.isMessage) - Number(a.isMessage));
  const discs = [...Map.groupBy(numbered, ({ y }) => y).values()].flatMap((lane) =>
    lane.map((disc, index) => ({ ...disc, x: edge + DISC_OFFSET + index * DISC_PITCH })),
  );
  const labelY = layout.lanes.find(({ kind }) => kind === 'calls')?.y ?? 0;
  return (
    <g className={styles['choices']}>
      {!play.isOver && view.width - edge > LABEL_WIDTH && (
        <text x={(edge + view.width) / 2} y={labelY + 5}>
          not decided yet
        </text>
      )}
      {discs.map(
        ({ choice, x, y, isMessage }) =>
          isMessage && (
            <path
              key={choice.line}
              d={bend(sentX(choice) + 9, layout.laneAt(choice.from ?? '').y, x - 12, y)}
            />
          ),
      )}
      {discs.map(({ choice, digit, x, y }) => (
        <g
          key={choice.line}
          transform={`translate(${x} ${Math.max(y, 12)})`}
          data-testid="choice-disc"
          onClick={(event) => {
            event.stopPropagation();
            onTake(choice.line);
          }}
        >
          <title>{sentenceText(moveSentence(withLetter(play, choice.move)))}</title>
          <circle r={11} />
          <text y={4.5}>{digit}</text>
        </g>
      ))}
    </g>
  );
}
