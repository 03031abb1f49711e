/** The first line of a cluster's page: its state in a sentence, one figure with its details, and traffic. */
import { isCurrent } from '@stormglass/client';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { SendTraffic } from '../../base/traffic/SendTraffic.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Dashboard.module.css';

interface HeadlineProps {
  readonly text: string;
  readonly figure: string;
  readonly details: string;
}

export function Headline({ text, figure, details }: HeadlineProps) {
  const isLive = useStore(useBackend().connection, isCurrent);
  return (
    <div className={styles['headline']}>
      <span className={page['badge']} data-tone={isLive ? 'accent' : 'warning'}>
        {isLive ? 'Live' : 'Last seen'}
      </span>
      <h2 className={page['title']} data-testid="headline">
        {text}
      </h2>
      <p className={styles['figure']}>
        <b>{figure}</b> {details}
      </p>
      <SendTraffic />
    </div>
  );
}
