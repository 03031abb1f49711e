/** The time until a wait times out, counted down. */
import type { OpenWait } from '@stormglass/contract';
import { useNowMs } from '../../backend/use-now-ms.ts';
import { dateTimeText } from '../../text/time-text.ts';
import { timeLeftText } from '../../text/wait-texts.ts';

export function TimeLeft({ wait }: { readonly wait: OpenWait }) {
  const nowMs = useNowMs(true, 1_000);
  return (
    <time dateTime={wait.until} title={`Until ${dateTimeText(wait.until, new Date(nowMs))}`}>
      {timeLeftText(wait, nowMs)}
    </time>
  );
}
