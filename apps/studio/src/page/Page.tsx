/** The frame of a place that is read from top to bottom: runs, keys, versions. */
import type { ReactNode } from 'react';
import type { Place } from '../app/Places.tsx';
import { TopBar } from '../app/TopBar.tsx';
import { usePageTitle } from '../app/use-page-title.ts';
import styles from './Page.module.css';

interface PageProps {
  readonly title: string;
  readonly places: readonly Place[];
  readonly children: ReactNode;
}

export function Page({ title, places, children }: PageProps) {
  usePageTitle(title);
  return (
    <div className={styles['screen']}>
      <TopBar title={title} places={places} />
      <main className={styles['main']} data-region>
        <div className={styles['content']}>{children}</div>
      </main>
    </div>
  );
}
