/** The events of a story on a track for each person. At two levels a track forks at its first difference. */
import { lookOf } from '../../../base/story-stage/stage-layout.ts';
import { RunBadge } from '../../../base/step-picture/Tags.tsx';
import { type Track, Tracks, type TrackStop } from '../../../base/step-picture/Tracks.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { CAUSE_WEIGHT, weightOf } from './main-rows.ts';
import { annotationText, peopleIn } from './people.ts';
import { isDifferent, personOf, type Row } from './rows.ts';
import type { Scene } from './scene.ts';
import { handOverAfter } from './story-events.ts';

/** Longer stories make dots of the reads that only lead to a write. */
const WORDY_ROWS_MAX = 7;

interface StoryTracksProps {
  readonly scene: Scene;
  readonly onEvent: (event: number) => void;
  /** Opens the session at the event to which it has come. */
  readonly onSession: (event: number) => void;
}

export function StoryTracks({ scene, onEvent, onSession }: StoryTracksProps) {
  const { rows, stories, event, script } = scene;
  const [story] = stories;
  if (story === undefined) return null;
  const people = peopleIn(story);
  const personIn = ({ head }: Row) => people.indexOf(personOf(story, head.run));
  const isSetUp = (row: Row) =>
    rows.slice(0, row.number).every(({ head }) => head.run === undefined);
  // The set-up needs no track of its own.
  const firstLane = rows.map(personIn).find((lane) => lane >= 0) ?? -1;
  const laneOf = (row: Row) => (isSetUp(row) ? firstLane : personIn(row));
  const lanes = [...new Set(rows.map(laneOf))].toSorted(
    (a, b) => Number(a < 0) - Number(b < 0) || a - b,
  );
  const forkOf = (lane: number) =>
    rows.findIndex((row) => laneOf(row) === lane && isDifferent(row));
  const tracks = lanes.flatMap((lane): (Track & { lane: number })[] => {
    const label =
      lane < 0 ? (
        'cluster'
      ) : (
        <RunBadge index={lookOf(people[lane] ?? '', people)} name={people[lane] ?? ''} />
      );
    if (forkOf(lane) === -1) return [{ lane, label }];
    return stories.map(({ level }, side) => ({
      lane,
      note: `at ${levelWords(level)}`,
      ...(side === 0 ? { label } : { forksAt: forkOf(lane) }),
    }));
  });
  // Of two levels, the second is the one whose session the mark opens.
  const handOverAt = (index: number) => {
    const next =
      script.maskIndex === undefined
        ? handOverAfter(stories.at(-1) ?? story, rows[index]?.cells.at(-1)?.event)
        : undefined;
    return next && rows.find(({ cells }) => cells.at(-1)?.event === next);
  };
  const stopsAt = (index: number): TrackStop[] => {
    const row = rows[index];
    if (row === undefined) return [];
    const lane = laneOf(row);
    const isForked = forkOf(lane) !== -1 && index >= forkOf(lane);
    const isMinor =
      row.head.run === undefined
        ? lane >= 0 || isSetUp(row)
        : rows.length > WORDY_ROWS_MAX &&
          row.number !== event &&
          weightOf(row, rows) <= CAUSE_WEIGHT;
    return (isForked ? row.cells : [row.head]).flatMap((cell, side) => {
      if (cell === undefined) return [];
      const isRestart = cell.event?.kind === 'conflict';
      const words =
        cell.run === undefined
          ? cell.text
          : isRestart
            ? 'starts again'
            : annotationText(story, cell);
      return {
        track: tracks.findIndex((track) => track.lane === lane) + side,
        text: isMinor ? undefined : words,
        title: `${cell.text}${cell.value && `: ${cell.value}`}`,
        mark: isMinor ? undefined : cell.mark,
        tone: isRestart ? 'warn' : undefined,
        sessionTo:
          !isForked || side === stories.length - 1
            ? handOverAt(index)?.cells.at(-1)?.machine
            : undefined,
      };
    });
  };
  return (
    <Tracks
      tracks={tracks}
      count={rows.length}
      stopsAt={stopsAt}
      current={event - 1}
      onSelect={(index) => onEvent(index + 1)}
      onSession={(index) => onSession(handOverAt(index)?.number ?? index + 1)}
    />
  );
}
