/** The reads of a story's last reader, and whether they are the lesson's anomaly. Pure. */
import {
  type Claim,
  isTrue,
  type PlayedStory,
  type ReadEvent,
  type StoryEvent,
} from '@stormglass/lessons';
import type { LevelOutcome } from '../../../base/step-picture/LevelStrip.tsx';
import { eventsOf, personOf, valueText } from './rows.ts';
import type { Scene } from './scene.ts';

/** The reads of the run that read last, in that attempt. */
export function lastReadsOf(events: readonly StoryEvent[]): ReadEvent[] {
  const reads = events.filter((event) => event.kind === 'read');
  const last = reads.at(-1);
  return reads.filter(({ run, attempt }) => run === last?.run && attempt === last.attempt);
}

/** `Cleo has read audience: everyone, photo: baby`; empty before the first read. */
export function outcomeText(story: PlayedStory, events: readonly StoryEvent[]): string {
  const reads = lastReadsOf(events);
  const values = reads.map(({ key = '', value }) => `${key}: ${valueText(value)}`).join(', ');
  return values && `${personOf(story, reads[0]?.run)} has read ${values}`;
}

/** The caption of the last event, or its text if it has no card. The set-up is on the stage already. */
export function narrationOf(events: readonly StoryEvent[]): string | undefined {
  const last = events.at(-1);
  if (last?.caption !== undefined || last?.kind !== 'stage') return last?.caption;
  const isSetUp = events.every(
    (event) => event.kind === 'stage' && ['init', 'warm'].includes(event.verb),
  );
  return isSetUp ? undefined : last.text;
}

/** Claims are about the end of a story, so one counts only when all that it depends on has been shown. */
export function showsAnomaly(
  story: PlayedStory,
  events: readonly StoryEvent[],
  anomalies: readonly Claim[],
): boolean {
  const later = story.events.slice(events.length);
  const reader = lastReadsOf(events)[0]?.run;
  const readsOn = later.some((event) => event.kind === 'read' && event.run === reader);
  const isSettled = ({ alternatives }: Claim) =>
    alternatives
      .flat()
      .some((each) => ('run' in each ? each.run === reader && !readsOn : later.length === 0));
  return anomalies.some((claim) => isSettled(claim) && isTrue(claim, story.facts));
}

/** For the strip, from a scene at each level. Empty until the anomaly has happened at one of them. */
export function outcomesOf(
  scenes: readonly Scene[],
  anomalies: readonly Claim[],
): Record<string, LevelOutcome> {
  const played = scenes.flatMap(({ stories: [story], rows }) => {
    const events = eventsOf(rows, 0);
    return story
      ? { level: story.level, events, isWrong: showsAnomaly(story, events, anomalies) }
      : [];
  });
  const outcomeOf = ({ events, isWrong }: (typeof played)[number]): LevelOutcome => {
    if (isWrong) return { text: 'happens', tone: 'bad' };
    if (events.some(({ kind }) => kind === 'refused')) return { text: 'refused' };
    if (lastReadsOf(events).some(({ siblings }) => siblings.length > 1))
      return { text: 'both kept' };
    const hasRestart = events.some((event) => event.kind !== 'stage' && event.attempt > 1);
    return { text: hasRestart ? 'starts again' : 'not here', tone: 'good' };
  };
  return played.some(({ isWrong }) => isWrong)
    ? Object.fromEntries(played.map((one) => [one.level, outcomeOf(one)]))
    : {};
}
