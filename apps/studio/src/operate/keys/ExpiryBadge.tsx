/** When a value expires, if it does. */
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { timeText } from '../../base/text/time-text.ts';
import page from '../../base/page/Page.module.css';

export function ExpiryBadge({ expiresAt }: { readonly expiresAt: string | undefined }) {
  const backend = useBackend();
  if (expiresAt === undefined) return null;
  return (
    <time className={page['badge']} dateTime={expiresAt} title={expiresAt}>
      expires {timeText(expiresAt, nowOf(backend))}
    </time>
  );
}
