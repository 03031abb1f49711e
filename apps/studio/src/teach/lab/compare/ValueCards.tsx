/** The values of a pane. Lines that not all values of the two panes share stand out. */
import { linesOf } from '../../../inspect/step/panel/shown-values.ts';
import { VectorChips } from '../../../base/clock-glyph/VectorChips.tsx';
import type { PaneContent } from './pane-content.ts';
import { type ValueCard, vectorsOfPane } from './value-cards.ts';
import styles from './Pane.module.css';

const LINES_MAX = 3;
const LINE_LENGTH_MAX = 72;
const CONTEXT_LENGTH = 20;

const linesOfCard = ({ value }: ValueCard) =>
  value === undefined ? ['none'] : linesOf(JSON.stringify(value));

/** Cuts a long line to the part at which it departs from `other`. */
function excerpt(line: string, other = ''): string {
  if (line.length <= LINE_LENGTH_MAX) return line;
  let same = 0;
  while (same < line.length && line[same] === other[same]) same += 1;
  const start = Math.max(0, same - CONTEXT_LENGTH);
  const end = start + LINE_LENGTH_MAX;
  return `${start > 0 ? '…' : ''}${line.slice(start, end)}${end < line.length ? '…' : ''}`;
}

interface ValueCardsProps {
  readonly content: PaneContent;
  /** The cards of both panes. */
  readonly all: readonly ValueCard[];
}

export function ValueCards({ content, all }: ValueCardsProps) {
  const { cards, areSiblings } = content;
  if (cards.length === 0) return null;
  const vectors = content.vectors ?? vectorsOfPane(cards, all);
  const allLines = all.map(linesOfCard);
  const common = allLines.map((lines) => new Set(lines)).reduce((a, b) => a.intersection(b));
  return (
    <div className={styles['cards']}>
      {cards.map((card, at) => {
        const lines = linesOfCard(card);
        const differing = lines.findIndex((line) => !common.has(line));
        const first = Math.max(0, Math.min(differing - 1, lines.length - LINES_MAX));
        const isReplaced = card.isReplaced === true;
        return (
          <div key={at} className={styles['card']} data-replaced={isReplaced}>
            <p>
              <b className="ellipsis">{card.writer}</b> <small>{isReplaced && 'replaced'}</small>{' '}
              {Object.keys(card.version).length > 0 && (
                <VectorChips
                  version={card.version}
                  writer={card.worker}
                  vectors={vectors}
                  size="small"
                />
              )}
            </p>
            {lines.slice(first, first + LINES_MAX).map((line, row) => {
              const text = excerpt(
                line,
                allLines.map((one) => one[first + row]).find((one) => one !== line),
              );
              const isOwn = !common.has(line);
              const Line = isReplaced && (isOwn || differing === -1) ? 'del' : 'code';
              return (
                <Line key={row} data-differs={isOwn}>
                  {isOwn && Array.isArray(card.value) && card.value.length > 0 ? `+ ${text}` : text}
                </Line>
              );
            })}
            {lines.length > LINES_MAX && <small>and {lines.length - LINES_MAX} more</small>}
          </div>
        );
      })}
      {areSiblings === true && cards.length === 2 && (
        <span className={styles['apart']} aria-hidden>
          ∥
        </span>
      )}
    </div>
  );
}
