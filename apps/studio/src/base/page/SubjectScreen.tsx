/** The layout that Edit, Live, Step and the run's page share: the one bar, and the rest of the window. */
import type { ReactNode } from 'react';
import type { ScreenEntries } from './palette/palette-entries.ts';
import { SubjectTabs, type SubjectTabsProps } from './SubjectTabs.tsx';
import { TopBar } from './TopBar.tsx';
import { usePresenting } from './use-presenting.ts';
import styles from './Page.module.css';

interface SubjectScreenProps extends SubjectTabsProps {
  /** Replaces the subject's name, and must contain the page's heading. */
  readonly title?: ReactNode;
  /** Stands after the tabs, such as the badge of a draft. */
  readonly state?: ReactNode;
  /** The screen's own buttons, at the end of the bar. */
  readonly actions?: ReactNode;
  readonly entries?: ScreenEntries | undefined;
  readonly className?: string | undefined;
  /** The items of a column that fills the window below the bar. One of them is the `main`. */
  readonly children: ReactNode;
}

export function SubjectScreen(props: SubjectScreenProps) {
  const { title, state, actions, entries, className = '', children, ...tabs } = props;
  const { kind, name } = tabs.subject;
  return (
    <div className={`${styles['screen']} ${className}`} data-presenting={usePresenting()}>
      <TopBar
        section={kind === 'dag' ? 'DAGs' : 'Functions'}
        title={title ?? name}
        tabs={
          <>
            <SubjectTabs {...tabs} />
            {state}
          </>
        }
        entries={entries}
      >
        {actions}
      </TopBar>
      {children}
    </div>
  );
}
