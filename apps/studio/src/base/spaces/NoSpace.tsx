/** The screen for a space that does not exist, or that the person may not open. */
import type { Problem } from '@stormglass/contract';
import { withBase } from '../address/base-path.ts';
import { usePageTitle } from '../ui/use-page-title.ts';
import styles from '../ui/Message.module.css';

export function NoSpace({ problem }: { readonly problem: Problem }) {
  const title = problem.status === 404 ? 'There is no such space' : 'This space is not open to you';
  usePageTitle(title);
  return (
    <main className={styles['message']}>
      <h1 className={styles['title']}>{title}</h1>
      <p className={styles['text']}>{problem.detail}</p>
      <a href={withBase('/')} className={styles['link']}>
        Back to the start
      </a>
    </main>
  );
}
