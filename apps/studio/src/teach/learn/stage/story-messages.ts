/** The copies after each event of a story, and the messages that changed them. Pure. */
import type { PlayedStory, StoryCopy, StoryEvent } from '@stormglass/lessons';
import { identityOf } from '../../../base/clock-glyph/vector-columns.ts';
import type { StageMessage, StageTrip } from '../../../base/story-stage/stage-frame.ts';
import { personOf, valueText } from './rows.ts';
import { cardIdOf } from './story-layout.ts';
import { writesCommittedBy } from './race.ts';

export interface StoryMessage extends StageMessage {
  /** The write that a message to the store carries. */
  readonly write?: StoryEvent;
}

const isSamePlace = (a: StoryCopy, b: Pick<StoryEvent, 'machine' | 'key'>): boolean =>
  a.machine === b.machine && a.key === b.key;

/**
 * An event records the copies at the end of its turn, and a crash or a restart has several events in one
 * turn. All but the last of those get the copies from before, so that no result shows ahead of its event.
 */
export function copiesAfter(story: PlayedStory, index: number): readonly StoryCopy[] {
  const event = story.events[index];
  if (event === undefined) return [];
  if (story.events[index + 1]?.turnIndex !== event.turnIndex) return event.copies;
  const before = copiesAfter(story, index - 1);
  if (event.kind === 'stage' && event.verb === 'crash')
    return before.filter(({ machine }) => machine !== event.machine);
  if (event.kind !== 'read' || event.outcome !== 'miss') return before;
  const fetched = [...before, ...event.copies].find(
    ({ machine, key, value }) =>
      machine === undefined && key === event.key && value === event.value,
  );
  if (fetched === undefined) return before;
  return [
    ...before.filter((copy) => !isSamePlace(copy, event)),
    { ...fetched, machine: event.machine },
  ];
}

const cardOf = (story: PlayedStory, event: StoryEvent): string =>
  event.kind === 'stage'
    ? ''
    : cardIdOf(personOf(story, event.run), event.node, event.machine ?? '');

export function messagesOf(story: PlayedStory, event: StoryEvent): StoryMessage[] {
  const index = story.events.indexOf(event);
  const before = copiesAfter(story, index - 1);
  const writes = writesCommittedBy(story, event);
  const outcome = event.kind === 'read' ? event.outcome : undefined;
  const isPush = event.kind === 'stage' && event.verb !== 'warm';
  const fetches = copiesAfter(story, index).flatMap((copy): StoryMessage | [] => {
    const { machine: worker, key, value, version } = copy;
    if (worker === undefined) return [];
    const old = before.find((candidate) => isSamePlace(candidate, copy));
    const isChanged = old?.value !== value || identityOf(old.version) !== identityOf(version);
    // The run's own write, or another cache, may have changed the copy without the store.
    const ownOutcome = isSamePlace(copy, event) ? outcome : undefined;
    const isFetched =
      ownOutcome === 'miss' ||
      (isChanged && ownOutcome !== 'upstream' && writes.every((write) => write.key !== key));
    const fetched = ownOutcome === 'miss' ? event.value : value;
    if (!isFetched) return [];
    return {
      worker,
      key,
      value: valueText(fetched),
      mark: isPush ? 'update' : 'miss',
      to: 'cache',
    };
  });
  return [
    ...fetches,
    ...writes.map((write): StoryMessage => ({
      worker: event.machine ?? '',
      key: write.key ?? '',
      value: valueText(write.value),
      mark: write.kind === 'write' && write.operation === 'merge' ? 'merge' : 'write',
      to: 'store',
      card: cardOf(story, event),
      write,
    })),
  ];
}

export function tripOf(story: PlayedStory, event: StoryEvent): StageTrip {
  const trip = { id: `${story.level} ${event.id}`, messages: messagesOf(story, event) };
  if (event.kind !== 'read' && event.kind !== 'write') return trip;
  const worker = event.machine ?? '';
  const card = cardOf(story, event);
  const kind = event.kind !== 'read' ? 'write' : event.outcome === 'hit' ? 'hit' : 'miss';
  return { ...trip, access: { card, worker, kind } };
}
