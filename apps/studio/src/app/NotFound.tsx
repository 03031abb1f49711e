/**
 * The screen for an address that matches no route.
 */
import { Link } from 'wouter';
import { Wordmark } from '../page/Wordmark.tsx';
import { usePageTitle } from '../ui/use-page-title.ts';
import styles from '../ui/Message.module.css';

export function NotFound() {
  usePageTitle('Not found');
  return (
    <main className={styles['message']}>
      <Wordmark />
      <h1 className={styles['title']}>There is nothing at this address</h1>
      <Link href="/" className={styles['link'] ?? ''}>
        All DAGs
      </Link>
    </main>
  );
}
