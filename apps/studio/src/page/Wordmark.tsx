/**
 * Logo and product name, as a link to the start screen.
 */
import { Link } from 'wouter';
import { StormGlass } from '../ui/StormGlass.tsx';
import styles from './Wordmark.module.css';

/** With `isCompact` the name is hidden in a narrow window. */
export function Wordmark({ isCompact = false }: { readonly isCompact?: boolean }) {
  return (
    <Link href="/" className={styles['wordmark'] ?? ''} aria-label="Stormglass, all DAGs">
      <StormGlass size={24} />
      <span className={styles['name']} data-compact={isCompact}>
        Stormglass
      </span>
    </Link>
  );
}
