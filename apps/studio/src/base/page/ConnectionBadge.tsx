/** A lost connection in the top bar: the age of the data and the next retry. Otherwise it shows nothing. */
import type { Connection } from '@stormglass/client';
import { useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../backend/backend.ts';
import { useNowMs } from '../backend/use-now-ms.ts';
import styles from './ConnectionBadge.module.css';

const timeOf = (atMs: number) => new Date(atMs).toLocaleTimeString(undefined, { hour12: false });

function badgeText(connection: Connection, nowMs: number): string {
  if (connection.status !== 'reconnecting' || connection.retryAtMs === undefined)
    return 'reconnecting';
  return `reconnecting ${Math.max(0, Math.ceil((connection.retryAtMs - nowMs) / 1_000))} s`;
}

export function ConnectionBadge() {
  const backend = useBackend();
  const connection = useStore(backend.connection);
  const nowMs = useNowMs(connection.status === 'reconnecting', 250);
  const isOnline = useSyncExternalStore(subscribeOnline, () => navigator.onLine);
  const { status, lostAtMs, reason } = connection;
  const isLost = status === 'reconnecting' || (status !== 'live' && lostAtMs !== undefined);
  const age = lostAtMs === undefined ? '' : `last known state of ${timeOf(lostAtMs)}`;
  return (
    <div
      className={styles['badge']}
      data-testid="connection"
      data-state={status}
      data-alert={isLost || undefined}
    >
      {isLost && (
        <>
          <span aria-hidden className={styles['lamp']} />
          <span className={styles['text']} title={`${reason ?? ''} ${age}`}>
            {badgeText(connection, nowMs)}
          </span>
          <span className={styles['note']}>{age}</span>
        </>
      )}
      {connection.status === 'reconnecting' && isOnline && (
        <button type="button" className={styles['retry']} onClick={backend.retryNow}>
          Retry now
        </button>
      )}
      <span role="status" className="visually-hidden">
        {announcementOf(connection)}
      </span>
    </div>
  );
}

/** The text for screen readers. It has no countdown, so it is announced only when the state changes. */
function announcementOf(connection: Connection): string {
  if (connection.status === 'live') return 'Connected.';
  if (connection.status !== 'reconnecting' || connection.lostAtMs === undefined) return '';
  return `${connection.reason ?? ''} Showing the last known state of ${timeOf(connection.lostAtMs)}.`;
}

function subscribeOnline(listener: () => void): () => void {
  window.addEventListener('online', listener);
  window.addEventListener('offline', listener);
  return () => {
    window.removeEventListener('online', listener);
    window.removeEventListener('offline', listener);
  };
}
