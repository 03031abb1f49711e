/**
 * Prices a played run. The simulator says which reads hit and which miss, and this model says how long each
 * part takes (docs/teaching/lessons.md#times).
 */
import type { TimingRow } from './lesson.ts';
import type { PlayedStory, StoryEvent } from '../story/played-story.ts';

/** In milliseconds. A block may name another price for a trip. */
export const PRICES = { trip: 1, hit: 0.02, work: 0.5, hop: 0.1 } as const;

interface Part {
  /** `hits` stands for `count` hits in a row. `hop` goes from one worker to another. */
  readonly kind: 'work' | 'get' | 'put' | 'hits' | 'hop';
  /** Absent between two functions, where a result is handed on, and for the commit. */
  readonly node?: string;
  readonly count: number;
  readonly ms: number;
}

export interface TimedPart extends Part {
  readonly startMs: number;
}

export interface TimedRun {
  readonly parts: readonly TimedPart[];
  readonly totalMs: number;
  readonly trips: number;
  readonly hits: number;
}

export interface Dials {
  readonly tripMs?: number | undefined;
  /** The reads of the whole run, if not those of the story. Further ones go through the same keys again. */
  readonly reads?: number | undefined;
}

/** To a tenth, and from 100 ms on to a whole number. A block states its totals in this form. */
export const timeText = (ms: number): string =>
  `${ms.toLocaleString('en', { maximumFractionDigits: ms < 100 ? 1 : 0 })} ms`;

function joinHits(parts: readonly Part[]): Part[] {
  const joined: Part[] = [];
  for (const part of parts) {
    const last = joined.at(-1);
    if (last?.kind === 'hits' && part.kind === 'hits')
      joined[joined.length - 1] = { ...last, count: last.count + 1, ms: last.ms + part.ms };
    else joined.push(part);
  }
  return joined;
}

/** The functions follow each other in the order of the story. Of several attempts, the last one counts. */
export function timeRun(
  story: PlayedStory,
  { kind, run }: Pick<TimingRow, 'kind' | 'run'>,
  { tripMs = PRICES.trip, reads }: Dials,
): TimedRun {
  const all = story.events
    .filter((event) => event.kind !== 'stage')
    .filter((event) => event.run === run);
  const events = all.filter(({ attempt }) => attempt === all.at(-1)?.attempt);
  const isRead = (event: StoryEvent) => event.kind === 'read';
  const played = events.filter(isRead).length;
  const hasCache = kind !== 'no-cache';
  const trip = (operation: 'get' | 'put'): Part => ({ kind: operation, count: 1, ms: tripMs });
  const hop: Part = { kind: 'hop', count: 1, ms: PRICES.hop };
  const hit: Part = { kind: 'hits', count: 1, ms: PRICES.hit };
  const nodes = [...new Set(events.map(({ node }) => node))];
  let readsBefore = 0;
  const shareUpTo = (count: number) =>
    played === 0 ? 0 : Math.round((count * (reads ?? played)) / played);
  const untimed = nodes.flatMap((node, at): Part[] => {
    const own = events.filter((event) => event.node === node);
    const outcomes = own.flatMap((one) => (one.kind === 'read' ? one.outcome : []));
    const count = shareUpTo(readsBefore + outcomes.length) - shareUpTo(readsBefore);
    readsBefore += outcomes.length;
    const ofReads = Array.from({ length: count }, (_, index) => outcomes[index] ?? 'hit').flatMap(
      (outcome) => {
        if (!hasCache || outcome === 'miss') return [trip('get')];
        return outcome === 'hit' ? [hit] : [hop, hop];
      },
    );
    const ofWrites = hasCache
      ? []
      : own.filter((one) => one.kind === 'write').map(() => trip('put'));
    const isElsewhere =
      events.find((event) => event.node === nodes[at - 1])?.machine !== own[0]?.machine;
    const handOver = hasCache ? (isElsewhere ? [hop] : []) : [trip('put'), trip('get')];
    const call = [
      { kind: 'work', count: 1, ms: PRICES.work } as const,
      ...joinHits(ofReads),
      ...ofWrites,
    ];
    return [...(at === 0 ? [] : handOver), ...call.map((part) => ({ ...part, node }))];
  });
  // With caches, all writes go to the store together, at the commit.
  if (hasCache && events.some((event) => event.kind === 'write')) untimed.push(trip('put'));
  let totalMs = 0;
  const parts = untimed.map((part) => {
    totalMs += part.ms;
    return { ...part, startMs: totalMs - part.ms };
  });
  const countOf = (...kinds: Part['kind'][]) =>
    parts.reduce((sum, part) => sum + (kinds.includes(part.kind) ? part.count : 0), 0);
  return { parts, totalMs, trips: countOf('get', 'put'), hits: countOf('hits') };
}
