/** The sentences of the wall and of a phone about a round. Pure. */
import type { RoundState, Tap } from '@stormglass/contract';
import { levelWords } from '../../../base/text/levels.ts';

export const TITLE = 'Everybody buys a tea';

const some = (count: number, singular: string, plural: string): string =>
  `${count} ${count === 1 ? singular : plural}`;

const boughtIn = ({ counts }: RoundState): number => counts.counted + counts.lost + counts.unjudged;

export interface Headline {
  readonly text: string;
  /** Follows the text, in the colour of `tone`. */
  readonly verdict?: string;
  readonly tone?: 'bad' | 'good' | undefined;
  readonly detail: string;
}

/** Why nothing was lost in a round in which no run had a conflict. */
function unlostText({ taps = [] }: RoundState): string {
  const bought = taps.filter(({ status }) => status === 'counted');
  if (bought.every(({ isAlone }) => isAlone === true))
    return 'No update was lost, because each run was alone. Tap within ten seconds of each other.';
  return bought.some(({ attempts = 1 }) => attempts > 1)
    ? 'No update was lost, but no conflict shows why: runs started again after a fault.'
    : 'No update was lost, because each run read what the one before it had written.';
}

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
  if (counts.lost > 0) {
    const detail = `${some(counts.lost, 'update was', 'updates were')} lost at ${levelWords(round.consistency)}.`;
    return { text, verdict, tone: 'bad', detail };
  }
  if (counts.unjudged > 0) return { text, verdict, detail: '' };
  const restarts = taps.filter(
    ({ status, conflicts = 0 }) => status === 'counted' && conflicts > 0,
  );
  if (restarts.length === 0)
    return { text, verdict, detail: counts.waiting > 0 ? '' : unlostText(round) };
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
    waiting > 0 && `${some(waiting, 'order is', 'orders are')} in progress.`,
    failed > 0 && `${some(failed, 'order', 'orders')} failed.`,
    unjudged > 0 && `No trace shows the update of ${some(unjudged, 'sale', 'sales')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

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
    return {
      title: 'Your order is in progress.',
      detail: 'It waits up to ten seconds for a classmate’s, so that they run together.',
    };
  if (mine.status === 'failed') return { title: 'Your order failed.', detail: mine.detail ?? '' };
  if (mine.status === 'unjudged')
    return { title: 'You bought a tea.', detail: 'No trace shows whether your update counted.' };
  if (mine.status === 'lost') {
    const why = others[0]?.status === 'counted' ? '' : ' A run that had not seen this replaced it.';
    return { title: 'Your update was lost.', detail: read + why };
  }
  const beside = otherCount > 0 ? ' The stock continued from your write alone.' : '';
  const again = (mine.attempts ?? 1) > 1 ? ' Your run had to start again.' : '';
  const alone = mine.isAlone === true ? ' Nobody else tapped in time, so it ran alone.' : '';
  return { title: 'Your update counted.', detail: read + beside + again + alone };
}
