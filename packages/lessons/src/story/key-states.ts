/**
 * The writes of one key and the shares of a counter, as a `versions` block draws them and `check` proves them.
 */
import type { PlayedStory, StoryCopy, StoryEvent, StoryVersion } from './played-story.ts';

export interface StoryWrite extends StoryVersion {
  readonly event: StoryEvent;
}

/** The name of the store among the places of a `versions` block. */
export const STORE = 'store';

export const isCounter = ({ events }: PlayedStory, key: string): boolean =>
  events.some(({ copies }) => copies.some((copy) => copy.key === key && copy.shares !== undefined));

/** The writes in the lines before `endIndex`, oldest first, without those of discarded attempts. */
export function writesOf(story: PlayedStory, key: string, endIndex: number): StoryWrite[] {
  const isKept = (event: StoryEvent): boolean =>
    event.kind === 'stage' ||
    story.facts.runs.some(({ name, attempts }) => name === event.run && attempts === event.attempt);
  return story.versions.flatMap((version) => {
    const event = story.events[version.eventIndex ?? -1];
    const isMade = event !== undefined && event.turnIndex < endIndex && isKept(event);
    return version.key === key && isMade ? [{ ...version, event }] : [];
  });
}

/** The copy after the event at a replica, in a worker's cache or in the {@link STORE}. */
export const copyAt = (event: StoryEvent, key: string, place: string): StoryCopy | undefined =>
  [...event.replicas, ...event.copies].find(
    (copy) => copy.key === key && (copy.machine ?? STORE) === place,
  );
