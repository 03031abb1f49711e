/** The picture that a step's `versions` block asks for, at the selected event. Pure. */
import { compareClocks } from '@stormglass/core';
import {
  copyAt,
  isCounter,
  type PlayedStory,
  STORE,
  type StoryEvent,
  writesOf,
} from '@stormglass/lessons';
import type { Share } from '../../../base/clock-glyph/counter-shares.ts';
import { isTagged } from '../../../base/clock-glyph/version-graph.ts';
import type { PictureWrite } from '../../../base/clock-glyph/VersionPicture.tsx';
import { eventsOf, personOf } from './rows.ts';
import type { Scene } from './scene.ts';

export interface WritesView {
  readonly kind: 'writes';
  readonly key: string;
  readonly writes: readonly PictureWrite[];
  /** Two writes whose vectors are compared, in place of all that the key has had. */
  readonly isPair: boolean;
  readonly hidesOrder: boolean;
}

interface SharesView {
  readonly kind: 'shares';
  readonly key: string;
  readonly places: readonly { readonly title: string; readonly shares: readonly Share[] }[];
  /** Who has added on which worker: `Ann on worker A`. */
  readonly workers: readonly string[];
}

export type VersionsView = WritesView | SharesView;

function sharesView(
  story: PlayedStory,
  past: readonly StoryEvent[],
  key: string,
  named: readonly string[],
): SharesView | undefined {
  const last = past.at(-1);
  if (last === undefined) return undefined;
  const replicas = last.replicas.flatMap((copy) => (copy.key === key ? (copy.machine ?? []) : []));
  const titleOf = (place: string) =>
    place === STORE
      ? 'Store'
      : `${story.machines.includes(place) ? 'Cache on' : 'Replica'} ${place}`;
  const places = ([named, replicas].find(({ length }) => length > 0) ?? [STORE]).flatMap(
    (place) => {
      const shares = copyAt(last, key, place)?.shares;
      return shares === undefined ? [] : { title: titleOf(place), shares };
    },
  );
  const workers = story.machines.toSorted().flatMap((machine) => {
    const people = past.flatMap((event) =>
      event.kind === 'write' && event.key === key && event.machine === machine
        ? personOf(story, event.run)
        : [],
    );
    return people.length === 0 ? [] : `${[...new Set(people)].join(' and ')} on worker ${machine}`;
  });
  return places.length === 0 ? undefined : { kind: 'shares', key, places, workers };
}

/** The version that the write's run had last read of its key. It orders writes that have no vector. */
function readBefore({ events, versions }: PlayedStory, write: StoryEvent) {
  if (write.kind === 'stage') return undefined;
  const read = events
    .slice(0, events.indexOf(write))
    .findLast(
      (event) => event.kind === 'read' && event.run === write.run && event.key === write.key,
    );
  return versions[read?.versions[0] ?? -1]?.vector;
}

/** `undefined` if the step has no such block, or if nothing is written by the selected event. */
export function versionsViewOf(
  { script, stories, rows, event }: Scene,
  side: number,
): VersionsView | undefined {
  const [story, block] = [stories[side], script.versions];
  if (story === undefined || block === undefined) return undefined;
  const { key, lines, comparison } = block;
  const past = eventsOf(rows.slice(0, event), side);
  if (isCounter(story, key))
    return sharesView(
      story,
      past,
      key,
      lines.map(({ line }) => line),
    );
  const all = writesOf(story, key, script.endIndex);
  const hidesOrder = comparison !== undefined && script.maskIndex !== undefined;
  // A question about two vectors shows both, although it masks the events that wrote them.
  const isShown = (write: StoryEvent) =>
    hidesOrder
      ? rows.slice(0, event).some(({ head }) => head.id === write.id)
      : past.includes(write);
  const pair = comparison?.values.flatMap((value) => all.find((one) => one.value === value) ?? []);
  const writes = (pair ?? all)
    .filter((write) => isShown(write.event))
    .map(({ event: write, vector, value }) => ({
      id: write.id,
      version: vector,
      writer: write.kind === 'stage' ? undefined : write.machine,
      value,
      by: write.kind === 'stage' ? 'a client' : `${personOf(story, write.run)} on ${write.machine}`,
      read: readBefore(story, write),
    }));
  // Timestamps order concurrent writes too, so only the picture tells how those stand.
  const isPair = hidesOrder || (pair?.every(({ vector }) => !isTagged(vector)) ?? false);
  return writes.length === 0 ? undefined : { kind: 'writes', key, writes, isPair, hidesOrder };
}

const clockOf = ({ version }: PictureWrite) => new Map(Object.entries(version));

/** `south and east are concurrent.` Empty until both are written. */
export function orderOfPair([first, second]: readonly PictureWrite[]): string {
  if (first === undefined || second === undefined) return '';
  const order = compareClocks(clockOf(first), clockOf(second));
  return order === 'before' || order === 'after'
    ? `${first.value} comes ${order} ${second.value}.`
    : `${first.value} and ${second.value} are ${order === 'same' ? 'the same' : order}.`;
}
