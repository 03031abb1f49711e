/**
 * The navigation actions of Step, shared by keys, buttons and the pointer. Pure.
 */
import { isScan, type Moment, type Timeline } from '@stormglass/contract';
import { isConflict, isCrash, leadOf, type Scene, stationsOf } from './scene.ts';
import type { Position } from './use-position.ts';
import { isRuled, readsWithNeed } from './session/session-at.ts';

export const jumpKinds = ['read', 'write', 'conflict', 'crash'] as const;
export type JumpKind = (typeof jumpKinds)[number];
export type Landmarks = Readonly<Record<JumpKind, readonly Moment[]>>;

export function landmarksOf(timeline: Timeline): Landmarks {
  const moments = timeline.steps.flat();
  return {
    read: moments.filter(({ record }) => isRuled(record) || isScan(record)),
    write: moments.filter(({ record }) => record.kind === 'cache.write'),
    conflict: moments.filter((moment) => isConflict(timeline, moment)),
    crash: moments.filter(isCrash),
  };
}

type Direction = 1 | -1;

export function movesOf(
  scene: Scene,
  landmarks: Landmarks,
  change: (to: Partial<Position>) => void,
) {
  const { timeline, head, followed, anchor, pair } = scene;
  const alone = { a: undefined, b: undefined };
  const go = (moment: Moment | undefined, key = followed) => {
    if (moment !== undefined) change({ t: moment.record.seq, key, b: anchor && moment.record.seq });
  };
  const leadAt = (index: number): Moment => {
    const step = timeline.steps[Math.max(0, Math.min(timeline.steps.length - 1, index))];
    return step === undefined ? head : leadOf(timeline, step, followed);
  };
  const beside = (moments: readonly Moment[], direction: Direction) =>
    direction > 0
      ? moments.find(({ step }) => step > head.step)
      : moments.findLast(({ step }) => step >= 0 && step < head.step);
  const compare = (other: Moment, stays = anchor ?? head) => {
    const later = other.index > stays.index ? other : stays;
    change({
      t: later.record.seq,
      a: stays.record.seq,
      b: other.record.seq,
      key: later.key ?? followed,
    });
  };
  return {
    leadAt,
    compare,
    toStep: (index: number) => go(leadAt(index)),
    by: (direction: Direction) => go(leadAt(head.step + direction)),
    toLive: () => change({ t: 'live', ...alone }),
    /** Goes to a moment, or makes it event B if a comparison is being set up. */
    select: (moment: Moment, isComparing = false) => {
      if (isComparing || (anchor !== undefined && pair === undefined)) compare(moment);
      else change({ t: moment.record.seq, ...alone });
    },
    /** Wraps around at the ends, since a run opens at its last step. */
    jump: (kind: JumpKind, direction: Direction) => {
      const found =
        beside(landmarks[kind], direction) ?? landmarks[kind].at(direction > 0 ? 0 : -1);
      if (kind === 'conflict') go(found, found?.key);
      else go(found && leadAt(found.step));
    },
    /** Also among the reads of one step, and around the ends. It opens the rule, which shows the need. */
    toNeed: (direction: Direction) => {
      const needs = readsWithNeed(timeline);
      const found =
        direction > 0
          ? (needs.find(({ index }) => index > head.index) ?? needs[0])
          : (needs.findLast(({ index }) => index < head.index) ?? needs.at(-1));
      if (found !== undefined)
        change({ t: found.record.seq, key: found.key, isExplained: true, ...alone });
    },
    alongKey: (direction: Direction) =>
      go(
        beside(
          timeline.steps.flat().filter(({ key }) => key === followed),
          direction,
        ),
      ),
    alongChain: (direction: Direction) => {
      const station = beside(stationsOf(pair?.chain ?? []), direction);
      if (station !== undefined) change({ t: station.record.seq });
    },
    follow: (key: string) => {
      const access = timeline.steps[head.step]?.find((moment) => moment.key === key);
      change(access === undefined ? { key } : { key, t: access.record.seq });
    },
    startComparing: () => change({ t: head.record.seq, a: head.record.seq, b: undefined }),
    stopComparing: () => change(alone),
  };
}

export type Moves = ReturnType<typeof movesOf>;
