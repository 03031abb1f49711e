/** The two people of a story who write one key side by side, and the verdict on their writes. Pure. */
import { compareClocks, LWW_WRITER } from '@stormglass/core';
import type { PlayedStory, StoryEvent } from '@stormglass/lessons';
import { smallVectorsOf } from '../../../base/clock-glyph/small-vectors.ts';
import { isTagged } from '../../../base/clock-glyph/version-graph.ts';
import { verdictOf, type VerdictWords } from '../../../base/step-picture/verdict.ts';
import { personOf, valueText } from './rows.ts';

type RunEvent = Exclude<StoryEvent, { kind: 'stage' }>;

export interface Race {
  readonly names: readonly string[];
  readonly machines: readonly (string | undefined)[];
  /** The later of the two writes. */
  readonly write: StoryEvent;
  /** Absent if one write has seen the other, or if they merge. */
  readonly verdict: VerdictWords | undefined;
}

const vectorOf = ({ versions }: PlayedStory, write: RunEvent) =>
  versions[write.versions[0] ?? -1]?.vector ?? {};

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
): VerdictWords | undefined {
  if ([first, second].some(({ value }) => value?.startsWith('+') || value?.startsWith('-')))
    return undefined;
  const named = (write: RunEvent) => ({
    name: personOf(story, write.run),
    version: vectorOf(story, write),
    writer: write.machine,
    write,
  });
  const [a, b] = [named(first), named(second)];
  const vectors = smallVectorsOf([a, b]);
  if (!isTagged(b.version)) {
    const order = compareClocks(
      new Map(Object.entries(a.version)),
      new Map(Object.entries(b.version)),
    );
    return order === 'concurrent' ? verdictOf({ kind: order, pair: [a, b] }, vectors) : undefined;
  }
  const [earlier, later] = [readBefore(events, first), readBefore(events, second)];
  if (later?.versions.includes(first.versions[0] ?? -1)) return undefined;
  if (earlier === undefined || later === undefined || earlier.value !== later.value)
    return verdictOf({ kind: 'timestamps', pair: [a, b] }, vectors);
  const [loser, winner] =
    (a.version[LWW_WRITER] ?? 0) > (b.version[LWW_WRITER] ?? 0) ? [b, a] : [a, b];
  return {
    kind: 'lost-update',
    tone: 'bad',
    title: 'Lost update',
    sentences: [
      `Both read ${valueText(later.value)}.`,
      `${winner.name}’s ${valueText(winner.write.value)} replaced ${loser.name}’s.`,
    ],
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
  return {
    names: [first, second].map(({ run }) => personOf(story, run)),
    machines: [first.machine, second.machine],
    write: second,
    verdict: verdictOn(story, events, first, second),
  };
}
