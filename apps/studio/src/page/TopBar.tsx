/**
 * The top bar: title, navigation, connection state, the screen's own buttons, and the common tools.
 */
import type { ReactNode } from 'react';
import { SpaceButton, TakeCopyButton } from '../spaces/SpaceTools.tsx';
import { ConnectionBadge } from './ConnectionBadge.tsx';
import { type Place, Places } from './Places.tsx';
import { Tools } from './Tools.tsx';
import { Wordmark } from './Wordmark.tsx';
import type { ScreenEntries } from './palette/palette-entries.ts';
import styles from './TopBar.module.css';

interface TopBarProps {
  /** A string becomes the page's heading. An element must contain its own heading. */
  readonly title?: ReactNode;
  /** Shown after the navigation, so that a change of its width does not move the links. */
  readonly note?: ReactNode;
  readonly places: readonly Place[];
  readonly entries?: ScreenEntries;
  /** Replaces the state of the connection. */
  readonly badge?: ReactNode;
  /** The buttons of this place. */
  readonly children?: ReactNode;
}

export function TopBar({ title, note, places, entries, badge, children }: TopBarProps) {
  return (
    <header className={styles['bar']} data-region>
      <Wordmark isCompact={title !== undefined} />
      <SpaceButton />
      {title !== undefined && (
        <span className={styles['slash']} aria-hidden>
          /
        </span>
      )}
      {typeof title === 'string' ? <h1 className={styles['subject']}>{title}</h1> : title}
      {places.length > 0 && <Places places={places} />}
      {note}
      <span className={styles['space']} />
      {badge ?? <ConnectionBadge />}
      {children}
      <TakeCopyButton />
      <Tools entries={entries} />
    </header>
  );
}
