/** The line through the versions that one run has read, and the dependencies that cross it. Pure. */
import type { PlayedStory, StoryEvent, StoryVersion } from '@stormglass/lessons';
import { lastReadsOf } from './outcome.ts';
import { valueText } from './rows.ts';

export interface CutVersion extends StoryVersion {
  readonly id: number;
  readonly row: number;
  readonly column: number;
  readonly isRead: boolean;
  /** Read, or replaced by a version that was read. */
  readonly isInside: boolean;
}

export interface CutArrow {
  readonly from: CutVersion;
  readonly to: CutVersion;
  /** `crosses`: a dependency with its effect inside and its cause outside. */
  readonly kind: 'replaces' | 'causes' | 'crosses';
}

export interface Cut {
  readonly keys: readonly string[];
  readonly versions: readonly CutVersion[];
  readonly arrows: readonly CutArrow[];
  readonly sentence: string;
  /** Whether the reads fit together. */
  readonly isCausal: boolean;
}

function reachable(story: PlayedStory, ids: readonly number[], link: 'replaces' | 'dependsOn') {
  const found = new Set(ids);
  for (const id of found) for (const next of story.versions[id]?.[link] ?? []) found.add(next);
  return found;
}

function arrowsInto(story: PlayedStory, to: CutVersion, versions: readonly CutVersion[]) {
  const causes = reachable(story, to.dependsOn, 'dependsOn');
  return versions.flatMap((from): CutArrow[] => {
    if (from.row === to.row) {
      const isNext = to.column === from.column + 1 && to.replaces.includes(from.id);
      return isNext ? [{ from, to, kind: 'replaces' }] : [];
    }
    if (!causes.has(from.id) || story.events[from.eventIndex ?? -1]?.kind !== 'write') return [];
    if (to.isRead && !from.isInside) return [{ from, to, kind: 'crosses' }];
    // The writes of one commit depend on each other; one arrow between them is enough.
    const isReverse = from.dependsOn.includes(to.id) && (from.id > to.id || !to.isInside);
    return isReverse ? [] : [{ from, to, kind: 'causes' }];
  });
}

const named = (items: readonly Pick<StoryEvent, 'key' | 'value'>[]): string =>
  [...new Set(items.map(({ key = '', value }) => `the ${key} ${valueText(value)}`))].join(' and ');

const UNCROSSED = 'No arrow comes in.';

function verdictOf(versions: readonly CutVersion[], arrows: readonly CutArrow[]): string {
  const causes = arrows.filter(({ kind }) => kind === 'crosses').map(({ from }) => from);
  if (causes.length > 0) return `An arrow comes in from ${named(causes)}.`;
  const read = versions.filter(({ isRead }) => isRead);
  return read.some(({ id }) => read.some(({ replaces }) => replaces.includes(id)))
    ? 'A cut has only one version of a key.'
    : UNCROSSED;
}

/** The cut of the run that read last in `events`, which begin the story; `undefined` if none has read. */
export function cutOf(story: PlayedStory, events: readonly StoryEvent[]): Cut | undefined {
  const reads = lastReadsOf(events);
  if (reads.length === 0) return undefined;
  const readIds = reads.flatMap(({ versions }) => versions);
  const inside = reachable(story, readIds, 'replaces');
  const existing = story.versions
    .map((version, id) => ({
      ...version,
      id,
      isRead: readIds.includes(id),
      isInside: inside.has(id),
    }))
    .filter(({ eventIndex = Infinity, isRead }) => isRead || eventIndex < events.length);
  const keys = [...new Set(existing.map(({ key }) => key))].filter((key) =>
    reads.some((read) => read.key === key),
  );
  const versions = keys.flatMap((key, row) =>
    existing
      .filter((version) => version.key === key)
      .toSorted((a, b) => Number(b.isInside) - Number(a.isInside))
      .map((version, column) => ({ ...version, row, column })),
  );
  const arrows = versions.flatMap((to) => arrowsInto(story, to, versions));
  const verdict = verdictOf(versions, arrows);
  const sentence = `The line holds ${named(reads)}. ${verdict}`;
  return { keys, versions, arrows, sentence, isCausal: verdict === UNCROSSED };
}
