/** The contents of a stage at one event. They fill the places of a `StageLayout`, and move none. Pure. */
import type { CopyVersion } from '../clock-glyph/Copy.tsx';
import type { Caption } from '../clock-glyph/vector-order.ts';
import type { Pieces } from '../step-picture/CodePane.tsx';
import type { State } from '../step-picture/Tags.tsx';
import type { MarkKind } from '../ui/mark-shapes.ts';

export interface StageLine {
  /** The words of the code. A line breaks only between them. */
  readonly pieces: Pieces;
  /** `asked`: an open question is about the line's result. */
  readonly status: 'done' | 'ahead' | 'asked';
  readonly mark?: MarkKind | undefined;
  readonly value?: string | undefined;
  /** The value that the line had at the other level, or in a discarded attempt. */
  readonly was?: string | undefined;
}

export interface CardFrame {
  readonly lines: readonly StageLine[];
  /** The index of the last line that has to be in view. */
  readonly focus: number;
  readonly isCurrent: boolean;
  readonly state?: State | undefined;
}

export interface StageCopy {
  readonly value: string;
  readonly version?: CopyVersion | undefined;
  readonly isStale?: boolean;
}

export interface StageTile extends StageCopy {
  readonly note?: string | undefined;
  readonly isCurrent?: boolean;
}

/** A value on its way from the store to a cache, or a write that the scheduler commits to the store. */
export interface StageMessage {
  readonly worker: string;
  readonly key: string;
  readonly value: string;
  readonly mark: MarkKind;
  readonly to: 'cache' | 'store';
  readonly isHeld?: boolean;
  /** For a write: the id of the card that it leaves from. It goes around the cache, which never writes. */
  readonly card?: string;
}

export interface StageFrame {
  /** By the card's id. A card without an entry leaves its place empty. */
  readonly cards: ReadonlyMap<string, CardFrame>;
  /** By worker, and then by key. */
  readonly caches: ReadonlyMap<string, ReadonlyMap<string, StageCopy>>;
  readonly deadWorkers: readonly string[];
  readonly tiles: ReadonlyMap<string, StageTile>;
  /** Oldest first. */
  readonly messages: readonly StageMessage[];
  readonly verdict?: Caption | undefined;
}

/** The movement of one event: a function asks its cache, and messages cross to or from the store. */
export interface StageTrip {
  readonly id: string;
  readonly access?:
    | { readonly card: string; readonly worker: string; readonly kind: 'hit' | 'miss' | 'write' }
    | undefined;
  readonly messages: readonly StageMessage[];
}

export const MESSAGE_MS = 600;
/** The time that `MarkPlayer` takes from a function to its cache. A hit has two such legs, and a miss four. */
const LEG_MS = 350;
const legsOf = { write: 1, hit: 2, miss: 4 };

/** A message leaves when the function's request has reached the cache. */
export const messageDelayMsOf = ({ access }: StageTrip): number => (access ? LEG_MS : 0);

export const durationMsOf = (trip: StageTrip): number =>
  Math.max(
    trip.access ? legsOf[trip.access.kind] * LEG_MS : 0,
    trip.messages.length > 0 ? messageDelayMsOf(trip) + MESSAGE_MS : 0,
  );

/** At most `count` lines, up to the card's focus, and beyond it if there is room. */
export function linesAround({ lines, focus }: CardFrame, count: number): readonly StageLine[] {
  const start = Math.max(0, focus + 1 - count);
  return lines.slice(start, start + count);
}

/** The stage has no place for the scheduler, so each write names it. */
export const COMMIT_LABEL = 'via scheduler';

/** An estimate, since the stage is laid out before it is drawn. */
export const messageWidthEmOf = ({ value, isHeld, to }: StageMessage): number =>
  3 + 0.58 * value.length + (isHeld ? 3 : 0) + (to === 'store' ? 0.48 * COMMIT_LABEL.length : 0);

/** The newest messages that fit side by side into a column of this width, and at least one. */
export function messagesWithin(messages: readonly StageMessage[], widthEm: number): StageMessage[] {
  return messages.filter(
    (_, at) =>
      at === messages.length - 1 ||
      messages.slice(at).reduce((sum, message) => sum + messageWidthEmOf(message), 0) <= widthEm,
  );
}
