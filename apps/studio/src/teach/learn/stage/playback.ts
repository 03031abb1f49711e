/** Where a step's story rests before it plays, and how long each of its events takes. Pure. */
import { durationMsOf, MESSAGE_MS } from '../../../base/story-stage/stage-frame.ts';
import { isDifferent } from './rows.ts';
import { tripOf } from './story-messages.ts';
import type { Scene } from './scene.ts';

/** The time in which the class reads a step's text, before anything moves. */
export const SITUATION_MS = 1_000;
export const PAUSE_MS = 350;

/**
 * The number of events that have happened when a step begins. A story's set-up is part of its situation,
 * and a second level replays from the first event that differs.
 * @param fromIndex the first line to play
 */
export function restOf({ rows, script, stories }: Scene, fromIndex = script.startIndex): number {
  if (script.timing !== undefined) return rows.length;
  if (script.picture?.name === 'architecture')
    return Math.min(script.playedCount ?? 0, rows.length);
  const setUp = rows.findIndex(({ head }) => head.run !== undefined);
  const first = rows.findIndex((row, at) =>
    stories.length > 1 && !script.hasQuestion
      ? isDifferent(row)
      : isDifferent(row) || (at >= setUp && setUp !== -1 && row.head.turnIndex >= fromIndex),
  );
  // The lines of an open question have nothing to play.
  return rows[first]?.head.event === undefined ? rows.length : first;
}

/** The event after `event` at which the last level shows something new. Masked events appear together. */
export function eventAfter({ rows }: Scene, event: number): number {
  const next = rows.slice(event).find(({ cells }) => cells.at(-1)?.event !== undefined);
  return next?.number ?? rows.length;
}

export function eventBefore({ rows }: Scene, event: number): number {
  return rows.slice(0, event - 1).findLast(({ cells }) => cells.at(-1)?.event)?.number ?? 0;
}

export function tripAt({ rows, stories }: Scene, event: number, side = stories.length - 1) {
  const [story, happened] = [stories[side], rows[event - 1]?.cells[side]?.event];
  return story && happened && tripOf(story, happened);
}

/** The time in which the messages of an event travel. */
export function travelMsOf(scene: Scene, event: number, side = scene.stories.length - 1): number {
  const happened = scene.rows[event - 1]?.cells[side]?.event;
  if (happened === undefined) return 0;
  if (scene.script.picture?.name === 'architecture') return MESSAGE_MS;
  if (scene.replicatedKey !== undefined) return happened.sender === undefined ? 0 : MESSAGE_MS;
  const trip = tripAt(scene, event, side);
  return trip === undefined ? 0 : durationMsOf(trip);
}

/** The time from the start of an event to the start of the next. */
export function eventMsOf(scene: Scene, event: number): number {
  const happened = scene.rows[event - 1]?.cells.at(-1)?.event;
  if (happened === undefined) return PAUSE_MS;
  // Gossip that has arrived is compared share by share, which takes time to read.
  const readingMs = happened.sender === undefined ? 0 : SITUATION_MS;
  return PAUSE_MS + (travelMsOf(scene, event) || SITUATION_MS) + readingMs;
}
