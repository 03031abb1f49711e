/** After each step of a find, the share of orders that break the rule, and what else could have come. */
import {
  type FoundInterleaving,
  type Odds as Share,
  oddsText,
  parseMove,
} from '@stormglass/contract/lab';
import { Button } from '../../../base/ui/Button.tsx';
import { type Cast, withLetter } from '../play/actors.ts';
import { cellOfMove } from '../play/cells.ts';
import styles from './Search.module.css';

const labelOf = (cast: Cast, line: string): string => {
  const move = parseMove(line);
  return move === undefined ? line : cellOfMove(withLetter(cast, move)).label;
};

const decidedText = ({ isExact, ways }: Share): string =>
  isExact ? 'decided here' : `broke in all ${ways} tries from here`;

interface OddsProps {
  readonly interleaving: FoundInterleaving;
  readonly cast: Cast;
  readonly onPlay: (lines: readonly string[]) => void;
}

export function Odds({
  interleaving: { lines, stair, choices, decidedStep },
  cast,
  onPlay,
}: OddsProps) {
  if (stair.length === 0) return null;
  return (
    <section aria-label="Odds">
      <h2>Of the orders that are left, how many break the rule</h2>
      <ol className={styles['odds']}>
        {stair.map((odds, step) => (
          <li key={step}>
            <span>
              {step === 0 ? 'At the start' : labelOf(cast, lines[step - 1] ?? '')}{' '}
              {step === decidedStep && <b>{decidedText(odds)}</b>}
            </span>
            <i>
              <i style={{ width: `${(100 * odds.broken) / Math.max(1, odds.ways)}%` }} />
            </i>
            <span>{oddsText(odds)}</span>
            {(choices[step - 1] ?? [])
              .filter(({ line }) => line !== lines[step - 1])
              .map((other) => (
                <Button
                  key={other.line}
                  variant="link"
                  onPress={() => onPlay([...lines.slice(0, step - 1), other.line])}
                >
                  or {labelOf(cast, other.line)}: {oddsText(other.odds)}
                </Button>
              ))}
          </li>
        ))}
      </ol>
    </section>
  );
}
