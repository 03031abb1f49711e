/** The two people of a story who write one key side by side, and the verdict on their writes. Pure. */
import { compareClocks, LWW_WRITER } from '@stormglass/core';
import { isCounter, type PlayedStory, type StoryEvent } from '@stormglass/lessons';
import type { Caption, NamedVersion } from '../../../base/clock-glyph/vector-order.ts';
import { isTagged } from '../../../base/clock-glyph/version-graph.ts';
import { raceCaption } from '../../../base/caches-and-store/verdict.ts';
import { personOf, valueText } from './rows.ts';

type RunEvent = Exclude<StoryEvent, { kind: 'stage' }>;

export interface StoryWriteRow extends NamedVersion {
  readonly writer: string | undefined;
  readonly value: string;
}

export interface Race {
  readonly rows: readonly StoryWriteRow[];
  /** The later of the two writes. */
  readonly write: StoryEvent;
  /** Absent if one write has seen the other, or if they merge. */
  readonly verdict: Caption | undefined;
  /** The write that the other one has replaced without having seen it. */
  readonly lost: StoryEvent | undefined;
}

const writeOf = (story: PlayedStory, write: StoryEvent, id = write.versions[0]): StoryWriteRow => ({
  name: write.kind === 'stage' ? 'a client' : personOf(story, write.run),
  version: story.versions[id ?? -1]?.vector ?? {},
  writer: write.machine,
  value: valueText(story.versions[id ?? -1]?.value ?? write.value),
});

const readBefore = (events: readonly RunEvent[], write: RunEvent): RunEvent | undefined =>
  events
    .slice(0, events.indexOf(write))
    .findLast(
      ({ kind, run, attempt, key }) =>
        kind === 'read' && run === write.run && attempt === write.attempt && key === write.key,
    );

function verdictOn(
  story: PlayedStory,
  events: readonly RunEvent[],
  first: RunEvent,
  second: RunEvent,
): Caption | undefined {
  if ([first, second].some(({ value }) => value?.startsWith('+') || value?.startsWith('-')))
    return undefined;
  const [a, b] = [writeOf(story, first), writeOf(story, second)];
  if (!isTagged(b.version)) {
    const order = compareClocks(
      new Map(Object.entries(a.version)),
      new Map(Object.entries(b.version)),
    );
    return order === 'concurrent' ? raceCaption(a, b) : undefined;
  }
  const [earlier, later] = [readBefore(events, first), readBefore(events, second)];
  if (later?.versions.includes(first.versions[0] ?? -1)) return undefined;
  if (earlier === undefined || later === undefined || earlier.value !== later.value)
    return raceCaption(a, b);
  const [loser, winner] =
    (a.version[LWW_WRITER] ?? 0) > (b.version[LWW_WRITER] ?? 0) ? [b, a] : [a, b];
  return {
    tone: 'bad',
    title: 'Lost update',
    text: `Both read ${valueText(later.value)}. ${winner.name}’s ${winner.value} replaced ${loser.name}’s.`,
  };
}

/** @param past the events that have happened */
export function raceIn(story: PlayedStory, past: readonly StoryEvent[]): Race | undefined {
  const events = past.filter((one) => one.kind !== 'stage');
  const writes = events.filter(
    ({ kind, run, attempt }) =>
      kind === 'write' && events.every((event) => event.run !== run || event.attempt <= attempt),
  );
  const rivalOf = (write: RunEvent) =>
    writes
      .slice(0, writes.indexOf(write))
      .findLast(
        ({ key, run }) => key === write.key && personOf(story, run) !== personOf(story, write.run),
      );
  const second = writes.findLast(rivalOf);
  const first = second && rivalOf(second);
  if (first === undefined || second === undefined) return undefined;
  const [a, b] = [writeOf(story, first), writeOf(story, second)];
  const verdict = verdictOn(story, events, first, second);
  const lead = (a.version[LWW_WRITER] ?? 0) - (b.version[LWW_WRITER] ?? 0);
  const hasLoser = verdict !== undefined && isTagged(b.version) && lead !== 0;
  return {
    rows: [a, b],
    write: second,
    verdict,
    lost: hasLoser ? (lead > 0 ? second : first) : undefined,
  };
}

/** The last read that got siblings, and its run's put after it, until somebody else writes that key. */
export function joinIn(story: PlayedStory, past: readonly StoryEvent[]) {
  const read = past.findLast((event) => event.kind === 'read' && event.versions.length > 1);
  if (read?.kind !== 'read' || isCounter(story, read.key ?? '')) return undefined;
  const later = past
    .slice(past.indexOf(read))
    .filter(({ kind, key }) => kind === 'write' && key === read.key);
  if (later.some((write) => write.kind === 'stage' || write.run !== read.run)) return undefined;
  const rows = read.versions
    .toSorted((a, b) => a - b)
    .flatMap((id) => {
      const write = story.events[story.versions[id]?.eventIndex ?? -1];
      return write ? writeOf(story, write, id) : [];
    });
  const put = later.at(-1);
  return {
    rows,
    reader: personOf(story, read.run),
    last: put ?? read,
    put: put && writeOf(story, put),
  };
}
