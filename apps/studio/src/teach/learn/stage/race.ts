/** The state of the key that two people of a story write side by side, and the verdict on them. Pure. */
import { isCounter, type PlayedStory, type StoryEvent } from '@stormglass/lessons';
import {
  type KeyAccess,
  keyStateOf,
  timestampOf,
} from '../../../base/caches-and-store/key-state.ts';
import { raceCaption } from '../../../base/caches-and-store/verdict.ts';
import { isTagged } from '../../../base/clock-glyph/version-graph.ts';
import { lookOf } from '../../../base/story-stage/stage-layout.ts';
import { peopleIn } from './people.ts';
import { personOf, valueText } from './rows.ts';

type StoryAccess = KeyAccess & { readonly event: StoryEvent };

/** The scheduler commits a run's writes together: at a flush, or after its last line. */
export function writesCommittedBy({ events, facts }: PlayedStory, event: StoryEvent): StoryEvent[] {
  if (event.kind === 'stage') return [];
  const own = events.filter((other) => other.kind !== 'stage' && other.run === event.run);
  const hasSucceeded = facts.runs.some(({ name, failure }) => name === event.run && !failure);
  if (event.kind !== 'flush' && !(own.at(-1) === event && hasSucceeded)) return [];
  const attempt = own
    .slice(0, own.indexOf(event) + 1)
    .filter((other) => other.kind !== 'stage' && other.attempt === event.attempt);
  const flushed = attempt.findLastIndex((other) => other.kind === 'flush' && other !== event);
  return attempt.slice(flushed + 1).filter(({ kind }) => kind === 'write');
}

/** The runs of one person count as one, since a story is about people. */
export function storyStateOf(
  story: PlayedStory,
  past: readonly StoryEvent[],
  key: string | undefined,
) {
  const events = past.filter((event) => event.kind !== 'stage');
  const commits = events.map((event) => writesCommittedBy(story, event));
  const accesses = events.flatMap((event): StoryAccess | [] => {
    const { run, attempt, machine: worker } = event;
    const commit = commits.findIndex((writes) => writes.includes(event));
    const isDiscarded =
      commit === -1 && events.some((one) => one.run === run && one.attempt > attempt);
    if (event.key !== key || isDiscarded) return [];
    const name = personOf(story, run);
    const common = { event, run: name, name, worker, badge: lookOf(name, peopleIn(story)) };
    const values = event.versions
      .toSorted((a, b) => a - b)
      .flatMap((id) => story.versions[id] ?? []);
    if (event.kind === 'write')
      return {
        ...common,
        operation: event.operation,
        version: values[0]?.vector ?? {},
        writer: worker,
        preview: valueText(event.value),
        committedAt: commit === -1 ? undefined : commit,
      };
    if (event.kind !== 'read') return [];
    const siblings = values
      .map(({ value, vector }) => ({
        name: 'a client',
        version: vector,
        preview: valueText(value),
      }))
      .toReversed();
    return {
      ...common,
      operation: event.operation,
      version: event.facts.version ?? {},
      preview: siblings[0]?.preview,
      values: isCounter(story, key ?? '') ? [] : siblings,
    };
  });
  return { ...keyStateOf(accesses), accesses };
}

/** The last race of the events that have happened, on whichever key. */
export function raceIn(story: PlayedStory, past: readonly StoryEvent[]) {
  const written = past.flatMap(({ kind, key }) => (kind === 'write' ? [key] : [])).toReversed();
  const { race, accesses } =
    [...new Set(written)]
      .map((key) => storyStateOf(story, past, key))
      .find((state) => state.race) ?? {};
  if (race === undefined || accesses === undefined) return undefined;
  const [loser, winner] = race.toSorted((a, b) => timestampOf(a) - timestampOf(b));
  const [first, second] = race.map((write) =>
    accesses
      .slice(0, accesses.indexOf(write))
      .findLast(({ run, values }) => run === write.run && values !== undefined),
  );
  const isReplaced =
    loser && winner && isTagged(loser.version) && timestampOf(loser) < timestampOf(winner);
  const verdict =
    loser && winner && isTagged(loser.version) && first && first.preview === second?.preview
      ? ({
          tone: 'bad',
          title: 'Lost update',
          text: `Both read ${valueText(first.event.value)}. ${winner.name}’s ${winner.preview} replaced ${loser.name}’s.`,
        } as const)
      : raceCaption(...race);
  return { verdict, replaced: isReplaced ? loser.event : undefined };
}
