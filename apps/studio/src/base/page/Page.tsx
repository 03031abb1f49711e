/** The frame of the scrolling screens: runs, keys, versions. */
import type { ReactNode } from 'react';
import type { Section } from '../bar/sections.ts';
import { TopBar } from './TopBar.tsx';
import { useCommandKeys } from '../ui/commands.ts';
import { usePageTitle } from '../ui/use-page-title.ts';
import { usePresenting } from './use-presenting.ts';
import { changeQuery } from '../address/use-address-query.ts';
import styles from './Page.module.css';

interface PageProps {
  readonly title: string;
  readonly section?: Section['title'];
  /** The DAG or function that the page is about, with its tabs and buttons; absent for server-wide pages. */
  readonly subject?: string | undefined;
  readonly tabs?: ReactNode;
  readonly actions?: ReactNode;
  /** The content has the page's heading. */
  readonly hasOwnHeading?: boolean;
  readonly children: ReactNode;
}

export function Page(props: PageProps) {
  const { title, section, subject, tabs, actions, hasOwnHeading = subject !== undefined } = props;
  const presenting = usePresenting();
  useCommandKeys({ leave: () => changeQuery({ present: undefined }) });
  usePageTitle(title);
  return (
    <div className={styles['screen']} data-presenting={presenting}>
      <TopBar section={section} title={subject} tabs={tabs}>
        {actions}
      </TopBar>
      <main className={styles['main']} data-region>
        {!hasOwnHeading && <h1 className="visually-hidden">{title}</h1>}
        <div className={styles['content']}>{props.children}</div>
      </main>
    </div>
  );
}
