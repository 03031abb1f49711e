/** The fixed stage of a story, from all of its events at all levels at which it is shown. Pure. */
import { levelTraits } from '@stormglass/core';
import type { PlayedStory, StoryCopy } from '@stormglass/lessons';
import {
  type CastCard,
  layOutStage,
  type StageLayout,
} from '../../../base/story-stage/stage-layout.ts';
import { peopleIn } from './people.ts';
import { raceIn } from './race.ts';
import { personOf } from './rows.ts';

/** The runs of one person share a card where they call the same function on the same worker. */
export const cardIdOf = (person: string, node: string, worker: string): string =>
  `${person}.${node}@${worker}`;

/** A replica has a tile of its own, in place of its key's. */
export const tileNameOf = ({ machine, key }: StoryCopy): string =>
  machine === undefined ? key : `${machine} ${key}`;

type StoryRun = PlayedStory['runs'][number];

interface Placement {
  readonly id: string;
  readonly run: StoryRun;
  readonly node: StoryRun['nodes'][number];
  readonly worker: string;
}

/** Each node on the worker that the story names, and on any other that a later attempt has used. */
export const placementsOf = (story: PlayedStory): Placement[] =>
  story.runs.flatMap((run) =>
    run.nodes.flatMap((node) => {
      const used = story.events.flatMap((event) =>
        event.kind !== 'stage' && event.run === run.name && event.node === node.name
          ? (event.machine ?? [])
          : [],
      );
      return [...new Set([node.machine, ...used])].map((worker) => ({
        id: cardIdOf(personOf(story, run.name), node.name, worker),
        run,
        node,
        worker,
      }));
    }),
  );

export function storyLayoutOf(stories: readonly PlayedStory[]): StageLayout {
  const placements = stories
    .flatMap(placementsOf)
    .toSorted((a, b) => Math.min(...a.node.lineIndexes) - Math.min(...b.node.lineIndexes));
  const cards = new Map<string, CastCard>();
  for (const { id, run, node, worker } of placements)
    cards.set(id, { id, person: run.person, name: node.name, worker });
  const idsOf = (run: string, node: string) =>
    placements.flatMap((each) => (each.run.name === run && each.node.name === node ? each.id : []));
  const edges = (stories[0]?.runs ?? []).flatMap(({ name, edges: own }) =>
    own.flatMap(([from, to]) =>
      idsOf(name, from).flatMap((start) => idsOf(name, to).map((end) => [start, end] as const)),
    ),
  );
  const events = stories.flatMap((story) => story.events);
  const copies = events.flatMap((event) => event.copies);
  const replicas = events.flatMap((event) => event.replicas);
  const keys = [...new Set(copies.map(({ key }) => key))];
  const tiles = keys.flatMap((key) => {
    const names = replicas.filter((replica) => replica.key === key).map(tileNameOf);
    return names.length > 0 ? [...new Set(names)] : key;
  });
  const isCausal = ({ level }: PlayedStory) => levelTraits[level].isCausal;
  const hasVerdict = (story: PlayedStory) =>
    story.events.some((_, at) => raceIn(story, story.events.slice(0, at + 1))?.verdict);
  return layOutStage(
    {
      cards: [...cards.values()],
      edges: [...new Map(edges.map((edge) => [edge.join(' '), edge])).values()],
      cached: copies.flatMap(({ machine, key }) => (machine ? { worker: machine, key } : [])),
      tiles,
      hasVectors: stories.some(isCausal),
      // At a causal level the verdict is a table, which opens over the stage.
      hasVerdict: stories.some((story) => !isCausal(story) && hasVerdict(story)),
    },
    stories.flatMap(peopleIn),
  );
}
