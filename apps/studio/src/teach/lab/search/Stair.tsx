/** The share of ways that break the rule after each step. It is a table, drawn as a stair. */
import { type Odds, oddsText } from '@stormglass/contract/lab';
import styles from './Find.module.css';

export const percentOf = ({ broken, ways }: Odds): number =>
  ways === 0 ? 0 : (100 * broken) / ways;

const decidedText = ({ isExact, ways }: Odds): string =>
  isExact ? 'decided here' : `broke in all ${ways} tries from here`;

export function Stair({
  stair,
  decided,
}: {
  readonly stair: readonly Odds[];
  readonly decided: number | undefined;
}) {
  return (
    <table className={styles['stair']} aria-label="Ways that break the rule">
      <tbody>
        {[...stair.entries()].map(([step, odds]) => {
          const [before, now] = [percentOf(stair[step - 1] ?? odds), percentOf(odds)];
          return (
            <tr key={step} data-decided={step >= (decided ?? Infinity)} data-exact={odds.isExact}>
              <th scope="row">
                <span className="visually-hidden">
                  {step === 0 ? 'At the start' : `After step ${step}`}{' '}
                </span>
                {step === decided && decidedText(odds)}
              </th>
              <td>
                <b>{oddsText(odds)}</b>
                <span className={styles['plot']}>
                  <span className={styles['tread']} style={{ height: `${now}%` }} />
                  <span
                    className={styles['riser']}
                    style={{
                      bottom: `${Math.min(before, now)}%`,
                      height: `${Math.abs(now - before)}%`,
                    }}
                  />
                </span>
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
