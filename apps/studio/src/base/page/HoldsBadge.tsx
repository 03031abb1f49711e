/** Says in the top bar that something is on hold, and leads to the list of holds. */
import { CirclePause } from 'lucide-react';
import { Link } from 'wouter';
import { runsAddress } from '../address/addresses.ts';
import { heldText, useHolds } from './use-holds.ts';
import styles from './TopBar.module.css';

export function HoldsBadge() {
  const holds = useHolds();
  if (holds.length === 0) return null;
  const text = `On hold: ${holds.map(heldText).join(', ')}`;
  return (
    <Link
      href={runsAddress({})}
      className={styles['holds'] ?? ''}
      title={text}
      aria-label={text}
      data-alert
    >
      <CirclePause size={15} aria-hidden />
      <span className="ellipsis">{text}</span>
    </Link>
  );
}
