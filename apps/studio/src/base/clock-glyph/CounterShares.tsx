/** A counter as the shares of its writers, which add up to its value. */
import { amountText, type Share, sharesByWorker, sumText } from './counter-shares.ts';
import styles from './CounterShares.module.css';

export function CounterShares({ shares }: { readonly shares: readonly Share[] }) {
  const summed = sharesByWorker(shares);
  return (
    <div className={styles['counter']} data-testid="counter-shares">
      {/* The bar is apart from its labels, whose widths would stretch the small shares. */}
      <div className={styles['bar']} aria-hidden>
        {summed.map(([name, amount]) => (
          <span key={name} style={{ flexGrow: Math.abs(amount) }} data-sign={Math.sign(amount)} />
        ))}
      </div>
      <ul>
        {summed.map(([name, amount]) => (
          <li key={name} style={{ flexGrow: Math.abs(amount) }}>
            <b>{amountText(amount)}</b> from {name}
          </li>
        ))}
      </ul>
      {summed.length > 1 && <p>{sumText(summed.map(([, amount]) => amount))}</p>}
    </div>
  );
}
