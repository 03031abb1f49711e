/** The state of sent traffic with *Stop*, in the top bar of every page. Loaded lazily. */
import { X } from 'lucide-react';
import { Link } from 'wouter';
import { liveAddress } from '../address/addresses.ts';
import { useBackend } from '../backend/backend.ts';
import { countText } from '../text/format-amount.ts';
import { Button, IconButton } from '../ui/Button.tsx';
import { dismissTraffic } from './send-traffic.ts';
import { useTraffic } from './traffic-store.ts';
import { countsText, progressText } from './traffic-text.ts';
import styles from './Traffic.module.css';

export function TrafficStatus() {
  const backend = useBackend();
  const traffic = useTraffic();
  if (traffic === undefined) return null;
  const { dag, status, answered, lastFailure, stop } = traffic;
  return (
    <div
      className={styles['status']}
      role="group"
      aria-label="Sent traffic"
      data-alert
      data-status={status}
      data-failed={lastFailure !== undefined || undefined}
    >
      <Link href={liveAddress(dag)} className="ellipsis" title={dag}>
        {dag}
      </Link>
      <span className={styles['progress']}>
        {status === 'sending' && `${countText(traffic.callers, 'caller')}, `}
        <span>{progressText(traffic)}</span>
      </span>
      <span title={lastFailure}>{countsText(traffic)}</span>
      {status === 'sending' ? (
        <Button size="small" variant="plain" onPress={stop}>
          Stop
        </Button>
      ) : (
        <IconButton label="Dismiss" onPress={() => dismissTraffic(backend)}>
          <X size={16} aria-hidden />
        </IconButton>
      )}
      {answered === 0 && lastFailure !== undefined && (
        <p role="alert" className={styles['failure']}>
          {lastFailure}
        </p>
      )}
    </div>
  );
}
