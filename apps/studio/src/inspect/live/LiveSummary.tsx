/** The top of the Live view: its headline and its charts. */
import { isCurrent } from '@stormglass/client';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { LiveHeadline } from './LiveHeadline.tsx';
import { Trends } from './Trends.tsx';
import type { Figures } from './use-figures.ts';
import styles from './Live.module.css';

export function LiveSummary({ figures }: { readonly figures: Figures }) {
  const { traffic, lostKey, problem } = figures;
  const isConnected = useStore(useBackend().connection, isCurrent);
  const interruption = isConnected ? problem?.detail : 'Not connected: these figures are old.';
  return (
    <>
      <div className={styles['headline']} data-region>
        {traffic === undefined ? (
          <p role="status">{problem?.detail ?? 'Counting runs…'}</p>
        ) : (
          <LiveHeadline traffic={traffic} about={lostKey} interruption={interruption} />
        )}
      </div>
      {traffic !== undefined && <Trends traffic={traffic} />}
    </>
  );
}
