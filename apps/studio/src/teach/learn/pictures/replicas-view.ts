/** The replicas of one key after an event of a story, and the gossip between them. Pure. */
import type { PlayedStory, StoryCopy, StoryEvent } from '@stormglass/lessons';

export interface ShownCopy {
  readonly value: string;
  /** One for each of the view's `writers`. A plain value has none. */
  readonly shares: readonly number[];
}

export interface Gossip extends ShownCopy {
  /** `arrived`: with the last event. `merged`: with an earlier event of the same step. */
  readonly status: 'waiting' | 'travelling' | 'arrived' | 'merged';
  /** The messages on this route. The copy is that of the newest, which includes the others. */
  readonly count: number;
}

export interface ReplicaView {
  readonly name: string;
  readonly isOwner: boolean;
  /** Its part of the hash ring, from 0 to 1. */
  readonly ringShare: number;
  readonly copy: ShownCopy | undefined;
  /** Its copy before the last event, if that event has reached it. */
  readonly before: ShownCopy | undefined;
  /** The last person who has written here. */
  readonly writer: { readonly person: string; readonly worker: string } | undefined;
  /** One from each other replica. `sender` is the index of that replica. */
  readonly routes: readonly { readonly sender: number; readonly gossip: Gossip | undefined }[];
}

export interface ReplicasView {
  /** The workers that add to the counter at any time of the story, so that no column moves. */
  readonly writers: readonly string[];
  readonly replicas: readonly ReplicaView[];
}

/** The gossip that the event has delivered. */
const deliveredBy = (event: StoryEvent | undefined, before: StoryEvent | undefined) =>
  event?.kind === 'stage' && event.verb === 'gossip'
    ? (before?.waiting ?? []).filter(
        ({ from, to, copy }) =>
          from === event.sender && to === event.replica && copy.key === event.key,
      )
    : [];

/**
 * @param coming the event after `past`, while its message travels
 * @param messagesIndex the first line whose delivered gossip stays in view
 */
export function replicasViewOf(
  story: PlayedStory,
  key: string,
  past: readonly StoryEvent[],
  coming?: StoryEvent,
  messagesIndex = Infinity,
): ReplicasView {
  const writers = [
    ...new Set(
      story.events
        .flatMap(({ replicas }) => replicas.filter((copy) => copy.key === key))
        .flatMap(({ shares = [] }) => shares.map(({ writer }) => writer)),
    ),
  ].toSorted();
  const shown = ({ value, shares }: StoryCopy): ShownCopy => ({
    value: value.replaceAll('|', ' | '),
    shares: shares
      ? writers.map((name) => shares.find(({ writer }) => writer === name)?.amount ?? 0)
      : [],
  });
  const [last, previous] = [past.at(-1), past.at(-2)];
  const copyAt = (event: StoryEvent | undefined, name: string) => {
    const hasReplicas = event?.replicas.some((copy) => copy.key === key) === true;
    // Until the replicas exist, the owner has the store's only copy.
    const place = hasReplicas || name !== story.owners.get(key) ? name : undefined;
    const copy = (
      hasReplicas ? event?.replicas : event?.copies.filter(({ machine }) => !machine)
    )?.find((candidate) => candidate.key === key && candidate.machine === place);
    return copy && shown(copy);
  };
  const lists = [
    ['travelling', deliveredBy(coming, last)],
    ['arrived', coming ? [] : deliveredBy(last, previous)],
    ['waiting', last?.waiting ?? []],
    [
      'merged',
      past.flatMap((event, at) =>
        event.turnIndex < messagesIndex ? [] : deliveredBy(event, past[at - 1]),
      ),
    ],
  ] as const;
  const gossipOn = (sender: string, recipient: string): Gossip | undefined =>
    lists.flatMap(([status, messages]) => {
      const own = messages.filter(
        ({ from, to, copy }) => from === sender && to === recipient && copy.key === key,
      );
      const newest = own.at(-1);
      return newest ? { ...shown(newest.copy), status, count: own.length } : [];
    })[0];
  const replicas = story.storages.map(({ name, ringShare }): ReplicaView => {
    const write = past
      .filter((event) => event.kind === 'write')
      .findLast((event) => event.key === key && event.replica === name);
    const run = story.runs.find(
      (candidate) => write?.kind === 'write' && candidate.name === write.run,
    );
    const isReached = coming === undefined && last?.key === key && last.replica === name;
    return {
      name,
      isOwner: name === story.owners.get(key),
      ringShare,
      copy: copyAt(last, name),
      before: isReached ? copyAt(previous, name) : undefined,
      writer: run && { person: run.person, worker: write?.machine ?? '' },
      routes: story.storages.flatMap((other, sender) =>
        other.name === name ? [] : { sender, gossip: gossipOn(other.name, name) },
      ),
    };
  });
  return { writers, replicas };
}
