/**
 * The screen for an address that matches no route.
 */
import { Link } from 'wouter';
import { TopBar } from '../base/page/TopBar.tsx';
import { usePageTitle } from '../base/ui/use-page-title.ts';
import styles from '../base/ui/Message.module.css';
import pageStyles from '../base/page/Page.module.css';

export function NotFound() {
  usePageTitle('Not found');
  return (
    <div className={pageStyles['screen']}>
      <TopBar section={undefined} />
      <main className={styles['message']}>
        <h1 className={styles['title']}>There is nothing at this address</h1>
        <Link href="/" className={styles['link'] ?? ''}>
          All DAGs
        </Link>
      </main>
    </div>
  );
}
