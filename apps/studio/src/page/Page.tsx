/** The frame of the scrolling screens: runs, keys, versions. */
import type { ReactNode } from 'react';
import type { Place } from './Places.tsx';
import { TopBar } from './TopBar.tsx';
import { useCommandKeys } from '../ui/commands.ts';
import { usePageTitle } from '../ui/use-page-title.ts';
import { usePresenting } from './use-presenting.ts';
import { changeQuery } from '../address/use-address-query.ts';
import styles from './Page.module.css';

interface PageProps {
  readonly title: string;
  /** The DAG or function that the page is about; absent for server-wide pages. */
  readonly subject?: string;
  readonly places: readonly Place[];
  readonly children: ReactNode;
}

export function Page({ title, subject, places, children }: PageProps) {
  const presenting = usePresenting();
  useCommandKeys({ leave: () => changeQuery({ present: undefined }) });
  usePageTitle(title);
  return (
    <div className={styles['screen']} data-presenting={presenting}>
      <TopBar title={subject} places={places} />
      <main className={styles['main']} data-region>
        {subject === undefined && <h1 className="visually-hidden">{title}</h1>}
        <div className={styles['content']}>{children}</div>
      </main>
    </div>
  );
}
