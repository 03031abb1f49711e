/** The parts of a story's events that its picture needs while the read rule is closed. Pure. */
import type { PlayedStory, StoryEvent, StoryRead, StoryTrigger } from '@stormglass/lessons';
import { entriesCarried } from '../../../base/step-picture/session-entries.ts';

export type RunEvent = Exclude<StoryEvent, { kind: 'stage' }>;

export const factsOf = (event: StoryEvent | undefined): StoryRead | undefined =>
  event?.kind === 'read' || event?.kind === 'conflict' ? event.facts : undefined;

/** The first event of another worker to which this event's node hands a session that is not empty. */
export function handOverAfter(
  { events }: PlayedStory,
  event: StoryEvent | undefined,
): RunEvent | undefined {
  if (event === undefined || event.kind === 'stage') return undefined;
  const later = events
    .slice(events.indexOf(event) + 1)
    .filter((other) => other.kind !== 'stage')
    .filter(({ run, attempt }) => run === event.run && attempt === event.attempt);
  if (later.some(({ node }) => node === event.node)) return undefined;
  const carries = (trigger: StoryTrigger) =>
    trigger.from === event.node && entriesCarried(trigger).length > 0;
  return later.find(({ machine, triggers }) => machine !== event.machine && triggers.some(carries));
}
