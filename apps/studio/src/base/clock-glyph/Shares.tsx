/** A counter as its writers' shares, which add up to its value. They are amounts, so they have no boxes. */
import { amountText, type Share, shareColumnsOf, totalOf } from './counter-shares.ts';
import { Cells } from './Vector.tsx';
import styles from './Vector.module.css';

interface SharesProps {
  readonly shares: readonly Share[];
}

export function Total({ shares }: SharesProps) {
  const total = amountText(totalOf(shares));
  return <b data-total={total}>{total}</b>;
}

export function Shares({ shares }: SharesProps) {
  const { columns, amountIn } = shareColumnsOf(shares);
  const terms = columns.map((column) => `${amountText(amountIn(column))} from ${column.name}`);
  return (
    <span
      className={styles['shares']}
      role="img"
      aria-label={`${terms.join(' + ') || '0'} = ${amountText(totalOf(shares))}`}
      data-shares
      data-testid="counter-shares"
    >
      <Cells
        columns={columns}
        cellOf={(column) => {
          const amount = amountText(amountIn(column));
          return {
            'data-name': column.name,
            'data-plus': column !== columns[0] || undefined,
            children: <b data-share={amount}>{amount}</b>,
          };
        }}
      />
      <span className={styles['total']}>
        {columns.length > 0 && '= '}
        <Total shares={shares} />
      </span>
    </span>
  );
}
