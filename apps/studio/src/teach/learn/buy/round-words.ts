/** The sentences of the wall and of a phone about a round. Pure. */
import type { RoundState, Tap } from '@stormglass/contract';
import { compareClocks, LWW_WRITER } from '@stormglass/core';

export const TITLE = 'Everybody buys a tea';

const some = (count: number, one: string, many: string): string =>
  `${count} ${count === 1 ? one : many}`;

const boughtIn = ({ counts }: RoundState): number => counts.counted + counts.lost + counts.unjudged;

export interface Headline {
  readonly text: string;
  /** Follows the text, in the colour of `tone`. */
  readonly verdict?: string;
  readonly tone?: 'bad' | 'good' | undefined;
  readonly detail: string;
}

const LOST_DETAIL = 'Those in one stack read the same stock, so their sales count as one.';

/** The fall is the store's, so it also shows what the verdicts cannot explain. */
export function headlineOf(round: RoundState, before: RoundState | undefined): Headline {
  const { counts, stock, stockBefore, taps = [] } = round;
  const bought = boughtIn(round);
  if (bought === 0) {
    const text = `Round ${round.round} is ${round.status === 'open' ? 'open. Tap Buy.' : 'closed.'}`;
    return { text, detail: `The stock is ${stock ?? 'unknown'}. Each tap runs the shop once.` };
  }
  const text = `${bought} bought a tea.`;
  if (stock === undefined) return { text, detail: `The store gave no number for ${round.key}.` };
  const fall = stockBefore - stock;
  const verdict = `The stock ${fall < 0 ? 'rose' : 'fell'} by ${Math.abs(fall)}.`;
  if (fall < counts.counted || fall > counts.counted + counts.unjudged) {
    const detail = `${some(counts.counted, 'sale', 'sales')} counted, so something else has changed the stock too.`;
    return { text, verdict, detail };
  }
  if (counts.lost > 0) return { text, verdict, tone: 'bad', detail: LOST_DETAIL };
  if (counts.unjudged > 0) return { text, verdict, detail: '' };
  const restarts = taps.filter(({ status, attempts = 1 }) => status === 'counted' && attempts > 1);
  if (restarts.length === 0)
    return {
      text,
      verdict,
      detail: 'No update was lost, but no two runs overlapped. Tap together.',
    };
  const earlier =
    before !== undefined && before.counts.lost > 0
      ? ` Round ${before.round} lost ${before.counts.lost} of ${boughtIn(before)}.`
      : '';
  const detail = `No update was lost, and ${some(restarts.length, 'run', 'runs')} had to start again.${earlier}`;
  return { text, verdict, tone: counts.failed + counts.waiting === 0 ? 'good' : undefined, detail };
}

/** The taps that the headline does not count, or cannot judge. */
export function remarksOn({ counts: { waiting, failed, unjudged } }: RoundState): string {
  return [
    waiting > 0 && `${some(waiting, 'order is', 'orders are')} under way.`,
    failed > 0 && `${some(failed, 'order', 'orders')} failed.`,
    unjudged > 0 && `No trace shows the update of ${some(unjudged, 'sale', 'sales')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

export type Order = 'concurrent' | 'ordered' | 'mixed' | 'timestamps' | 'alone';

/** How the versions of these taps stand to each other. */
export function orderOf(taps: readonly Tap[]): Order {
  const clocks = taps.map(({ version = {} }) => new Map(Object.entries(version)));
  if (clocks.length < 2) return 'alone';
  if (clocks.every((clock) => clock.size === 1 && clock.has(LWW_WRITER))) return 'timestamps';
  const pairs = clocks.flatMap((a, at) => clocks.slice(at + 1).map((b) => compareClocks(a, b)));
  if (pairs.every((order) => order === 'concurrent')) return 'concurrent';
  return pairs.every((order) => order === 'before') ? 'ordered' : 'mixed';
}

export const ORDER_WORDS: Readonly<Record<Order, readonly [claim: string, reason: string]>> = {
  concurrent: [
    'These writes are concurrent.',
    'Each is ahead in its own column, so none of them had seen the others.',
  ],
  ordered: [
    'These writes come one after another.',
    'No row is behind the one above it in any column, so each had seen that one.',
  ],
  mixed: [
    'Compare these writes column by column.',
    'Two are concurrent if each is ahead of the other somewhere.',
  ],
  timestamps: [
    'At this level a write has a timestamp, and no vector.',
    'The latest one, with the largest number, replaces the others, whatever it had seen.',
  ],
  alone: [
    'Nobody else read this stock.',
    'A write copies the vector that it read, and raises its own entry.',
  ],
};

export interface Outcome {
  readonly title: string;
  readonly detail: string;
}

function readSentence({ read, wrote }: Tap, others: readonly Tap[], otherCount: number): string {
  if (read === undefined) return '';
  if (otherCount === 0) return `You read ${read} and wrote ${wrote}.`;
  const start = `You and ${some(otherCount, 'other', 'others')} read ${read}`;
  if (others.some((other) => other.wrote !== wrote)) return `${start}.`;
  return `${start}, and ${otherCount === 1 ? 'both' : `all ${otherCount + 1}`} wrote ${wrote}.`;
}

export function outcomeOf(mine: Tap, { others = [], otherCount = 0 }: RoundState): Outcome {
  const read = readSentence(mine, others, otherCount);
  if (mine.status === 'waiting')
    return { title: 'Your order is under way.', detail: 'Taps of one second start together.' };
  if (mine.status === 'failed') return { title: 'Your order failed.', detail: mine.detail ?? '' };
  if (mine.status === 'unjudged')
    return { title: 'You bought a tea.', detail: 'No trace shows whether your update counted.' };
  if (mine.status === 'lost') {
    const why = others[0]?.status === 'counted' ? '' : ' A run that had not seen this replaced it.';
    return { title: 'Your update was lost.', detail: read + why };
  }
  const beside = otherCount > 0 ? ' The stock went on from your write alone.' : '';
  const again = (mine.attempts ?? 1) > 1 ? ' Your run had to start again.' : '';
  return { title: 'Your update counted.', detail: read + beside + again };
}
