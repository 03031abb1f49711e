/** Step's navigation within an interleaving: going to an event undoes or replays the steps up to its step. */
import type { Moment, Timeline } from '@stormglass/contract';
import { landmarksOf, type Moves, movesOf } from '../../../inspect/step/moves.ts';
import { changeView } from '../lab-store.ts';
import { goAhead, proceed, undoStep } from './play-actions.ts';
import type { PlayScene, Selection } from './play-scene.ts';
import { stepOfSeq, timelineOfRun } from './play-timeline.ts';
import type { Played } from './use-played.ts';

export interface MoveListeners {
  /** The selection applies while `step` is shown. */
  readonly onSelect: (step: number, selection: Selection) => void;
  readonly onNote: (text: string) => void;
}

export function playMovesOf(
  { play, wholePlay }: Played,
  { run, scene, leadScene }: PlayScene,
  { onSelect, onNote }: MoveListeners,
): Moves {
  const { head, anchor, pair, followed } = scene;
  const lead = scene.timeline.bySeq.get(leadScene?.head.record.seq ?? 0);
  const timeline = timelineOfRun(wholePlay, run);
  const moves = movesOf({ ...scene, timeline }, landmarksOf(timeline), ({ t, key, ...change }) => {
    const other = pair?.a === anchor ? pair?.b : pair?.a;
    const selection = {
      t: typeof t === 'number' ? t : undefined,
      a: anchor?.record.seq,
      b: other?.record.seq,
      ...change,
    };
    const latest = Math.max(selection.t ?? 0, selection.a ?? 0, selection.b ?? 0);
    const step = latest === 0 ? play.steps.length : stepOfSeq(wholePlay, latest);
    onSelect(step, selection);
    changeView({ step, key: key ?? followed });
  });
  const seek = (noun: string, among: (ahead: Timeline) => readonly Moment[]) =>
    goAhead((ahead) => {
      const seq = among(timelineOfRun(ahead, run)).find(({ step }) => step > head.step)?.record.seq;
      if (seq === undefined) {
        onNote(`No further ${noun} comes if the cluster continues by itself.`);
        return undefined;
      }
      const step = stepOfSeq(ahead, seq);
      onSelect(step, { t: seq });
      return step;
    }, onNote);
  return {
    ...moves,
    by: anchor === undefined ? (direction) => (direction > 0 ? proceed() : undoStep()) : moves.by,
    compare: (other, stays?: Moment) => moves.compare(other, stays ?? anchor ?? lead),
    follow: (key) => changeView({ key }),
    jump: (kind, direction) =>
      direction > 0 ? seek(kind, (ahead) => landmarksOf(ahead)[kind]) : moves.jump(kind, direction),
    alongKey: (direction) =>
      direction > 0
        ? seek('access of this key', ({ steps }) =>
            steps.flat().filter(({ key }) => key !== undefined && key === followed),
          )
        : moves.alongKey(direction),
  };
}
